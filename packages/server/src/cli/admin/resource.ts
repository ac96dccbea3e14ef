import type { AdminRequest, Method, PulsarAdmin } from "@pulsewire/client/admin";
import { UsageError } from "../usage-error.ts";

type Query = AdminRequest["query"];

/** A path of the admin REST API. Requests resolve with the text of the answer, and reject with a `PulsarError`. */
export class Resource {
  readonly #admin: PulsarAdmin;
  readonly #path: string;

  /** @param admin A client from `connect`, whose answers are texts. */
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

  /** Resolves with the parsed answer. */
  async read<T>(query?: Query): Promise<T> {
    return parsed<T>(await this.get(query));
  }

  async put(body?: unknown, query?: Query): Promise<undefined> {
    await this.send("PUT", body, query);
  }

  async post(body?: unknown, query?: Query): Promise<undefined> {
    await this.send("POST", body, query);
  }

  async delete(query?: Query): Promise<undefined> {
    await this.send("DELETE", undefined, query);
  }

  async send(method: Method, body?: unknown, query: Query = {}, contentType = "application/json"): Promise<string> {
    return (await this.#admin.request<string | undefined>(method, this.#path, { body, query, contentType })) ?? "";
  }
}

/** Returns a name as a part of a path. Throws a `UsageError` for a name that would lead to another path. */
export function segment(name: string): string {
  if (/^\.{0,2}$/.test(name)) throw new UsageError(`'${name}' is not a valid name`);
  return encodeURIComponent(name);
}

/** Parses an answer. An empty answer is `null`. Throws a `UsageError` if it is not JSON. */
export function parsed<T>(answer: string): T {
  try {
    return JSON.parse(answer || "null") as T;
  } catch {
    throw new UsageError(`The answer is not from Pulsar's admin API, so check the admin URL: ${answer.slice(0, 100)}`);
  }
}
