// The responses that each service documents for failures that its emulators never produce.
import type { Answer } from "./faulty-proxy.ts";

export interface DocumentedErrors {
  readonly throttled: Answer;
  readonly timedOut: Answer;
  readonly expired: Answer;
}

const xml = (status: number, code: string, message: string, headers = {}): Answer => ({
  status,
  headers: { "content-type": "application/xml", ...headers },
  body: `<?xml version="1.0" encoding="utf-8"?><Error><Code>${code}</Code><Message>${message}</Message></Error>`,
});

const azure = (status: number, code: string, message: string): Answer =>
  xml(status, code, `${message}\nRequestId:1\nTime:2026-01-01T00:00:00Z`, { "x-ms-error-code": code });

const google = (code: number, reason: string, message: string): Answer => ({
  status: code,
  headers: { "content-type": "application/json" },
  body: JSON.stringify({ error: { code, message, errors: [{ domain: "global", reason, message }] } }),
});

/** By the name of the driver. */
export const DOCUMENTED_ERRORS: Readonly<Record<string, DocumentedErrors>> = {
  S3: {
    throttled: xml(503, "SlowDown", "too many requests"),
    timedOut: xml(400, "RequestTimeout", "too slow"),
    expired: xml(400, "ExpiredToken", "has expired"),
  },
  azureblob: {
    throttled: azure(503, "ServerBusy", "too many requests"),
    timedOut: azure(500, "OperationTimedOut", "too slow"),
    expired: azure(403, "AuthenticationFailed", "has expired"),
  },
  "google-cloud-storage": {
    throttled: google(429, "rateLimitExceeded", "too many requests"),
    timedOut: google(408, "requestTimeout", "too slow"),
    expired: google(401, "authError", "has expired"),
  },
};
