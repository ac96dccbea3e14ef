/**
 * Moves namespaces from a source to a target cluster. Each namespace passes these stages, and another run continues with the
 * current one. `move-state.ts` stores it in the source.
 *
 * | stage       | what a run does | what it can delete |
 * |-------------|-----------------|--------------------|
 * | not started | Checks for conflicts, and starts to copy. | nothing |
 * | `copying`   | Copies what is new or has changed. Gives subscriptions in the target the acknowledgements of the source. Compares both sides. | copies of what was deleted in the source, but no topic with clients or messages of its own |
 * | `switching` | Sends the remaining clients to the target. Moves subscriptions only forward. | nothing |
 * | `moved`     | nothing | nothing |
 *
 * The source is in charge until `--switch` starts the stage `switching`. Until then, the move can be cancelled.
 */

import { PulsarError } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import type { ServerRuntime } from "@pulsewire/runtime";
import { escapeControls, type Random, randomUuid } from "@pulsewire/runtime";
import { each } from "@pulsewire/workbench/admin/requests";
import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { failure } from "../command.ts";
import { whenCaughtUp } from "./catch-up.ts";
import { Changes } from "./changes.ts";
import { compareSettings, hindersReplication } from "./compare-settings.ts";
import { completeTopics } from "./complete-topics.ts";
import { findConflicts } from "./conflicts.ts";
import { CopiedItems } from "./copied-items.ts";
import { copyNamespace } from "./copy.ts";
import { removeIncompleteCopies } from "./incomplete-copies.ts";
import { type MovedNamespace, readStates, readTopics, storedTopics } from "./inventory.ts";
import { MoveError } from "./move-error.ts";
import { type MoveOptions, namesIn } from "./move-options.ts";
import { MOVE_NAME, propertiesOf, readState } from "./move-state.ts";
import { replicate } from "./replicate.ts";
import { Report } from "./report.ts";
import { findSharedPolicies, readOtherTopics } from "./shared-namespace.ts";
import { connectSides, type Sides } from "./sides.ts";
import { findLateCopies } from "./stored-copies.ts";
import { copyLastPolicies, finish, switchClients } from "./switch-clients.ts";

/** Moves topics to another cluster, and their clients with `switch`. Returns the exit code. */
export async function runMove(options: MoveOptions, runtime: ServerRuntime): Promise<number> {
  try {
    using report = new Report(options);
    await using sides = await connectSides(options, runtime, report);
    return await move(options, sides, runtime);
  } catch (error) {
    if (error instanceof MoveError || error instanceof PulsarError) return failure(error.message);
    throw error;
  }
}

async function move(options: MoveOptions, sides: Sides, runtime: ServerRuntime): Promise<number> {
  const { report } = sides;
  const namespaces = await unmovedNamespaces(sides, namesIn(options));
  const [first] = namespaces;
  if (first === undefined) return done(sides);
  await checkDifferentClusters(sides, runtime.random, first.name);
  const conflicts = await findConflicts(sides, namespaces);
  if (conflicts.length > 0) return refused("Nothing was changed, because the topics cannot move:", conflicts);
  const changes = new Changes(options.dryRun === true, report);
  if (changes.isDryRun) report.say("These changes would be made:");
  const copying = namespaces.filter(({ state }) => state?.stage !== "switching");
  await copy(sides, changes, copying, options);
  // The user has to know this before the switch, which cannot be cancelled.
  report.say(TRANSACTIONS_STAY);
  const queues = await queuesIn(sides, namespaces);
  if (queues.length > 0) report.say(`${JOB_IDS_STAY} This concerns ${queues.join(", ")}.`);
  if (changes.isDryRun) return planned(sides, changes, options.switch ? namespaces : []);
  report.wait();
  const blocked = stopAtFindings(sides, changes, options, "The clients have not moved");
  if (blocked !== undefined) return blocked;
  if (copying.length > 0 && changes.differences.length + changes.rejected.length === 0) {
    const rest = changes.leftOut.size === 0 ? "" : " apart from what is left out above";
    report.say(`Compared messages, keys, backlogs, schemas and policies, and found no difference${rest}.`);
  }
  if (options.switch !== true) return ready(sides, changes, namespaces);
  return switchOver(options, sides, changes, namespaces);
}

/** Moves the clients, and ends the move. */
async function switchOver(
  options: MoveOptions,
  sides: Sides,
  changes: Changes,
  copied: readonly MovedNamespace[],
): Promise<number> {
  // The copy can have taken hours, in which the target has got other topics.
  const namespaces = await each(copied, async (namespace) => ({
    ...namespace,
    otherTopics: await readOtherTopics(sides, namespace.name, await readState(sides.source, namespace.name)),
  }));
  const conflicts = (await each(namespaces, (namespace) => findSharedPolicies(sides, namespace))).flat();
  if (conflicts.length > 0) return refused("The clients have not moved:", conflicts);
  sides.report.say("Moving the clients.");
  await switchClients(sides, changes, namespaces);
  // A crash can have interrupted an earlier switch, after the last comparison.
  const resumed = namespaces.flatMap(({ state, topics }) => (state?.stage === "switching" ? topics : []));
  changes.differences.push(...(await findLateCopies(sides, storedTopics(resumed))));
  await copyLastPolicies(sides, changes, namespaces);
  const unfinished = stopAtFindings(sides, changes, options, "The clients have moved, but keep the old server running");
  if (unfinished !== undefined) return unfinished;
  await finish(sides, namespaces);
  return done(sides, changes);
}

function refused(heading: string, conflicts: readonly string[]): number {
  return failure([heading, ...conflicts.map(escapeControls)].join("\n  "));
}

