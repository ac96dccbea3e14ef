import { LETTER } from "@pulsewire/protocol/letters";
import { ErrorReport } from "../../../kit/error-report.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { Loan } from "../loans/loan.ts";
import { FailedMessages } from "../settling/failed-messages.ts";

/** Maximum length in characters of the stack in a dead letter. */
const STACK_MAX = 1000;

/** The failures of jobs. A dead letter that has a reason also gets the frames and causes of its error, as a log has them. */
export class JobFailures extends FailedMessages {
  override onError(loan: Loan, message: ReceivedMessage, error: unknown): void {
    super.onError(loan, message, error);
    const { detail } = loan;
    if (detail?.reason?.text === undefined) return;
    const stack = new ErrorReport(error, undefined).details.replace(/^ +/gm, "").trim();
    if (stack === "") return;
    const properties = { [LETTER.stack]: stack.slice(0, STACK_MAX).toWellFormed() };
    loan.detail = { ...detail, reason: { ...detail.reason, properties } };
  }
}
