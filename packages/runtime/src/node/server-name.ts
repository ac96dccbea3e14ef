import type { ConnectionOptions } from "node:tls";
import { unbracketed } from "../reach/service-url.ts";
import type { ClientTlsOptions } from "../tls-options.ts";
import { loadTls } from "./node-libraries.ts";

type NameOptions = Pick<ConnectionOptions, "servername" | "checkServerIdentity">;

/** Returns the options of Node.js that request and verify the server's name. */
export function serverNameOptions({ serverName, verifyHostname }: ClientTlsOptions): NameOptions {
  return {
    ...(serverName === undefined ? {} : namedServer(unbracketed(serverName))),
    ...(verifyHostname === false ? { checkServerIdentity: () => undefined } : {}),
  };
}

/** An IP address is only verified, because SNI does not allow it. */
function namedServer(name: string): NameOptions {
  if (!isIpAddress(name)) return { servername: name };
  return { checkServerIdentity: (_, certificate) => loadTls().checkServerIdentity(name, certificate) };
}

export function isIpAddress(host: string): boolean {
  return /^[\d.]+$|:/.test(host);
}
