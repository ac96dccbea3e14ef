import { generateKeyPairSync, randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import type { ServerRuntime } from "@pulsewire/runtime";
import { Command, InvalidArgumentError, Option } from "commander";
import { ACCESS_SETTINGS, type AccessSettings } from "../../broker/auth/access-settings.ts";
import { readKeySource } from "../../broker/auth/providers/key-source.ts";
import { createTokenProvider, pemOf, secretsIn } from "../../broker/auth/providers/token-provider.ts";
import { parseSettingsOf } from "../../setting-table.ts";
import { IN_ONE_LINE } from "../failed.ts";
import { type CliCommand, failure } from "./command.ts";

const CURVES: Readonly<Record<string, string>> = { ES256: "P-256", ES384: "P-384", ES512: "P-521" };
const ALGORITHMS = ["RS256", "RS384", "RS512", ...Object.keys(CURVES)];
const UNITS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800, y: 31_536_000 };

/** Creates and checks keys and tokens. The options and files are those of Pulsar's `bin/pulsar tokens`. */
export const token: CliCommand = {
  usage: "token <action>",
  summary: "create keys and tokens for authentication, or validate a token",
  async run(args, runtime) {
    let exitCode = 0;
    const command = new Command("pulsewire token").description("Creates keys and tokens, and validates tokens.");
    const add = (name: string, description: string): Command => command.command(name).description(description);
    add("create-secret-key", "Creates a key that signs and validates tokens.")
      .requiredOption("-o, --output <file>", "the file to create")
      .action(({ output }: { output: string }) => writeKey(output, randomBytes(32)));
    add("create-key-pair", "Creates a private key that signs tokens, and a public key that validates them.")
      .requiredOption("--output-private-key <file>", "the file to create for the private key")
      .requiredOption("--output-public-key <file>", "the file to create for the public key")
      .addOption(algorithmOption())
      .action(createKeyPair);
    add("create", "Prints a new token.")
      .requiredOption("-s, --subject <role>", "the role of clients with this token")
      .option(
        "-e, --expiry-time <time>",
        "how long the token is valid, such as 30m, 12h or 1y (default: forever)",
        seconds,
      )
      .option("--secret-key <key>", "the secret key: a file, a data: URL or Base64")
      .option("--private-key <key>", "the private key, in the same formats")
      .addOption(algorithmOption())
      .action(async (options: TokenOptions) => console.log(await createToken(options, runtime)));
    add("validate", "Prints the role of a token, or why the token is invalid.")
      .argument("<token>", "the token")
      .option("--secret-key <key>", "the secret key: a file, a data: URL or Base64")
      .option("--public-key <key>", "the public key, in the same formats")
      .addOption(algorithmOption())
      .action(async (text: string, options: TokenOptions) => {
        exitCode = await validate(text, options, runtime);
      });
    for (const each of [command, ...command.commands]) each.configureOutput(IN_ONE_LINE).exitOverride();
    await command.parseAsync([...args], { from: "user" });
    return exitCode;
  },
};

interface TokenOptions {
  subject: string;
  /** In seconds. */
  expiryTime?: number;
  secretKey?: string;
  privateKey?: string;
  publicKey?: string;
  signatureAlgorithm: string;
}

function algorithmOption(): Option {
  return new Option("-a, --signature-algorithm <name>", "the algorithm of a key pair")
    .choices(ALGORITHMS)
    .default("RS256");
}

function seconds(text: string): number {
  const [, count, unit = "s"] = /^(\d+)([smhdwy]?)$/.exec(text) ?? [];
  if (count === undefined) throw new InvalidArgumentError("It must be a number with a unit, such as 30m, 12h or 1y.");
  return Number(count) * (UNITS[unit || "s"] as number);
}

/** Writes a new file that only the current user can read. */
function writeKey(path: string, bytes: Uint8Array): void {
  try {
    writeFileSync(path, bytes, { mode: 0o600, flag: "wx" });
  } catch (error) {
    throw new TypeError(`Cannot create ${path}: ${(error as Error).message}`);
  }
}

interface KeyPairOptions {
  outputPrivateKey: string;
  outputPublicKey: string;
  signatureAlgorithm: string;
}

function createKeyPair({ outputPrivateKey, outputPublicKey, signatureAlgorithm }: KeyPairOptions): void {
  const publicKeyEncoding = { type: "spki", format: "der" } as const;
  const privateKeyEncoding = { type: "pkcs8", format: "der" } as const;
  const namedCurve = CURVES[signatureAlgorithm];
  const pair =
    namedCurve === undefined
      ? generateKeyPairSync("rsa", { modulusLength: 2048, publicKeyEncoding, privateKeyEncoding })
      : generateKeyPairSync("ec", { namedCurve, publicKeyEncoding, privateKeyEncoding });
  writeKey(outputPrivateKey, pair.privateKey);
  writeKey(outputPublicKey, pair.publicKey);
}

async function createToken(options: TokenOptions, runtime: ServerRuntime): Promise<string> {
  const { SignJWT, importPKCS8 } = await import("jose");
  const { subject, expiryTime, secretKey, privateKey, signatureAlgorithm } = options;
  if ((secretKey === undefined) === (privateKey === undefined)) {
    throw new TypeError("pulsewire token create needs either --secret-key or --private-key");
  }
  const source = { now: () => runtime.clock.now(), readFile: runtime.readFile };
  const unsigned = new SignJWT().setSubject(subject);
  if (expiryTime !== undefined) unsigned.setExpirationTime(Math.floor(runtime.clock.now() / 1000) + expiryTime);
  if (secretKey !== undefined) {
    const [secret] = secretsIn(await readKeySource("--secret-key", secretKey, source));
    return unsigned.setProtectedHeader({ alg: "HS256" }).sign(secret);
  }
  const { name, bytes } = await readKeySource("--private-key", privateKey as string, source);
  const key = await importPKCS8(pemOf(bytes, "PRIVATE KEY"), signatureAlgorithm).catch(() => {
    throw new TypeError(`${name} is not a private key for ${signatureAlgorithm}, in DER or PEM format (PKCS#8)`);
  });
  return unsigned.setProtectedHeader({ alg: signatureAlgorithm }).sign(key);
}

/** Validates a token as a broker with the same keys does. Returns the exit code. */
async function validate(text: string, options: TokenOptions, runtime: ServerRuntime): Promise<number> {
  const { secretKey = "", publicKey = "", signatureAlgorithm: tokenPublicAlg } = options;
  const settings = parseSettingsOf<AccessSettings>(ACCESS_SETTINGS, {
    tokenSecretKey: secretKey,
    tokenPublicKey: publicKey,
    tokenPublicAlg,
  });
  const provider = await createTokenProvider(settings, { now: () => runtime.clock.now(), readFile: runtime.readFile });
  const peer = { transport: "tcp", remoteAddress: "", peerCertificate: undefined } as const;
  try {
    const { role, expiresAtMs } = await provider.authenticate(new TextEncoder().encode(text), peer);
    const until = expiresAtMs === undefined ? "does not expire" : `expires at ${new Date(expiresAtMs).toISOString()}`;
    console.log(`The token is valid for the role ${role} and ${until}.`);
    return 0;
  } catch (error) {
    return failure((error as Error).message);
  }
}
