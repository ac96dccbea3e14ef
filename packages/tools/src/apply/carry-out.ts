import { AdminError, type PulsarAdmin } from "@pulsewire/client/admin";
import { QUEUE_MARK, QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { adminPath, subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { type Clock, pause } from "@pulsewire/runtime";
import { counted } from "@pulsewire/runtime/units";
import { created, each, isDenied } from "@pulsewire/workbench/admin/requests";
import { readLogs, readTopic, sumOf } from "@pulsewire/workbench/topics/contents";
import { cursorOf, entriesIn, entriesOf, ledgerSizes, openRuns } from "@pulsewire/workbench/topics/positions";
import { settablePropertiesOf, subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { contains, lacksPolicies } from "../policies/policy-values.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shortReason } from "../target/remedies.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { answerIn } from "./answer.ts";
import { ownPolicy } from "./cluster-view.ts";
import { type Properties, withMark } from "./marks.ts";
import { byTopic, ENABLE_POLICIES, isMarking, type PlannedCluster, type Step, type TopicStep } from "./steps.ts";

/** Time limit of a request for all partitions of a topic, in ms. */
const PARTITIONS_MS = 300_000;
/** The pauses before a policy is read back, in ms. */
const READ_BACK_MS = [0, 10, 20, 50, 100, 200, 500, 1000, 2000];

export interface Failure {
  readonly step: Step;
  readonly error: unknown;
}

/**
 * Takes the steps of a plan, for several topics at a time. Resolves with those that have failed.
 * @param onStep Called for each step that has succeeded.
 */
export async function carryOut(
  steps: readonly Step[],
  cluster: PlannedCluster,
  onStep: (step: Step) => void,
): Promise<Failure[]> {
  const failures: Failure[] = [];
  // A later step could create its topic automatically, with other partitions.
  const untilFailure = async (series: readonly Step[]): Promise<void> => {
    for (const step of series) {
      if (failures.some(isLasting)) return;
      try {
        await take(step, cluster);
      } catch (error) {
        failures.push({ step, error });
        // The marks are the last steps of a topic, and none needs another.
        if (isMarking(step)) continue;
        return;
      }
      onStep(step);
    }
  };
  await untilFailure(steps.filter((step) => "namespace" in step));
  if (failures.length === 0) await each(byTopic(steps).values(), untilFailure);
  return failures;
}

/** Returns whether further requests are useless: the role lacks a right, or the cluster does not answer. */
export function isLasting({ step, error }: Partial<Failure>): boolean {
  if (error instanceof Rejected || refusesMarks({ step, error })) return false;
  const { status } = answerIn(error);
  return status === undefined || status === 401 || status === 403;
}

/** Returns whether a step has failed because the cluster lacks the route for marks, or the role lacks the right. */
export function refusesMarks({ step, error }: { readonly step?: Step | undefined; readonly error?: unknown }): boolean {
  return step !== undefined && isMarking(step) && (isDenied(error) || [404, 405].includes(answerIn(error).status ?? 0));
}

/** A step that the cluster has not accepted, with its remedy. */
class Rejected extends UsageError {}

async function take(step: Step, cluster: PlannedCluster): Promise<void> {
  const { admin, registry, clock } = cluster;
  const slow = { timeoutMs: PARTITIONS_MS };
  switch (step.action) {
    case "create-namespace":
      return created(admin.namespaces.create(step.namespace));
    case "create-topic":
      // If another run has created the topic, the next plan compares its partitions.
      return step.partitions === 0
        ? admin.topics.create(step.topic)
        : admin.topics.createPartitioned(step.topic, step.partitions, slow);
    case "create-missing-partitions":
      return admin.request("POST", `${adminPath(step.topic)}/createMissedPartitions`, slow);
    case "set-policy":
      return setPolicy(admin, step, clock);
    case "register-schema": {
      const result = await registry.register(step.topic, step.schema);
      if (typeof result !== "number") throw new Rejected(`The schema is incompatible: ${result.reason}`);
      return;
    }
    case "create-subscription":
      return createSubscription(cluster, step);
    case "mark-subscription":
      return changeProperties(admin, step.partitions, step.subscription.name, (own) => withMark(own, step.mark));
    case "mark-queue":
      return changeProperties(admin, step.partitions, QUEUE_SUBSCRIPTION, (own) => ({ ...own, [QUEUE_MARK]: "true" }));
  }
}

async function createSubscription(
  cluster: PlannedCluster,
  { topic, partitions, subscription, mark }: TopicStep & { readonly action: "create-subscription" },
): Promise<void> {
  const { name, initialPosition, isReplicated } = subscription;
  const at = initialPosition === "Earliest" ? -1 : Number.MAX_SAFE_INTEGER;
  // Brokers ignore the properties of a consumer whose subscription exists.
  const properties = withMark(subscription.properties, mark);
  const body = { ledgerId: at, entryId: at, ...(Object.keys(properties).length > 0 && { properties }) };
  const request = { body, timeoutMs: PARTITIONS_MS, ...(isReplicated && { query: { replicated: true } }) };
  await each(partitions ?? [topic], (part) =>
    created(cluster.admin.request("PUT", subscriptionAdminPath(part, name), request)).catch(async (error: unknown) => {
      if (initialPosition === "Earliest" && !isLasting({ error })) await requireAtStart(cluster, part, name, error);
      throw error;
    }),
  );
}

/** Pulsar creates a subscription at the end, and then moves it. If only the move fails, the next plan would be empty. */
async function requireAtStart(
  { admin, target }: PlannedCluster,
  topic: string,
  subscription: string,
  error: unknown,
): Promise<void> {
  const parts = await readLogs(admin, (await readTopic(admin, topic))?.parts ?? []);
  const skipped = sumOf(parts, ({ log }) => {
    const cursor = log && cursorOf(log.cursors, subscription);
    return log && cursor ? entriesOf(ledgerSizes(log)) - entriesIn(openRuns(ledgerSizes(log), cursor)) : 0;
  });
  if (skipped === 0) return;
  const replay = printedCommand(target, "replay", [shownTopic(topic)], { subscription, since: "earliest" });
  throw new UsageError(
    `The cluster has created it, but has not moved it to the first message: ${shortReason(answerIn(error).reason ?? "").replace(/\.$/, "")}. ` +
      `It would skip ${counted(skipped, "entry", "entries")}, and a later run cannot notice that. Run \`${replay}\``,
  );
}

/** Pulsar replaces all properties, so this reads them first. */
async function changeProperties(
  admin: PulsarAdmin,
  partitions: readonly string[],
  name: string,
  change: (properties: Properties) => Properties,
): Promise<void> {
  await each(partitions, async (part) => {
    const own = subscriptionsIn(await admin.topics.stats(part)).get(name);
    if (own === undefined) return;
    const body = change(settablePropertiesOf(own));
    await admin.request("PUT", `${subscriptionAdminPath(part, name)}/properties`, { body });
  });
}

/** Waits until the policy can be read. Before Pulsar 4, the next write would otherwise start from the old policies. */
async function setPolicy(
  admin: PulsarAdmin,
  { topic, policy, value }: TopicStep & { readonly action: "set-policy" },
  clock: Clock,
): Promise<void> {
  await admin.topics.setPolicy(topic, policy, value as never).catch((error: unknown) => {
    if (lacksPolicies(error)) throw new UsageError(`The cluster has no policies for single topics. ${ENABLE_POLICIES}`);
    if (!(error instanceof AdminError && error.status === 412 && policy === "retention")) throw error;
    const remedy =
      "A retention must exceed the backlog quota of the topic or its namespace. Raise it, use -1 for no limit, or lower the quota";
    throw new Rejected(`The cluster rejects the request: ${shortReason(error.reason).replace(/\.$/, "")}. ${remedy}`);
  });
  for (const ms of READ_BACK_MS) {
    await pause(clock, ms);
    if (contains(await ownPolicy(admin, topic, policy), value)) return;
  }
  throw new Rejected("The cluster has confirmed the policy, but does not report it. Run the command again");
}
