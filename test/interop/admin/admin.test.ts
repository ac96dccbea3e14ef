// Compares the admin REST API with that of Apache Pulsar 4.2.4.
//   TEST_SERVER=recorded|real|URL  what to compare with: recorded answers (default), a real broker, or the URL of one
//   TEST_RECORD=1                  replaces the recorded answers with those of the real broker
//   TEST_VERBOSE=1                 also reports the differences that are listed in differences.ts
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import { startRealBroker } from "../../support/real-broker.ts";
import { chosenServer, forSuite, isSet } from "../../support/suite-options.ts";
import { DIFFERENCES, type Difference } from "./differences.ts";
import { type Exchange, readExchanges, writeExchanges } from "./exchange.ts";
import { differencesOf, RECORDED_CLUSTER, replay } from "./replay.ts";
import { SUITES, type Suite } from "./suites.ts";

const server = chosenServer("recorded", "real");
const isRecording = isSet("TEST_RECORD");
const isVerbose = isSet("TEST_VERBOSE");
if (isRecording && server === "recorded") throw new Error("TEST_RECORD=1 needs a broker in TEST_SERVER");

const broker = server === "real" ? forSuite(() => startRealBroker()) : undefined;
const cluster = forSuite(() => startCluster(RECORDED_CLUSTER));

/** Returns the answers of the reference: those of a real broker, or the recorded ones. */
async function expected(suite: Suite): Promise<Exchange[]> {
  const recorded = readExchanges(suite.name);
  if (server === "recorded") return recorded;
  const answers = await replay(suite, recorded, { adminUrl: broker?.().adminUrl ?? server });
  if (isRecording) writeExchanges(suite.name, answers);
  return answers;
}

const compared = new Set<Suite>();
const found = new Set<Difference>();

for (const suite of SUITES) {
  it(`${suite.name}: each answer is that of Pulsar, or listed as different`, async ({ annotate }) => {
    const theirs = await expected(suite);
    const unlisted: string[] = [];
    for (const { text, known } of differencesOf(
      theirs,
      await replay(suite, theirs, { adminUrl: cluster().adminUrl }),
    )) {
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
