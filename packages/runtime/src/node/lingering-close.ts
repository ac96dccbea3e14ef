import type { IncomingMessage, Server } from "node:http";
import { system } from "./system-timers.ts";

/** Time in ms that a client has to read a response that ends its upload. */
const LINGER_MS = 1000;
/** Maximum number of bytes to discard. Many clients send their whole body before they read. */
const DISCARDED_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Lets a client read a response that precedes the end of its request, such as a 413. Node.js would destroy the socket
 * at once. The system then resets the connection, and the client's next write fails before it has read the response.
 */
export function lingerAfterEarlyResponses(server: Server): void {
  server.on("request", (request, response) => {
    // Run before the listener of Node.js, which discards the body without a limit, and closes the socket.
    response.prependOnceListener("finish", () => {
      if (!request.complete) linger(request);
    });
  });
}

function linger(request: IncomingMessage): void {
  const { socket } = request;
  let discardedBytes = 0;
  // The stream that the handler has abandoned would pause the request.
  request.removeAllListeners("data").resume();
  request.on("data", (chunk: Buffer) => {
    discardedBytes += chunk.length;
    if (discardedBytes > DISCARDED_BYTES_MAX) request.pause();
  });
  // Node.js and the HTTP adapter both close a connection with this method.
  socket.destroySoon = (): void => {
    if (!socket.writable) return;
    socket.end();
    const timer = system.setTimeout(() => socket.destroy(), LINGER_MS);
    socket.once("close", () => system.clearTimeout(timer));
  };
}
