import {
  type ClientTlsOptions,
  type Credentials,
  NetworkError,
  ReachError,
  readServiceUrl,
  type ServerRuntime,
} from "@pulsewire/runtime";
import { type Rejection, rejectionOf, WebService } from "@pulsewire/runtime/web-service";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { loadClient } from "../load-client.ts";
import { line, noAnswer, notAuthenticated, notAuthorized, notPulsar } from "./remedies.ts";
import { tokenSource } from "./secret-files.ts";
import { adminUrlOf, type Given, type Target } from "./target.ts";

export interface ClusterRequest {
  readonly method: "GET" | "PUT";
  readonly path: string;
  readonly body?: Readonly<Record<string, string>>;
  /** Time limit for one host, in ms. */
  readonly timeoutMs: number;
  /** Aborted when the time for all hosts is over. */
  readonly deadline?: AbortSignal;
  /** Says which right the request needs, and what works without it. */
  readonly right?: string;
}

/**
 * Sends single requests to the admin REST API. Unlike `openCluster`, it needs the optional package `@pulsewire/client`
 * only for plugins. All methods reject with a `UsageError` whose message has the remedy.
 */
export class ClusterRequests {
  readonly #target: Target;
  readonly #runtime: ServerRuntime;
  readonly #url: Given;
  readonly #tls: ClientTlsOptions | undefined;
  #service: WebService | undefined;

  constructor(target: Target, runtime: ServerRuntime) {
    this.#target = target;
    this.#runtime = runtime;
    this.#url = adminUrlOf(target);
    this.#tls = target.tlsFor(this.#url.value);
  }

  /** Resolves with the text of a successful answer. */
  async text(request: ClusterRequest): Promise<string> {
    const answer = await this.send(request);
    if (answer.ok) {
      const text = await answer.text();
      if (/^\s*</.test(text)) throw new UsageError(notPulsar(this.#target, this.#url));
      return text;
    }
    const rejection = await rejectionOf(answer);
    if (answer.status === 404 && request.path.startsWith("/api/") && !rejection.isOfApi) {
      throw new UsageError(`${this.#url.value} lacks this operation, which needs a Pulsewire server`);
    }
    throw this.#errorOf(rejection, answer.status, request.right);
  }

  /** Rejects if the admin API is not at the URL. A wrong path has the same status as a missing resource. */
  async checkUrl(timeoutMs: number): Promise<void> {
    const { status } = await this.send({ method: "GET", path: "/admin/v2/clusters", timeoutMs });
    if (status === 404) throw new UsageError(notPulsar(this.#target, this.#url));
  }

  /** Returns the error for an answer that is no success. */
  async rejection(answer: Response): Promise<UsageError> {
    return this.#errorOf(await rejectionOf(answer), answer.status);
  }

  #errorOf({ reason, accessCode, isOfApi }: Rejection, status: number, right?: string): UsageError {
    if (accessCode === "AuthorizationError") return new UsageError(notAuthorized(this.#target, reason, right));
    if (accessCode === "AuthenticationError") return new UsageError(notAuthenticated(this.#target, reason));
    const advice = status === 404 ? `. Check ${this.#url.label}` : "";
    return new UsageError(
      line(this.#target, isOfApi ? reason : `${this.#url.value} answers with status ${status}: ${reason}${advice}`),
    );
  }

  /** Resolves with the answer of the first host that has one, whatever its status. */
  async send({ method, path, body, timeoutMs, deadline: signal }: ClusterRequest): Promise<Response> {
    this.#service ??= new WebService(this.#runtime.network, {
      serviceUrl: readServiceUrl(this.#url.value),
      tls: this.#tls,
      authentication: await this.#credentials(),
      authenticateRedirects: true,
      timeoutMs,
    });
    try {
      return await this.#service.send({ method, path, body: JSON.stringify(body), timeoutMs, signal, runsOnce: true });
    } catch (error) {
      if (error instanceof NetworkError) {
        const detail = error.detail.replace(/was aborted$/, "got no answer in time");
        throw new UsageError(noAnswer(this.#target, this.#url, detail));
      }
      if (error instanceof ReachError) throw new UsageError(line(this.#target, error.message));
      throw error;
    }
  }

  async #credentials(): Promise<Credentials | undefined> {
    const { credentials } = this.#target;
    if (credentials === undefined) return undefined;
    if (credentials.kind !== "plugin") {
      return { methodName: "token", authData: tokenSource(credentials.kind, credentials.given) };
    }
    const { authenticationOf } = await loadClient(credentials.given.label, () => import("./authentication.ts"));
    const plugin = authenticationOf(credentials, this.#runtime);
    const explained = async <T>(get: () => T): Promise<Awaited<T>> => {
      try {
        return await get();
      } catch (error) {
        throw new UsageError(line(this.#target, `Cannot authenticate: ${(error as Error).message}`));
      }
    };
    return (
      plugin && {
        methodName: plugin.methodName,
        authData: (challenge) => explained(() => plugin.authData(challenge, this.#runtime)),
        certificate: () => explained(() => plugin.certificate?.(this.#runtime)),
      }
    );
  }
}
