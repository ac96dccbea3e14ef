import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";

/** Returns whether a socket uses TLS. `instanceof` would load Node's modules for TLS in programs that never use it. */
export function isTlsSocket(socket: Socket): socket is TLSSocket {
  return (socket as Partial<TLSSocket>).encrypted === true;
}

/** Returns the other side's certificate in DER form. Returns `undefined` unless a trusted authority has signed it. */
export function peerCertificateOf(socket: Socket): Uint8Array | undefined {
  return isTlsSocket(socket) && socket.authorized ? socket.getPeerCertificate()?.raw : undefined;
}
