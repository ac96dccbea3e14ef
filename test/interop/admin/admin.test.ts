// Compares the admin REST API with that of Apache Pulsar 4.2.4.
//   TEST_SERVER=recorded|real|URL  what to compare with: recorded answers (default), a real broker, or the URL of one
//   TEST_RECORD=1                  replaces the recorded answers with those of the real broker
//   TEST_VERBOSE=1                 also reports the differences that are listed in differences.ts
import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import { startRealBroker } from "../../support/real-broker.ts";
import { chosenServer, forSuite, isSet } from "../../support/suite-options.ts";
import { DIFFERENCES, type Difference } from "./differences.ts";
import { ask, type Exchange, readExchanges, writeExchanges } from "./exchange.ts";
import { SUITES, type Suite } from "./suites.ts";
import { sameAnswer, visible } from "./visible.ts";

const server = chosenServer("recorded", "real");
const isRecording = isSet("TEST_RECORD");
const isVerbose = isSet("TEST_VERBOSE");
if (isRecording && server === "recorded") throw new Error("TEST_RECORD=1 needs a broker in TEST_SERVER");

/** The settings of the broker whose answers were recorded. */
const SETTINGS = {
  delayedDeliveryTickTimeMillis: 100,
  forceDeleteNamespaceAllowed: true,
  forceDeleteTenantAllowed: true,
};

const broker = server === "real" ? forSuite(() => startRealBroker()) : undefined;
const cluster = forSuite(() => startCluster({ clusterName: "standalone", bookies: 1, settings: SETTINGS }));

/** Returns the answers of the reference: those of a real broker, or the recorded ones. */
async function expected(suite: Suite): Promise<Exchange[]> {
  const recorded = readExchanges(suite.name);
  if (server === "recorded") return recorded;
  const answers = await replay(suite, recorded, broker?.().adminUrl ?? server);
  if (isRecording) writeExchanges(suite.name, answers);
  return answers;
}

async function replay(suite: Suite, requests: readonly Exchange[], adminUrl: string): Promise<Exchange[]> {
  for (const request of suite.before) {
    const { status, answer } = await ask(adminUrl, request);
    // 409 means that an earlier suite has created it.
    if (status >= 300 && status !== 409)
      throw new Error(`${request.method} ${request.path}: ${status} ${JSON.stringify(answer)}`);
  }
  if (suite.filled !== undefined) await fill(adminUrl, suite.filled);
  const answers: Exchange[] = [];
  for (const request of requests) answers.push(await ask(adminUrl, request));
  return answers;
}

/** Publishes ten messages to each topic. */
async function fill(adminUrl: string, topics: readonly string[]): Promise<void> {
  const { answer } = await ask(adminUrl, { method: "GET", path: "/admin/v2/clusters/standalone" });
  const client = new PulsarClient({ serviceUrl: (answer as { brokerServiceUrl: string }).brokerServiceUrl });
  for (const topic of topics) {
    // The sizes of the messages depend on the length of this name.
    const producer = await client.createProducer({ topic, producerName: "ten-messages-1", batchingEnabled: false });
    for (let i = 0; i < 10; i++) await producer.send({ data: `message ${i}` });
  }
  await client.close();
}

function isSame(a: Exchange, b: Exchange): boolean {
  return a.status === b.status && sameAnswer(a.answer, b.answer);
}

function show({ status, answer }: Exchange): string {
  return `${status} ${JSON.stringify(visible(answer)) ?? ""}`.slice(0, 1500);
}

const compared = new Set<Suite>();
const found = new Set<Difference>();

for (const suite of SUITES) {
  it(`${suite.name}: each answer is that of Pulsar, or listed as different`, async ({ annotate }) => {
    const theirs = await expected(suite);
    const ours = await replay(suite, theirs, cluster().adminUrl);
    const unlisted: string[] = [];
    for (const [i, their] of theirs.entries()) {
      const our = ours[i] as Exchange;
      if (isSame(our, their)) continue;
      const request = [their.method, their.path, their.body, their.status]
        .filter((part) => part !== undefined)
        .join(" ");
      const text = `${request}\n    Pulsar:    ${show(their)}\n    Pulsewire: ${show(our)}`;
      const known = DIFFERENCES.find((difference) => difference.request.test(request));
      if (known === undefined) unlisted.push(text);
      else found.add(known);
      if (known !== undefined && isVerbose) await annotate(text);
    }
    compared.add(suite);
    expect(theirs.length).toBeGreaterThan(0);
    expect(unlisted).toEqual([]);
  });
}

it("each listed difference still exists", ({ skip }) => {
  skip(compared.size < SUITES.length, "needs all suites");
  expect(DIFFERENCES.filter((difference) => !found.has(difference))).toEqual([]);
});
