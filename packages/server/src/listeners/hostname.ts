import { unbracketed } from "@pulsewire/runtime";

/**
 * Parses `host` or `host:port`, and returns the host in normal form: lower case, without a final dot, IPv6 in brackets.
 * Returns undefined if the text has a different form.
 */
export function hostnameOf(authority: string): string | undefined {
  const url = `http://${authority}`;
  if (/[\s/?#@\\]/.test(authority) || !URL.canParse(url)) return undefined;
  return new URL(url).hostname.replace(/\.$/, "");
}

/** Returns whether a host always refers to the client's own machine. This includes `0.0.0.0` and `[::]`. */
export function isLoopback(hostname: string): boolean {
  return /^(localhost|.+\.localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f[\da-f]{2}:[\da-f]+\])$/.test(
    hostname,
  );
}

export function isIpAddress(hostname: string): boolean {
  return hostname.startsWith("[") || /^\d+(\.\d+){3}$/.test(hostname);
}

/** Returns whether a name can only exist in private networks. No site on the internet can have such a name. */
export function isPrivateName(hostname: string): boolean {
  return !hostname.includes(".") || /\.(internal|local|lan|svc|home\.arpa)$/.test(hostname);
}

/** Returns whether a text is a host without a port. */
export function isHostname(text: string): boolean {
  return hostnameOf(text) !== undefined && !/:\d*$/.test(text.replace(/^\[.*\]$/, ""));
}

/** Returns whether a text is an origin as browsers send it: a scheme and a host, or `null`. */
export function isOrigin(text: string): boolean {
  return text === "null" || /^[a-z][a-z\d+.-]*:\/\/[^/?#@\s]*\/?$/i.test(text);
}

/** Returns the address to listen on. An IPv6 address loses the brackets of URLs, and each form of `::` becomes that one. */
export function listenAddressOf(host: string): string {
  return unbracketed(host).replace(/^[0:]*:[0:]*:[0:]*$/, "::");
}
