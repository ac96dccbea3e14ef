import { isConsolePath } from "./console-pages.ts";
import { hostnameOf, isIpAddress, isLoopback, isPrivateName } from "./hostname.ts";

export interface WebAccessOptions {
  /** The address the server listens on. */
  host: string;
  /** The name in the URLs that clients get. */
  advertisedAddress: string;
  /** Further names that requests may be sent to. `*` stands for all names. */
  allowedHosts: readonly string[];
  /** Origins of pages that may use the server, in addition to those of this machine. */
  allowedOrigins: readonly string[];
}

/**
 * Decides which web pages can use the server. A browser sends requests for every page that the user opens. So a page
 * from the internet can reach a server that listens on loopback only. Two headers reveal such pages, and pages cannot
 * forge these headers:
 *
 * - `Origin` names the site of the page. Pages from this machine and from the server itself are allowed.
 * - `Host` is the server's name in the URL. After DNS rebinding, `Host` names the page's site, which is not a name of
 *   this server.
 *
 * Clients outside browsers send no `Origin`, and use one of the server's names in `Host`.
 */
export class WebAccess {
  readonly #hosts: ReadonlySet<string>;
  readonly #origins: ReadonlySet<string>;
  /** Whether other machines can connect. If so, requests can use any name of a private network. */
  readonly #networked: boolean;

  constructor({ host, advertisedAddress, allowedHosts, allowedOrigins }: WebAccessOptions) {
    const names = [host, advertisedAddress, ...allowedHosts].map((name) => hostnameOf(authorityOf(name)) ?? name);
    this.#hosts = new Set(names);
    this.#origins = new Set(allowedOrigins.map(normalOrigin));
    this.#networked = !isLoopback(names[0] as string) || host === "0.0.0.0" || host === "::";
  }

  /** Returns why a request is rejected and which setting would allow it, or undefined if the request is allowed. */
  refusal(url: URL, headers: Headers): string | undefined {
    // Check both names, because a host in the request line replaces the header.
    for (const authority of [headers.get("host") ?? url.host, url.host]) {
      const name = hostnameOf(authority);
      if (name === undefined || !(this.#isOwnHost(name) || this.#hosts.has("*"))) return foreignHost(name ?? authority);
    }
    const origin = headers.get("origin") ?? (isVisit(url, headers) ? undefined : impliedOrigin(headers));
    return origin === undefined || this.allowsOrigin(origin, url) ? undefined : foreignOrigin(origin);
  }

  /** Returns whether pages of this origin can use the server. `url` is the URL of their request. */
  allowsOrigin(origin: string, url: URL): boolean {
    if (this.#origins.has(normalOrigin(origin))) return true;
    const authority = /^https?:\/\/(.+)$/i.exec(origin)?.[1];
    const name = authority && hostnameOf(authority);
    if (name === undefined) return false;
    // `*` does not count here, because a page on the internet can point its own name at this server.
    return isLoopback(name) || (new URL(origin).host === url.host && this.#isOwnHost(name));
  }

  #isOwnHost(name: string): boolean {
    // Allow all IP addresses. A page with an IP address in its URL was served from that address, because DNS cannot
    // redirect it.
    return isLoopback(name) || isIpAddress(name) || this.#hosts.has(name) || (this.#networked && isPrivateName(name));
  }
}

/** Adds the brackets that an IPv6 address needs before a port. */
function authorityOf(name: string): string {
  return /^[\da-f:.]*:[\da-f:.]*:[\da-f:.]*$/i.test(name) ? `[${name}]` : name;
}

function normalOrigin(origin: string): string {
  if (!/^https?:/i.test(origin) || !URL.canParse(origin)) return origin.toLowerCase().replace(/\/$/, "");
  return new URL(origin).origin;
}

/**
 * Returns whether a person follows a link to the web console. Links can be on any page. The page that they are on cannot
 * read the console, and opening the console changes nothing.
 */
function isVisit(url: URL, headers: Headers): boolean {
  const isNavigation = headers.get("sec-fetch-mode") === "navigate" && headers.get("sec-fetch-dest") === "document";
  return isNavigation && isConsolePath(url);
}

/** Derives the origin from other headers, because browsers omit `Origin` in simple GET requests, such as for images. */
function impliedOrigin(headers: Headers): string | undefined {
  const referer = headers.get("referer");
  if (referer !== null && URL.canParse(referer)) return new URL(referer).origin;
  return headers.get("sec-fetch-site") === "cross-site" ? "null" : undefined;
}

function foreignHost(name: string): string {
  return (
    `${JSON.stringify(name)} is not a known name of this server. If this name is correct, ` +
    `add it to the setting allowedHosts: allowedHosts=${name}`
  );
}

function foreignOrigin(origin: string): string {
  const pages = origin === "null" ? "pages from other sites, and pages without an origin," : `pages from ${origin}`;
  return `This server rejects ${pages} unless the setting allowedOrigins names them: allowedOrigins=${origin}`;
}
