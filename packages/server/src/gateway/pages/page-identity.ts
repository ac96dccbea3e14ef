import type { CommandConnect } from "@pulsewire/protocol";
import { decodeJwt, errors } from "jose";
import type { PageRules } from "./page-rules.ts";

export const IDENTITY_DIGITS = 24;
/** The claims that change when a token is renewed. */
const RENEWED_CLAIMS: readonly string[] = ["exp", "iat", "nbf", "jti"];

/** Calculates the SHA-256 hash of bytes as hexadecimal digits. */
export type Sha256 = (bytes: Uint8Array) => Promise<string>;

/** Who uses a connection. It depends only on the credentials, so all gateways agree on it. */
export interface PageIdentity {
  /** Marks the names of the page. */
  readonly id: string;
  /** The key of its rates. */
  readonly account: string;
  /** Whether this is known to be one visitor. Otherwise, it can be a role that all visitors have. */
  readonly isPersonal: boolean;
  /** A hash of the credentials, if there are any. */
  readonly credentials: string | undefined;
}

export const ANONYMOUS: PageIdentity = {
  id: "0".repeat(IDENTITY_DIGITS),
  account: "",
  isPersonal: false,
  credentials: undefined,
};

/** Returns the identity that a page claims. It counts only after the cluster has accepted these credentials. */
export async function claimedIdentity(
  { authMethodName: method, authData }: CommandConnect,
  { identityClaim, allowsAnonymous }: PageRules,
  sha256: Sha256,
): Promise<PageIdentity> {
  if (!authData?.length) return ANONYMOUS;
  const hashOf = async (value: unknown): Promise<string> =>
    (await sha256(new TextEncoder().encode(JSON.stringify(value)))).slice(0, IDENTITY_DIGITS);
  const text = new TextDecoder().decode(authData);
  const credentials = await hashOf(authData.toBase64());
  const claims = method === "token" ? claimsOf(text) : undefined;
  const visitor = identityClaim === undefined ? "" : textOf(claims?.[identityClaim]);
  const isPersonal = visitor !== "";
  let subject: unknown = credentials;
  if (claims !== undefined)
    subject = [textOf(claims.iss), isPersonal, visitor || textOf(claims.sub) || lasting(claims)];
  else if (method === "basic") subject = text.split(":")[0];
  // The method counts, because a cluster with an anonymous role accepts any data for a method that it does not know.
  const id = await hashOf([method, subject]);
  // For the same reason, invented credentials must not give a page new rates.
  return { id, account: allowsAnonymous && !isPersonal ? ANONYMOUS.account : id, isPersonal, credentials };
}

function claimsOf(token: string): Record<string, unknown> | undefined {
  try {
    return decodeJwt(token);
  } catch (error) {
    if (error instanceof errors.JWTInvalid) return undefined;
    throw error;
  }
}

function lasting(claims: Record<string, unknown>): unknown {
  const names = Object.keys(claims).filter((name) => !RENEWED_CLAIMS.includes(name));
  return names.sort().map((name) => [name, textOf(claims[name])]);
}

/** Leaves out what is nested, because a stranger's token can be deep enough to overflow the stack. */
function textOf(claim: unknown): string {
  return [claim]
    .flat()
    .filter((part) => typeof part !== "object")
    .join("\n");
}
