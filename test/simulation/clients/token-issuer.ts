import { type Authentication, oauth2Authentication, tokenAuthentication } from "@pulsewire/client";
import type { Simulation } from "@pulsewire/simulator";
import type { ClientPlan } from "./client-plan.ts";

/** Exists only in the simulated network. */
const HOST = "issuer.test";
/** A token that stays valid. */
export const OPERATOR_TOKEN = "operator";

/** Issues the tokens of applications, and checks them for the brokers. */
export class TokenIssuer {
  /** The number of the signing key. Tokens of earlier keys are invalid. */
  key = 0;
  /** Number of current outages. */
  outages = 0;
  /** When a client last got a token with OAuth 2.0. */
  issuedMs: number = Number.NEGATIVE_INFINITY;

  async listen(simulation: Simulation): Promise<void> {
    const fetch = async ({ method }: Request): Promise<Response> => {
      if (this.outages > 0) return Response.json({}, { status: 503 });
      if (method === "GET") return Response.json({ token_endpoint: `http://${HOST}/token` });
      this.issuedMs = simulation.elapsedMs;
      return Response.json({ access_token: this.#token, expires_in: 86_400 });
    };
    await simulation.runtimeFor("issuer").network.listenHttp({ host: HOST, port: 80 }, { fetch });
  }

  async authenticate(_method: string, data: Uint8Array): Promise<string> {
    if ([this.#token, OPERATOR_TOKEN].includes(new TextDecoder().decode(data))) return "user";
    throw new Error("the token has a retired key");
  }

  clientOptions({ credentials }: ClientPlan): { authentication?: Authentication } {
    if (credentials === "none") return {};
    if (credentials === "supplier") return { authentication: tokenAuthentication(() => this.#supply()) };
    const client = { client_id: "application", client_secret: "example" };
    return { authentication: oauth2Authentication({ issuerUrl: `http://${HOST}`, credentials: client }) };
  }

  async #supply(): Promise<string> {
    if (this.outages > 0) throw new Error("the issuer is down");
    return this.#token;
  }

  get #token(): string {
    return `key-${this.key}`;
  }
}
