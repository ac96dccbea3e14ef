import crypto, { generateKeyPairSync, sign, X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TLSSocket } from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { SecureContexts } from "./secure-contexts.ts";
import { openTls } from "./tls-files.ts";

/** Encodes a DER value of less than 256 bytes. */
function der(tag, ...parts) {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from(body.length < 128 ? [tag, body.length] : [tag, 0x81, body.length]), body]);
}

/** Returns a certificate that has signed itself, and its key. Node has no function for that, and `openssl` starts slowly. */
function certify(commonName, { publicKey, privateKey } = generateKeyPairSync("ed25519")) {
  const ed25519 = der(0x30, der(6, [43, 101, 112]));
  const name = der(0x30, der(0x31, der(0x30, der(6, [85, 4, 3]), der(12, commonName))));
  const validity = der(0x30, der(23, "200101000000Z"), der(23, "490101000000Z"));
  const spki = publicKey.export({ type: "spki", format: "der" });
  const content = der(0x30, der(2, [1]), ed25519, name, validity, name, spki);
  const certificate = new X509Certificate(der(0x30, content, ed25519, der(3, [0], sign(null, content, privateKey))));
  return { cert: certificate.toString(), key: privateKey.export({ type: "pkcs8", format: "pem" }) };
}

/** Opens the files of a certificate and its key. */
function mount(first) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-contexts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (files) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  };
  write(first);
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const renewed = openTls({ certFile: join(folder, "cert"), keyFile: join(folder, "key") }, logger);
  const contexts = new SecureContexts();
  /** Returns the name that a new connection would present. */
  const presented = () => {
    const socket = new TLSSocket(new Socket(), contexts.of({ renewed }));
    const { subject } = socket.getCertificate();
    socket.destroy();
    return subject.CN;
  };
  return { write, presented, logger };
}

it("presents a certificate that is renewed with the same key", () => {
  const keys = generateKeyPairSync("ed25519");
  const { write, presented } = mount(certify("old", keys));
  expect(presented()).toBe("old");
  write({ cert: certify("new", keys).cert });
  expect(presented()).toBe("new");
});

it.each([
  ["cert", "key"],
  ["key", "cert"],
])("keeps the old certificate while only the file %s is renewed, and warns once", (first, second) => {
  const { write, presented, logger } = mount(certify("old"));
  const next = certify("new");
  write({ [first]: next[first] });
  expect([presented(), presented()]).toEqual(["old", "old"]);
  write({ [second]: next[second] });
  expect(presented()).toBe("new");
  expect(logger.warn).toHaveBeenCalledOnce();
});

it.each([
  ["cert", "key"],
  ["key", "cert"],
])("takes a file with the %s and then the %s, and parses only its key, as Deno requires", (first, second) => {
  const pair = certify("both");
  const both = `Bag Attributes\n${pair[first]}${pair[second]}`;
  const parse = vi.spyOn(crypto, "createPrivateKey");
  onTestFinished(() => parse.mockRestore());
  expect(mount({ cert: both, key: both }).presented()).toBe("both");
  expect(parse.mock.calls).toEqual([[pair.key.trim()]]);
});

it("shares a context between connections only if they trust the same authorities", () => {
  const contexts = new SecureContexts();
  const [a, b] = [certify("a").cert, certify("b").cert];
  const [first, other, again] = [a, b, a].map((ca) => contexts.of({ ca }).secureContext);
  expect([first === again, first === other]).toEqual([true, false]);
});