async function unmovedNamespaces(sides: Sides, wanted: readonly string[]): Promise<MovedNamespace[]> {
  const { source, report } = sides;
  const namespaces: MovedNamespace[] = [];
  for (const [name, state] of await readStates(source, wanted)) {
    if (state?.stage === "moved") {
      report.say(`The namespace ${name} has already moved.`);
      continue;
    }
    const topics = await readTopics(source, name);
    namespaces.push({ name, state, topics, otherTopics: await readOtherTopics(sides, name, state) });
  }
  return namespaces;
}

/** Copies everything to the target. Resolves when the messages have arrived, and both sides are compared. */
async function copy(
  sides: Sides,
  changes: Changes,
  namespaces: readonly MovedNamespace[],
  options: MoveOptions,
): Promise<void> {
  const paused = await removeIncompleteCopies(sides, changes, namespaces);
  const copied = new Map(namespaces.map((namespace) => [namespace.name, new CopiedItems(sides, namespace)]));
  for (const namespace of namespaces) {
    const items = copied.get(namespace.name) as CopiedItems;
    await changes.proven(sides.clock, (own) => copyNamespace(sides, own, namespace, items));
  }
  for (const namespace of namespaces) changes.differences.push(...(await compareSettings(sides, changes, namespace)));
  // Paused topics must get their replication policies back in any case.
  const isBlocked = changes.differences.some(hindersReplication) && !options.ignoreDifferences && !changes.isDryRun;
  if (!isBlocked || paused.size > 0) await replicate(sides, changes, namespaces, paused);
  if (isBlocked || changes.isDryRun || namespaces.length === 0) return;
  const topics = storedTopics(namespaces.flatMap((namespace) => namespace.topics));
  const { subscriptions, differences, leftOut } = await whenCaughtUp(sides, topics, () =>
    completeTopics(sides, topics),
  );
  changes.differences.push(...differences);
  for (const what of leftOut) changes.leaveOut(what);
  for (const [topic, name] of subscriptions) {
    copied.get(TopicName.parse(topic).namespace)?.note(["subscription", topic, name], true);
  }
  for (const items of copied.values()) await items.removeMissing(changes, ["subscription"]);
}

async function planned(sides: Sides, changes: Changes, switching: readonly MovedNamespace[]): Promise<number> {
  await copyLastPolicies(sides, changes, switching);
  printFindings(changes);
  return sides.report.end("planned", changes);
}

function ready({ targetUrl, report }: Sides, changes: Changes, namespaces: readonly MovedNamespace[]): number {
  printFindings(changes);
  const moving = namespaces.flatMap(({ name, state }) => (state?.stage === "switching" ? [name] : []));
  if (moving.length > 0) {
    report.say(`Some clients have already moved: ${moving.join(", ")}. To move the others, add --switch.`);
  } else {
    const next = "To move the clients, run the same command with --switch";
    const state = changes.differences.length === 0 ? "has all messages, and new ones follow" : "receives new messages";
    report.say(`${targetUrl} ${state}. ${next}.`);
  }
  return report.end("copying", changes);
}

/** Returns the exit code if the target differs in a way that the options do not accept. */
function stopAtFindings({ report }: Sides, changes: Changes, options: MoveOptions, state: string): number | undefined {
  const flags = [
    ...(changes.differences.length > 0 && !options.ignoreDifferences ? ["--ignore-differences"] : []),
    ...(changes.rejected.length > 0 && options.switch && !options.ignoreRejected ? ["--ignore-rejected"] : []),
  ];
  if (flags.length === 0) return undefined;
  report.wait();
  printFindings(changes);
  console.error(`${state}. Remove the cause and run the command again, or accept the result with ${flags.join(" ")}.`);
  return report.end("different", changes);
}

function printFindings({ rejected, differences }: Changes): void {
  const print = (heading: string, lines: readonly string[]): void => {
    if (lines.length > 0) console.error([heading, ...lines.map(escapeControls)].join("\n  "));
  };
  print("The target has rejected some policies:", rejected);
  print("The target differs from the source:", differences);
}

function done({ targetUrl, report }: Sides, changes?: Changes): number {
  if (changes !== undefined) printFindings(changes);
  report.say(`All clients use ${targetUrl}. Change their URL when it is convenient, then stop the old server.`);
  report.say(TRANSACTIONS_STAY);
  return report.end("moved", changes);
}

const TRANSACTIONS_STAY =
  "Services that use transactions do not follow the switch: their transactions fail until you restart them with the new URL.";

const JOB_IDS_STAY =
  "The jobs of a queue move, but a stored job id can find nothing in the other cluster. To retry or remove a job there, look it up with pulsewire queues jobs, or with QueueAdmin's jobs.";

async function queuesIn({ source }: Sides, namespaces: readonly MovedNamespace[]): Promise<string[]> {
  const names = namespaces.flatMap(({ topics }) => topics.map(({ name }) => name));
  return [...new Set([...(await queuesAmong(source, names)).values()].map(({ queue }) => queue.name))].sort();
}

const PROBE = `${MOVE_NAME}-probe`;

/**
 * Rejects with a `MoveError` if both URLs lead to the same cluster. A cluster can have several URLs, so this sets a property of
 * a namespace in the source, looks for it in the target, and removes it again.
 */
async function checkDifferentClusters(
  { source, target, targetUrl }: Sides,
  random: Random,
  namespace: string,
): Promise<void> {
  const id = randomUuid(random);
  const path = `/admin/v2/namespaces/${namespace}/property/${PROBE}`;
  await source.request("PUT", `${path}/${id}`);
  try {
    if ((await propertiesOf(target, namespace))?.[PROBE] !== id) return;
  } finally {
    await source.request("DELETE", path);
  }
  const reason = "Nothing was changed, because the source and the target are the same cluster";
  throw new MoveError("SameCluster", `${reason}. --to must name another one, not ${targetUrl}`);
}
