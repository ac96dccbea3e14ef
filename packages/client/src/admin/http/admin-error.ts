import { topicOfRequest } from "@pulsewire/protocol/rest-paths";
import { shareIdentity } from "@pulsewire/runtime";
import { rejectionOf } from "@pulsewire/runtime/web-service";
import { PulsarError, type PulsarErrorCode } from "../../errors/errors.ts";

/** HTTP statuses after which the same request can succeed later. The cluster is busy, starting, or moving the topic. */
const RETRYABLE: ReadonlySet<number> = new Set([429, 502, 503, 504]);

function codeOf(status: number): PulsarErrorCode {
  if (status === 401) return "AuthenticationError";
  if (status === 403) return "AuthorizationError";
  return "AdminRequestFailed";
}

/** Thrown when the cluster rejects a request. `status` and `reason` come from its response. */
export class AdminError extends PulsarError {
  static {
    shareIdentity(AdminError, "AdminError");
  }

  /**
   * The HTTP status, such as 404 for a missing resource, 409 for an existing resource, and 412 for a failed
   * precondition.
   */
  readonly status: number;
  /** The reason given by the cluster. */
  readonly reason: string;
  /** The full name of the topic that the request is about. `undefined` for any other request. */
  readonly topic: string | undefined;

  /**
   * Creates an error. `request` contains the method and path, for the error message. By default, the status determines
   * the code.
   */
  constructor(status: number, reason: string, request: string, code: PulsarErrorCode = codeOf(status)) {
    super(code, `${request}: ${status} ${reason}`, { retryable: RETRYABLE.has(status) });
    this.status = status;
    this.reason = reason;
    const [, method = "", path = ""] = /^(\w+) (.*)$/s.exec(request) ?? [];
    this.topic = topicOfRequest(method, path);
  }
}

/** Resolves with the error for a response that rejects a request. `request` contains the method and path. */
export async function adminErrorOf(response: Response, request: string): Promise<AdminError> {
  const { reason, accessCode } = await rejectionOf(response);
  return new AdminError(response.status, reason, request, accessCode);
}
