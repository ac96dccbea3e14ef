import { counted } from "@pulsewire/runtime/units";
import { STILL_PROCESSED } from "@pulsewire/workbench/topics/loss";
import { type ReactNode, useState } from "react";
import { useClusterNow } from "../cluster/access/control.ts";
import { type Change, type Effect, type Question, usePreview } from "../cluster/access/use-preview.ts";
import {
  appliedPolicy,
  changePolicy,
  ownLevel,
  type PolicyLevels,
  type PolicyName,
  type PolicyValues,
  type Scope,
} from "../cluster/changes/policies.ts";
import { type PolicyEffect, policyEffect } from "../cluster/changes/policy-effects.ts";
import { mistakeInPolicy } from "../cluster/changes/policy-rules.ts";
import { Confirm } from "../ui/confirm.tsx";
import { POLICY_FORMS } from "./policy-forms.tsx";

export interface PolicyProps<P extends PolicyName> {
  scope: Scope;
  levels: PolicyLevels;
  policy: P;
  onClose: () => void;
}

const nameOf = ({ namespace, topic }: Scope): string => topic?.localName ?? namespace;

/** Gives a namespace or topic a value of its own. */
export function EditPolicyDialog<P extends PolicyName>({ scope, levels, policy, onClose }: PolicyProps<P>): ReactNode {
  const { title, blank, fields, own } = POLICY_FORMS[policy];
  const [value, setValue] = useState(() => {
    const applied = appliedPolicy(levels, policy).value ?? blank;
    return own?.(applied) ?? applied;
  });
  const mistake = mistakeInPolicy(scope, levels, policy, value);
  const question = useQuestion(scope, policy, changePolicy(scope, policy, value));
  const preview = usePreview(mistake === undefined ? question(value) : { text: mistake });
  const name = nameOf(scope);
  return (
    <Confirm title={`${title} for ${name}`} name={name} preview={preview} verb="Save" onClose={onClose}>
      {fields(value, setValue)}
    </Confirm>
  );
}

/** Removes the own value, so that the inherited one applies. */
export function RemovePolicyDialog<P extends PolicyName>(props: PolicyProps<P>): ReactNode {
  const { scope, levels, policy, onClose } = props;
  const { level, value } = appliedPolicy(levels, policy, ownLevel(scope));
  const change = changePolicy(scope, policy, undefined);
  const question = useQuestion(scope, policy, change);
  const text = "Only super users can read it, so the console cannot know what it drops. The effect is unknown.";
  const preview = usePreview(value === undefined ? { text, change, loss: "unknown" } : question(value));
  const title = `Remove the ${POLICY_FORMS[policy].title.toLowerCase()} for ${nameOf(scope)}`;
  return (
    <Confirm title={title} name={nameOf(scope)} preview={preview} verb="Remove" onClose={onClose}>
      <p>{level === "global" ? "The topic's value for all its clusters" : `The ${level}'s value`} applies again.</p>
    </Confirm>
  );
}

/** Returns the function that asks what a value means, and what it does to stored messages. */
function useQuestion<P extends PolicyName>(
  scope: Scope,
  policy: P,
  change: Change,
): (value: PolicyValues[P]) => Question<PolicyEffect> | Effect {
  const { meaning, limits, drops, consequence } = POLICY_FORMS[policy];
  const nowMs = useClusterNow();
  const describe = (value: PolicyValues[P], effect: PolicyEffect): Effect => {
    const { entries, full, overriding, isUpperLimit, isHeld } = effect;
    const isLoss = (entries ?? 0) + full > 0 && (drops?.(value) ?? true);
    const parts = [
      meaning(value),
      entries === undefined
        ? "What that drops now is unknown, because scalable topics do not count their entries."
        : consequence(value, { ...effect, entries }),
      isUpperLimit && entries && "That is an upper limit: the whole backlog of each scalable topic counts.",
      isLoss && isHeld && STILL_PROCESSED,
      overriding > 0 && `It does not apply to ${counted(overriding, "topic")} with an own value.`,
    ];
    const text = parts.filter(Boolean).join(" ");
    if (entries === undefined) return { text, change, loss: "unknown" };
    return { text, change, loss: isLoss ? "growing" : undefined };
  };
  const others = scope.topic ? "" : " Topics with a value of their own keep it.";
  return (value) => {
    if (!limits(value)) return { text: meaning(value) + others, change };
    return {
      inputs: value,
      unchecked: change,
      read: (cluster) => policyEffect(cluster, scope, policy, { [policy]: value }, nowMs),
      describe: (effect) => describe(value, effect),
    };
  };
}
