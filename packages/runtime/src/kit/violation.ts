import type { CloseStatus } from "../network.ts";

/** The close codes of RFC 6455 that blame the other side. */
export const CloseCode = {
  ProtocolError: 1002,
  UnsupportedData: 1003,
  InvalidText: 1007,
  PolicyViolation: 1008,
  TooLarge: 1009,
} as const;

/** Maximum size of the reason in a close frame, in bytes. */
const REASON_BYTES_MAX = 123;

/** The client has broken the protocol. A WebSocket tells it the code and the message; other transports only close. */
export class ViolationError extends Error {
  readonly status: CloseStatus;

  constructor(code: number, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "ViolationError";
    this.status = closeStatus(code, message);
  }
}

/** Returns whether a close code blames the other side. */
export function isViolation(code: number | undefined): code is number {
  return Object.values<number | undefined>(CloseCode).includes(code);
}

/** Returns a status with as much of the reason as fits into a close frame. */
export function closeStatus(code: number, reason: string): CloseStatus {
  const { read } = new TextEncoder().encodeInto(reason, new Uint8Array(REASON_BYTES_MAX));
  return { code, reason: reason.slice(0, read) };
}
