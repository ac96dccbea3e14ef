import { withoutPartition } from "@pulsewire/protocol";
import { nearestName, type UnsettledMessage } from "@pulsewire/runtime";
import { checkNames } from "../check-names.ts";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import type { ClusterTime } from "../control/cluster-time.ts";
import { messageKey, patiently, type Stillness } from "../control/stillness.ts";
import { PITFALL_CODES, type Pitfall, type PitfallCode, pitfallText } from "../pitfalls/pitfall.ts";
import type { ListAbandoned } from "../pitfalls/rules/rule.ts";

/** Real time after which traffic counts as endless, in ms. */
const TRAFFIC_MS = 1000;
/** Real time that an application gets for its first acknowledgement, because it can send them on a timer, in ms. */
export const FIRST_ACKNOWLEDGEMENT_MS = 2000;

/** Whether pitfalls fail a test. `true` accepts none. */
export type FailOnPitfalls =
  | boolean
  | {
      /** The codes that do not fail the test. */
      readonly accept: readonly PitfallCode[];
    };

/** Returns the pitfalls of a test's cluster once what is in flight has arrived. Does not wait for a running handler. */
export async function pitfallsWhenStill(cluster: RunningCluster, time: ClusterTime): Promise<Pitfall[]> {
  const { pitfallWatch } = cluster;
  if (pitfallWatch === undefined) return cluster.pitfalls();
  const { stillness } = time;
  const isStill = (await stillness.reached(TRAFFIC_MS, patiently(TRAFFIC_MS))).length === 0;
  if (isStill && stillness.busyHandlers === 0 && stillness.unsettled.length > 0) {
    const suspected = await pitfallWatch.list(abandonedOf(stillness, stillness.unsettled));
    const isSuspected = suspected.some(({ code }) => code === "never-acknowledged");
    await time.awaitAcknowledgements(isSuspected ? FIRST_ACKNOWLEDGEMENT_MS : 0);
  }
  // Settling sends the acknowledgements that clients still collect.
  const isIdle = isStill && stillness.busyHandlers === 0 && (await time.settle(time.settleMs, false)).length === 0;
  return pitfallWatch.list(abandonedOf(stillness, isIdle ? stillness.unsettled : []));
}

/** Lists the messages that an application had when it closed a consumer, and those that it holds in open ones. */
export function abandonedOf(stillness: Stillness, held: readonly UnsettledMessage[]): ListAbandoned {
  const messages = [...stillness.abandoned, ...held];
  return ({ topic, subscription }) => {
    const own = messages.filter(
      (one) => one.subscription === subscription && withoutPartition(one.topic) === topic.name,
    );
    return stillness.observes(subscription)
      ? [...new Map(own.map((one) => [messageKey(one), one])).values()]
      : undefined;
  };
}

/**
 * Returns the check to run after a test. It rejects with an error that describes the pitfalls that are not accepted.
 * Throws a `TypeError` for an invalid option.
 */
export function pitfallCheck(
  option: FailOnPitfalls = false,
): (cluster: { pitfalls(): Promise<Pitfall[]> }) => Promise<void> {
  if (option === false) return async () => undefined;
  const accepted = option === true ? [] : acceptedCodes(option);
  return async (cluster) => {
    const found = (await cluster.pitfalls()).filter(({ code }) => !accepted.includes(code));
    if (found.length === 0) return;
    const codes = JSON.stringify([...new Set([...accepted, ...found.map(({ code }) => code)])]);
    const advice = `If this is intended, set failOnPitfalls: { accept: ${codes} }.`;
    throw new Error([...found.map(pitfallText), advice].join("\n"));
  };
}

function acceptedCodes(option: Exclude<FailOnPitfalls, boolean>): readonly PitfallCode[] {
  if (!Array.isArray(option?.accept)) {
    throw new TypeError(`failOnPitfalls must be true, false or { accept: [codes] }, not ${JSON.stringify(option)}`);
  }
  checkNames("failOnPitfalls", option, ["accept"]);
  for (const code of option.accept) {
    if (PITFALL_CODES.includes(code)) continue;
    const nearest = nearestName(String(code), PITFALL_CODES);
    const hint = nearest === undefined ? `the codes are ${PITFALL_CODES.join(", ")}` : `did you mean ${nearest}?`;
    throw new TypeError(`failOnPitfalls.accept has the unknown code ${JSON.stringify(code)}; ${hint}`);
  }
  return option.accept;
}
