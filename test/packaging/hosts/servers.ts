// Judges the servers and the script that the builds have made, and the container image.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { startCluster } from "@pulsewire/server";
import { launchChromium } from "../../support/chromium.ts";
import { startProgram } from "../../support/program.ts";
import { issueCertificates } from "../production/authority.ts";
import { eventually, listening, serve } from "./programs.ts";
import { trips } from "./projects/trip.js";

const PORTS = { port: 6650, httpPort: 8080 };
const PLAIN = { order: { item: "apples ".repeat(1000), quantity: 42 }, count: 1, isCompressed: false };
const TRIPS = [PLAIN, { ...PLAIN, isCompressed: true }];

/** Sends 20 requests at once, and then one more. */
async function expectAnswers(expected: unknown): Promise<void> {
  await listening(3000);
  const ask = async (): Promise<void> => {
    const response = await fetch("http://127.0.0.1:3000/", {
      method: "POST",
      headers: { "content-type": "application/json" },
    });
    const body = await response.text();
    assert.equal(response.status, 200, body.slice(0, 2000));
    assert.deepEqual(JSON.parse(body), expected);
  };
  await Promise.all(Array.from({ length: 20 }, ask));
  await ask();
}

export async function checkNode(command: string): Promise<void> {
  await startCluster(PORTS);
  serve(command);
  await expectAnswers(TRIPS);
}

/** Runs a script that defines `trips` in Chromium. The page has the origin of the admin API, so that it may call it. */
export async function checkScript(path: string): Promise<void> {
  const { adminUrl } = await startCluster({ ...PORTS, http: async () => new Response("") });
  await using browser = await launchChromium();
  const page = await browser.newPage();
  page.on("pageerror", console.error);
  await page.goto(`${adminUrl}/page`);
  await page.addScriptTag({ path });
  assert.deepEqual(await page.evaluate("trips()"), TRIPS);
}

/** The cluster accepts only the token that an issuer gives for the worker's secret. */
export async function checkWorker(command: string): Promise<void> {
  const issuer = createServer(async (request, response) => {
    const hasSecret = new URLSearchParams(await text(request)).get("client_secret") === "a secret";
    const token = { access_token: hasSecret ? "issued" : "wrong", expires_in: 3600 };
    response.end(JSON.stringify(request.method === "GET" ? { token_endpoint: "http://127.0.0.1:9000/token" } : token));
  });
  await once(issuer.listen(9000, "127.0.0.1"), "listening");
  const authenticate = async (_: string, data: Uint8Array): Promise<string> => {
    assert.equal(new TextDecoder().decode(data), "issued");
    return "shop";
  };
  const files = issueCertificates(resolve("../keys"), new Date(Date.now() + 86_400_000));
  const tls = { cert: files["tls.crt"], key: files["tls.key"] };
  await startCluster({ ...PORTS, tls, tlsPort: 6651, authenticator: { authenticate } });
  serve(`NODE_EXTRA_CA_CERTS=../keys/authority.crt ${command}`);
  await expectAnswers([PLAIN, PLAIN, PLAIN]);
}

/** Runs the command and the health check that the image names, in the container of `build-image.sh`. */
export async function checkImage(): Promise<void> {
  const buildah = 'buildah --root "$PWD/storage" --runroot "$PWD/storage/run" --storage-driver vfs';
  const inside = `${buildah} run --isolation chroot pulsar --`;
  const output = (command: string) => startProgram("sh", ["-c", command], { errors: "pipe" }).result();
  const { Cmd, Healthcheck } = JSON.parse(await output(`${buildah} inspect --type image pulsewire:local`)).Docker
    .config;
  const health = `${inside} ${Healthcheck.Test.slice(1).join(" ")}`;
  await assert.rejects(output(health), /Not healthy/);
  serve(`${inside} ${Cmd.join(" ")}`);
  await eventually(() => output(health));
  assert.equal(await output("ps -eo uid=,args= | awk '$2 ~ /node$/ && /standalone/ { print $1 }'"), "10000\n");
  assert.deepEqual(await trips(), TRIPS);
}
