import type { BacklogQuota } from "@pulsewire/client/admin";
import { counted, formatBytes, formatCount } from "@pulsewire/runtime/units";
import type { ReactNode } from "react";
import type { PolicyName, PolicyValues } from "../cluster/changes/policies.ts";
import type { PolicyEffect } from "../cluster/changes/policy-effects.ts";
import { SelectField } from "../ui/fields.tsx";
import { entryCount } from "../ui/format.ts";
import { AmountField, BYTES, MEBIBYTES, MINUTES, SECONDS, type Units, unitOf } from "./amount-field.tsx";

/** How the console shows and edits a policy. */
export interface PolicyForm<T> {
  readonly title: string;
  /** What the form starts with if the applied value is unknown. */
  readonly blank: T;
  /** Returns an inherited value without the parts that the form lacks. Default: the value itself. */
  own?(value: T): T;
  describe(value: T): string;
  /** Says what a value means from now on. */
  meaning(value: T): string;
  /** Whether a value can affect the messages that are already stored. */
  limits(value: T): boolean;
  /** Whether the messages beyond the limit are lost. Default true. */
  drops?(value: T): boolean;
  /** Says what happens to those. */
  consequence(value: T, effect: PolicyEffect & { readonly entries: number }): string;
  fields(value: T, change: (value: T) => void): ReactNode;
}

function amount(value: number, units: Units): string {
  const [name, size] = unitOf(value, units);
  return `${formatCount(value / size)} ${value === size ? name.replace(/s$/, "") : name}`;
}

const COUNTING = "An entry is a message, a batch or a chunk, and counts once for each subscription.";

const retention: PolicyForm<PolicyValues["retention"]> = {
  title: "Retention",
  blank: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 },
  describe({ retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes }) {
    if (minutes === 0 || megabytes === 0) return "None";
    if (minutes < 0 && megabytes < 0) return "Unlimited";
    const limits = [minutes > 0 && amount(minutes, MINUTES), megabytes > 0 && `up to ${amount(megabytes, MEBIBYTES)}`];
    return limits.filter(Boolean).join(", ");
  },
  meaning({ retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes }) {
    if (minutes === 0 || megabytes === 0) return "Messages are deleted once all subscriptions have acknowledged them.";
    const time = minutes < 0 ? "without a time limit" : `for ${amount(minutes, MINUTES)}`;
    const size = megabytes < 0 ? "" : `, up to ${amount(megabytes, MEBIBYTES)} in each topic or partition`;
    return `Acknowledged messages are kept ${time}${size}.`;
  },
  limits: ({ retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes }) => minutes >= 0 || megabytes >= 0,
  consequence: (_, { entries }) =>
    entries === 0
      ? "No stored message is beyond that now."
      : `Up to ${entryCount(entries)} that no subscription needs can be deleted for good. The cluster deletes whole ledgers, so the console cannot know the exact number.`,
  fields: (value, change) => (
    <>
      <AmountField
        label="Time"
        units={MINUTES}
        initial={value.retentionTimeInMinutes}
        onChange={(retentionTimeInMinutes) => change({ ...value, retentionTimeInMinutes })}
      />
      <AmountField
        label="Size"
        units={MEBIBYTES}
        initial={value.retentionSizeInMB}
        onChange={(retentionSizeInMB) => change({ ...value, retentionSizeInMB })}
      />
    </>
  ),
};

const ttl: PolicyForm<number> = {
  title: "Time to live",
  blank: 0,
  describe: (seconds) => (seconds > 0 ? amount(seconds, SECONDS) : "Unlimited"),
  meaning: (seconds) =>
    seconds > 0
      ? `Subscriptions drop unacknowledged messages after ${amount(seconds, SECONDS)}, delayed ones too.`
      : "Unacknowledged messages never expire.",
  limits: (seconds) => seconds > 0,
  consequence: (_, { entries, isUpperLimit }) =>
    entries === 0
      ? "No backlog is that old now."
      : `The broker's next check expires ${isUpperLimit ? "up to " : ""}${entryCount(entries)} that ${entries === 1 ? "is" : "are"} already older. ${COUNTING}`,
  fields: (seconds, change) => (
    <AmountField label="Time" units={SECONDS} initial={seconds || -1} onChange={(own) => change(Math.max(0, own))} />
  ),
};

