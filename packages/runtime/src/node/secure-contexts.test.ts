import crypto, { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TLSSocket } from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { certify } from "./certificate-fixture.ts";
import { SecureContexts } from "./secure-contexts.ts";
import { openTls } from "./tls-files.ts";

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
