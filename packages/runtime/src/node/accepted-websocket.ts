import type { WebSocket } from "ws";
import { CloseCode, isViolation } from "../kit/violation.ts";
import { system } from "./system-timers.ts";

/** Time in ms that a client which has broken the protocol gets to answer the close frame. */
const CLOSING_MS = 1000;

/**
 * Returns the class for the WebSockets of a server. It adds a reason where `ws` closes with only a code, and it does not
 * wait long for a client that has broken the protocol.
 */
export function acceptedWebSocket(Base: typeof WebSocket, messageBytesMax: number): typeof WebSocket {
  const reasons: Readonly<Record<number, string>> = {
    [CloseCode.ProtocolError]: "a WebSocket frame is invalid or not masked; use a WebSocket library",
    [CloseCode.InvalidText]: "a text message is not valid UTF-8; send bytes as a binary message",
    [CloseCode.PolicyViolation]: "a message has too many fragments; send it in fewer pieces",
    [CloseCode.TooLarge]: `a message exceeds the limit of ${messageBytesMax} bytes; send a smaller payload`,
  };
  return class extends Base {
    override close(code?: number, reason?: string | Buffer): void {
      if (isViolation(code) && this.readyState === this.OPEN) {
        const timer = system.setTimeout(() => this.terminate(), CLOSING_MS);
        this.once("close", () => system.clearTimeout(timer));
        super.close(code, reason ?? reasons[code]);
      } else super.close(code, reason);
    }
  } as typeof WebSocket;
}