const deduplication: PolicyForm<boolean> = {
  title: "Deduplication",
  blank: false,
  describe: (isOn) => (isOn ? "On" : "Off"),
  meaning: (isOn) =>
    isOn
      ? "The broker drops a message unless its sequence id is higher than the last one of its producer's name. Stored messages stay."
      : "The broker stores every message, also one that a producer sends again. It forgets the producers' sequence ids.",
  limits: () => false,
  consequence: () => "",
  fields: (isOn, change) => (
    <SelectField
      label="Deduplication"
      value={isOn ? "on" : "off"}
      onChange={(value) => change(value === "on")}
      choices={["on", "off"]}
    />
  ),
};

const AT_LIMIT: Readonly<Record<BacklogQuota["policy"], string>> = {
  producer_request_hold: "producers wait",
  producer_exception: "producers fail",
  consumer_backlog_eviction: "the oldest messages are dropped",
};

const NO_QUOTA: BacklogQuota = { limitSize: -1, limitTime: -1, policy: "producer_request_hold" };
const evicts = ({ policy }: BacklogQuota): boolean => policy === "consumer_backlog_eviction";

/** Returns the parts that both quotas have in common. */
function quotaForm(
  field: "limitSize" | "limitTime",
  label: string,
  units: Units,
  least: number,
): Omit<PolicyForm<BacklogQuota>, "consequence"> {
  const limits = (quota: BacklogQuota): boolean => quota[field] >= least;
  const noun = label.toLowerCase();
  return {
    title: `Backlog quota by ${noun}`,
    blank: NO_QUOTA,
    own: (quota) => ({ ...NO_QUOTA, [field]: quota[field], policy: quota.policy }),
    limits,
    drops: evicts,
    describe: (quota) =>
      limits(quota) ? `${amount(quota[field], units)}, then ${AT_LIMIT[quota.policy]}` : "Unlimited",
    meaning: (quota) =>
      limits(quota)
        ? `When the backlog of a topic or partition reaches the ${noun} of ${amount(quota[field], units)}, ${AT_LIMIT[quota.policy]}.`
        : `The ${noun} of a backlog is not limited.`,
    fields(quota, change) {
      return (
        <>
          <AmountField
            label={label}
            units={units}
            initial={quota[field]}
            onChange={(limit) => change({ ...quota, [field]: limit })}
          />
          <SelectField
            label="At the limit"
            value={quota.policy}
            onChange={(policy) => change({ ...quota, policy: policy as BacklogQuota["policy"] })}
            choices={Object.entries(AT_LIMIT)}
          />
        </>
      );
    },
  };
}

const sizeQuota: PolicyForm<BacklogQuota> = {
  ...quotaForm("limitSize", "Size", BYTES, 0),
  consequence(quota, { full, excessBytes }) {
    if (full === 0) return "No backlog is that large now.";
    const which = counted(full, "backlog has", "backlogs have");
    return evicts(quota)
      ? `${which} already reached it. The broker's next check drops about ${formatBytes(excessBytes)} for good, and a tenth of the limit more. It estimates sizes, so the console cannot know which messages.`
      : `${which} already reached it, so ${AT_LIMIT[quota.policy]} there until consumers catch up.`;
  },
};

const ageQuota: PolicyForm<BacklogQuota> = {
  ...quotaForm("limitTime", "Age", SECONDS, 1),
  consequence(quota, { entries, isUpperLimit }) {
    if (entries === 0) return "No backlog is that old now.";
    const outcome = evicts(quota)
      ? "The broker drops them for good, by default with their whole ledgers, so the console cannot know when."
      : `Once the broker notices that, ${AT_LIMIT[quota.policy]} until consumers catch up.`;
    return `${isUpperLimit ? "Up to " : ""}${entryCount(entries)} ${entries === 1 ? "is" : "are"} already older. ${outcome} ${COUNTING}`;
  },
};

export const POLICY_FORMS: { readonly [P in PolicyName]: PolicyForm<PolicyValues[P]> } = {
  retention,
  ttl,
  deduplication,
  sizeQuota,
  ageQuota,
};
