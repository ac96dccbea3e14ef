import { LETTER } from "@pulsewire/protocol/letters";
import { errorTextOf } from "@pulsewire/workbench/messages/letter-reason";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import type { ReactNode } from "react";

/** One line of a list with the class `facts`. */
export function Fact({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <div>
      <dt>{title}</dt>
      <dd className="mono">{children}</dd>
    </div>
  );
}

/** Says why a message has failed, and why its value cannot be decoded. Shows nothing for other messages. */
export function Failure({ message }: { message: SeenMessage }): ReactNode {
  const stack = message.properties[LETTER.stack];
  const error = errorTextOf(message);
  return (
    <>
      {error !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it.
        <p className="failure" tabIndex={0}>
          {error}
          {stack !== undefined && <small className="stack">{stack}</small>}
        </p>
      )}
      {message.problem !== undefined && <p className="bad">The value cannot be decoded: {message.problem}</p>}
    </>
  );
}
