import type { AdminRequest, Method, PulsarAdmin } from "@pulsewire/client/admin";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { foreignAnswer } from "./answer.ts";

type Query = AdminRequest["query"];

/** A path of the admin REST API. Requests resolve with the text of the answer, and reject with a `PulsarError`. */
export class Resource {
  readonly #admin: PulsarAdmin;
  readonly #path: string;

  /** @param admin A client from `connect`, whose answers are texts, or null for a web page. */
  constructor(admin: PulsarAdmin, path: string) {
    this.#admin = admin;
    this.#path = path;
  }

  /** Returns the resource at a path below this one, or at another path if it starts with a slash. */
  at(path: string, ...names: readonly string[]): Resource {
    const start = path.startsWith("/") ? path : `${this.#path}/${path}`;
    return new Resource(this.#admin, [start, ...names.map(segment)].join("/"));
  }

  get(query?: Query): Promise<string> {
    return this.send("GET", undefined, query);
  }

  put(body?: unknown, query?: Query): Promise<undefined> {
    return this.change("PUT", body, query);
  }

  post(body?: unknown, query?: Query): Promise<undefined> {
    return this.change("POST", body, query);
  }

  delete(query?: Query): Promise<undefined> {
    return this.change("DELETE", undefined, query);
  }

  /** Sends a request that Pulsar confirms with an empty answer. */
  async change(...request: Parameters<Resource["send"]>): Promise<undefined> {
    if ((await this.send(...request)) !== "") throw foreignAnswer("an empty answer");
  }

  async send(method: Method, body?: unknown, query: Query = {}, contentType = "application/json"): Promise<string> {
    const answer = await this.#admin.request<string | null>(method, this.#path, { body, query, contentType });
    if (answer === null) throw foreignAnswer("data, not a web page");
    return answer;
  }
}

/** Returns a name as a part of a path. Throws a `UsageError` for a name that would lead to another path. */
export function segment(name: string): string {
  return encodeURIComponent(checkName(name));
}

/** Returns a name. Throws a `UsageError` if it would lead to another path. */
export function checkName(name: string): string {
  if (/^\.{0,2}$/.test(name)) throw new UsageError(`'${name}' is not a valid name`);
  return name;
}
