/** Default maximum number of redirects of a request, as in Pulsar's clients. */
export const REDIRECTS_MAX = 20;

/** Returns the URL that a response redirects to, or `undefined` if it is no valid redirect. */
export function redirectOf({ status, headers }: Response, from: URL): URL | undefined {
  const location = headers.get("location");
  const isRedirect = location !== null && [301, 302, 303, 307, 308].includes(status);
  return isRedirect && URL.canParse(location, from.href) ? new URL(location, from) : undefined;
}

/** Returns whether any host may see a header. All other headers can contain credentials. */
export function isHarmlessHeader(name: string): boolean {
  return ["accept", "accept-language", "content-type", "user-agent"].includes(name);
}
