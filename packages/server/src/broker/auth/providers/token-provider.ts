import { pemText } from "@pulsewire/runtime";
import { decodePemFile, getBOMEncoding } from "@pulsewire/runtime/decode-text";
import { type CryptoKey, errors, importSPKI, type JWTPayload, jwtVerify } from "jose";
import { type AccessSettings, SEVERAL_ROLES } from "../../settings/access-settings.ts";
import { type PulsarVersion, profileOf } from "../../settings/profiles.ts";
import type { Authentication } from "../authenticator.ts";
import type { AuthenticationProvider, ProviderRuntime } from "./authentication-provider.ts";
import { type KeySource, readKeySource } from "./key-source.ts";

const HMAC = ["HS256", "HS384", "HS512"];
const RSA = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512"];
const EC = ["ES256", "ES384", "ES512"];

/** Minimum size of a secret key in bytes (RFC 7518). Pulsar rejects shorter keys too. */
const SECRET_BYTES_MIN = 32;

interface Keys {
  algorithms: string[];
  keyFor(algorithm: string): Uint8Array | Promise<CryptoKey>;
  /** A likely cause of a wrong signature, to append to the error. */
  hint?: string;
}

/**
 * Accepts tokens (JWT) that are signed with the key in `tokenSecretKey` or `tokenPublicKey`. Rejects with a `TypeError`
 * if the key is missing or invalid.
 */
export async function createTokenProvider(
  settings: AccessSettings & { readonly pulsarVersion?: PulsarVersion },
  runtime: ProviderRuntime,
): Promise<AuthenticationProvider> {
  const { tokenAudienceClaim: audienceClaim, tokenAudience: audience, pulsarVersion = "none" } = settings;
  if (audienceClaim !== "" && audience === "") throw new TypeError("tokenAudienceClaim needs tokenAudience");
  const keys = await readKey(settings, runtime);
  return {
    method: "token",
    authenticate: async (data) => {
      const text = new TextDecoder().decode(data);
      const token = profileOf({ pulsarVersion }).trimsTokens ? text.trim() : text;
      if (token === "") throw new Error("the client sent no token");
      // Pulsar 4.2 rejects such a token too. Many files end with a newline.
      if (/\s/.test(token)) throw new Error("the token contains white space, such as a newline at its end");
      const { payload } = await verified(token, keys, {
        clockTolerance: settings.tokenAllowedClockSkewSeconds,
        currentDate: new Date(runtime.now()),
      });
      if (audienceClaim !== "") checkAudience(payload[audienceClaim], audienceClaim, audience);
      return authenticationOf(payload, settings);
    },
  };
}

type VerifyOptions = NonNullable<Parameters<typeof jwtVerify>[2]>;

async function verified(
  token: string,
  { algorithms, keyFor, hint = "" }: Keys,
  options: VerifyOptions,
): Promise<{ payload: JWTPayload }> {
  try {
    return await jwtVerify(token, ({ alg = "" }) => keyFor(alg), { ...options, algorithms });
  } catch (error) {
    // These messages describe the token without containing it.
    const cause = error instanceof errors.JWSSignatureVerificationFailed ? hint : "";
    throw new Error(error instanceof errors.JOSEError ? `invalid token: ${error.message}${cause}` : "invalid token");
  }
}

function authenticationOf(payload: JWTPayload, settings: AccessSettings): Authentication {
  const name = settings.tokenAuthClaim || "sub";
  const [role] = [payload[name]].flat();
  if (typeof role !== "string" || role === "") throw new Error(`the token has no role in "${name}"`);
  return {
    role,
    ...(settings.authorizationProvider === SEVERAL_ROLES ? { roles: rolesOf(payload, role, settings) } : {}),
    ...(payload.exp === undefined ? {} : { expiresAtMs: (payload.exp + settings.tokenAllowedClockSkewSeconds) * 1000 }),
  };
}

/** As in Pulsar, a role that the claim does not list counts only if it is a super user. */
function rolesOf(payload: JWTPayload, role: string, { tokenAuthClaim, superUserRoles }: AccessSettings): string[] {
  const listed = [payload[tokenAuthClaim || "roles"]].flat().filter((one) => typeof one === "string");
  return [...new Set(superUserRoles.includes(role) ? [role, ...listed] : listed)];
}

function checkAudience(found: unknown, claim: string, wanted: string): void {
  if (Array.isArray(found) ? found.includes(wanted) : found === wanted) return;
  throw new Error(`the token's "${claim}" does not contain the audience of this cluster`);
}

async function readKey(settings: AccessSettings, runtime: ProviderRuntime): Promise<Keys> {
  if (settings.tokenSecretKey !== "") {
    const source = await readKeySource("tokenSecretKey", settings.tokenSecretKey, runtime);
    const secret = secretOf(source);
    return { algorithms: HMAC, keyFor: () => secret, hint: hintFor(source) };
  }
  if (settings.tokenPublicKey === "") {
    throw new TypeError("AuthenticationProviderToken needs tokenSecretKey or tokenPublicKey");
  }
  return publicKey(settings, await readKeySource("tokenPublicKey", settings.tokenPublicKey, runtime));
}

/** Returns a secret key, which consists of all its bytes, as in Pulsar. Throws a `TypeError` if it is too short. */
export function secretOf({ name, bytes }: KeySource): Uint8Array {
  if (bytes.length >= SECRET_BYTES_MIN) return bytes;
  throw new TypeError(`${name} must have at least ${SECRET_BYTES_MIN} bytes, not ${bytes.length}`);
}

/** Names what an editor has added to a secret key, which the signer of a token may lack. */
function hintFor({ name, bytes }: KeySource): string {
  if (getBOMEncoding(bytes) !== null) return `; ${name} starts with a byte order mark, which is part of the key`;
  const text = new TextDecoder().decode(bytes);
  if (!/^[\s!-~]*\s$/.test(text)) return "";
  return `; ${name} ends with white space${text.endsWith("\r\n") ? " (CRLF)" : ""}, which is part of the key`;
}

async function publicKey({ tokenPublicAlg }: AccessSettings, source: KeySource): Promise<Keys> {
  const pem = pemOf(source, "PUBLIC KEY");
  const algorithms = [RSA, EC].find((family) => family.includes(tokenPublicAlg));
  if (algorithms === undefined) {
    throw new TypeError(`tokenPublicAlg must be one of ${[...RSA, ...EC].join(", ")}, not "${tokenPublicAlg}"`);
  }
  const keys = new Map<string, Promise<CryptoKey>>();
  const keyFor = (algorithm: string): Promise<CryptoKey> => {
    return keys.getOrInsertComputed(algorithm, () => importSPKI(pem, algorithm));
  };
  try {
    await keyFor(tokenPublicAlg);
  } catch {
    throw new TypeError(`${source.name} is not a public key for ${tokenPublicAlg}, in DER or PEM format`);
  }
  return { algorithms, keyFor };
}

/** Returns a key as PEM text. Pulsar stores keys as DER, most other tools as PEM. */
export function pemOf({ name, bytes }: KeySource, label: "PUBLIC KEY" | "PRIVATE KEY"): string {
  const text = pemText(decodePemFile(bytes, name));
  const block = new RegExp(`-----BEGIN ${label}-----[^-]*-----END ${label}-----`).exec(text)?.[0];
  if (block !== undefined) return block;
  return `-----BEGIN ${label}-----\n${bytes.toBase64()}\n-----END ${label}-----`;
}
