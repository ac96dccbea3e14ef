import type { Channel } from "../network.ts";

/** Size of the WebSocket messages of `writeInPieces`. */
export const PIECE_BYTES: number = 64 * 1024;

/** Returns whether a frame can span several WebSocket messages. Other clients than ours can rely on one message per frame. */
export function takesPieces(channel: Channel, clientVersion = ""): boolean {
  return channel.transport === "websocket" && (channel.isExtended === true || clientVersion.startsWith("Pulsewire-"));
}

/**
 * Writes bytes to a WebSocket in several messages, and to other channels at once. Returns whether the channel still has
 * room. Browsers report only whole messages, so the slow download of a large one would look like a dead connection.
 */
export function writeInPieces(channel: Channel, bytes: Uint8Array): boolean {
  if (channel.transport !== "websocket") return channel.write(bytes);
  let hasRoom = true;
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) hasRoom = channel.write(bytes.subarray(at, at + PIECE_BYTES));
  return hasRoom;
}
