import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import type { Outcome } from "../../recordings/recorded.ts";
import { checkIfRejected, comparable, crashes, expectSameRequests, NODE, outcomeOf, RUNS } from "./recorded-runs.ts";

it("sends the requests of pulsar-admin, and prints what it prints for the same answers", () =>
  expectSameRequests(RUNS));

/** Commands that print a policy or properties as they come. Any JSON object can be their answer. */
const ANY_OBJECT = /^(?!schemas|tenants|clusters get )\S+ (get-|permissions|subscription-permission|remove-property)/;

it.each<[string, () => Response, RegExp?]>([
  ["a page", () => new Response("<html>Sign in</html>", { headers: { "content-type": "text/html" } })],
  ["a page without its type", () => new Response("<html>Sign in</html>"), /^namespaces (get|remove)-property /],
  ["a page with the status 404", () => new Response("<html>nginx</html>", { status: 404 })],
  ["other JSON with the status 404", () => Response.json({ error: "no route" }, { status: 404 })],
  ["other JSON", () => Response.json({ status: "up" }), ANY_OBJECT],
])("fails if another server answers with %s", async (_, answer, exceptions) => {
  const runtime = { ...NODE, network: { ...NODE.network, fetch: async () => answer() } };
  const oneOfEach = new Map(
    RUNS.filter(({ code, exchanges }) => code === 0 && exchanges.length > 0).map(({ args }) => [
      `${args.slice(0, 2)}`,
      args,
    ]),
  );
  for (const args of oneOfEach.values()) {
    const { code, out } = await outcomeOf(args, runtime);
    if (!exceptions?.test(args.join(" "))) expect.soft([code, out], args.join(" ")).toEqual([1, ""]);
  }
});

/** Commands whose output has addresses, times, ids or the name of the server. */
const VARYING =
  /^(brokers (version|list|leader|get-runtime)|topics (lookup|partitioned-lookup|stats|partitioned-stats|last-message-id|terminate|partitioned-terminate spread|offload cold -s -1)|schemas get)/;

/** Commands to which our server gives another answer than Pulsar, with the same status. */
const OTHER_ANSWER: readonly RegExp[] = [
  /^topics get-persistence /, // Writes a whole rate as -1 instead of -1.0.
  /^namespaces get-offload-policies/, // Without the sizes that are not specific to a driver.
  / -ist/, // Without the topic for snapshots of transactions.
  /^topics (create|delete) acme\/missing/, // Other words for a missing namespace.
  /^topics offload-status cold -/, // Other words for a missing driver.
  /^namespaces get-retention public\/brief/, // Not set, because we reject the command before it.
  /^topics expire-messages-all/, // Names any of the subscriptions.
];

/** Commands to which our server answers with another status than Pulsar. */
const OTHER_STATUS: readonly RegExp[] = [
  / -ro role /, // The role for S3 comes only from the server's AWS profile.
  /^namespaces clear-backlog .* -s /, // Succeeds although some topics lack the subscription.
];

/** Sorts the words of the output, because servers return fields and sets in different orders. */
function inAnyOrder(outcome: Outcome): Outcome {
  return {
    ...outcome,
    out: outcome.out
      .split(/,?\n|, |\[ | \]/)
      .sort()
      .join("\n"),
  };
}

it("has the outcomes on our server that pulsar-admin has on Pulsar", async () => {
  const settings = { forceDeleteNamespaceAllowed: true, forceDeleteTenantAllowed: true };
  await using cluster = await startCluster({ clusterName: "standalone", settings });
  for (const run of RUNS.filter((run) => !crashes(run) && run.exchanges.length > 0)) {
    const command = run.args.join(" ");
    const ours = await outcomeOf(["--admin-url", cluster.adminUrl, ...run.args], NODE);
    if (checkIfRejected(ours, run)) continue;
    const isIn = (patterns: readonly RegExp[]): boolean => patterns.some((pattern) => pattern.test(command));
    if (isIn(OTHER_STATUS)) expect.soft(ours.code, `${command} is listed as different`).not.toBe(run.code);
    else if (isIn([VARYING, ...OTHER_ANSWER])) expect.soft(ours.code, `${command}: ${ours.err}`).toBe(run.code);
    else expect.soft(inAnyOrder(comparable(ours, run)), command).toEqual(inAnyOrder(comparable(run, run)));
  }
});
