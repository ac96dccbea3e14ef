// Runs the contract on real brokers and on our profiles of them, with the same expected results.
import { describe, it } from "vitest";
import { sleep } from "../../../interop/client/kit.ts";
import { startVersion } from "../../../interop/versions/start-version.ts";
import { firstOf, forSuite, sampleOf } from "../../../support/suite-options.ts";
import { type Broker, createNamespaces, settingsOf } from "../broker.ts";
import { casesOf, testOurServer } from "../contract.ts";

const SET_UPS = (["4.0.8", "2.10.2", "3.0.7", "4.2.4"] as const).flatMap((version) =>
  [true, false].map((hasTransactions) => ({ version, hasTransactions })),
);

const FOR_MANY_CASES = [
  // Each concurrent case can occupy a thread of the web server.
  "numHttpServerThreads=64",
];

/** Parts of the names of the cases that run by default. */
const SAMPLE = ["second worker", "transaction", "unload", "drain", "forwarded"];

for (const setUp of firstOf(SET_UPS, 1)) {
  const { version, hasTransactions } = setUp;
  const cases = setUp === SET_UPS[0] ? sampleOf(casesOf(setUp), SAMPLE, ({ name }) => name) : casesOf(setUp);
  const title = `${version} ${hasTransactions ? "with" : "without"} transactions`;

  describe(`profile ${title}`, () => testOurServer(setUp, cases));

  describe(`real ${title}`, () => {
    const settings = Object.entries(settingsOf(setUp)).map(([name, value]) => `${name}=${value}`);
    const real = forSuite(async (): Promise<Broker> => {
      const server = await startVersion({ version, settings: [...settings, ...FOR_MANY_CASES] });
      await createNamespaces(server.adminUrl);
      return { ...server, pause: () => sleep(200) };
    });
    for (const { name, play } of cases.filter((one) => !one.needsOurServer)) it.concurrent(name, () => play(real()));
  });
}
