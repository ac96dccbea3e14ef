import type { Level } from "@pulsewire/workbench/topics/policies";
import type { ReactNode } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import {
  appliedPolicy,
  ownLevel,
  type PolicyLevels,
  type PolicyName,
  readPolicies,
  type Scope,
} from "../cluster/changes/policies.ts";
import { DialogButton } from "../ui/dialog-button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { namespaceView, ViewLink } from "../views/view-state.tsx";
import { EditPolicyDialog, type PolicyProps, RemovePolicyDialog } from "./policy-dialogs.tsx";
import { POLICY_FORMS } from "./policy-forms.tsx";

/** The policies of a namespace or topic, each with the level that it comes from. */
export function PoliciesCard({ scope }: { scope: Scope }): ReactNode {
  const answer = useAnswer<PolicyLevels>(
    ["policies", scope.namespace, scope.topic?.name],
    (cluster) => readPolicies(cluster, scope),
    { everyMs: 5000 },
  );
  return (
    <Loaded answer={answer} what={scope.topic ? "The list of policies" : `The namespace ${scope.namespace}`}>
      {(levels) => (
        <section className="card" aria-label="Policies">
          <header>
            <h2>Policies</h2>
            <span className="soft">
              {levels.lacksTopicPolicies
                ? "This cluster has no policies for single topics (topicLevelPoliciesEnabled). Edit those of the namespace."
                : "A topic's own value comes first, then the namespace's, then the broker's."}
            </span>
          </header>
          <ul className="rows settings">
            {(Object.keys(POLICY_FORMS) as PolicyName[]).map((policy) => (
              <PolicyRow key={policy} scope={scope} levels={levels} policy={policy} />
            ))}
          </ul>
        </section>
      )}
    </Loaded>
  );
}

const SOURCES: Readonly<Record<Level, string>> = {
  topic: "set on the topic",
  global: "set on the topic for all its clusters",
  namespace: "set on the namespace",
  broker: "the broker's default",
};

function PolicyRow<P extends PolicyName>(props: Omit<PolicyProps<P>, "onClose">): ReactNode {
  const { scope, levels, policy } = props;
  const { title, describe } = POLICY_FORMS[policy];
  const { level, value } = appliedPolicy(levels, policy);
  return (
    <li aria-label={title}>
      <b>{title}</b>
      <span>
        {value === undefined ? "Only super users can read it" : describe(value)}{" "}
        {level === "namespace" && scope.topic ? (
          <ViewLink view={namespaceView(scope.namespace)} className="pill">
            {SOURCES[level]}
          </ViewLink>
        ) : (
          <span className="pill">{SOURCES[level]}</span>
        )}
      </span>
      {!levels.lacksTopicPolicies && (
        <div className="row">
          {level === ownLevel(scope) && (
            <DialogButton
              label={`Remove ${title}`}
              dialog={(close) => <RemovePolicyDialog {...props} onClose={close} />}
            >
              Remove…
            </DialogButton>
          )}
          <DialogButton label={`Edit ${title}`} dialog={(close) => <EditPolicyDialog {...props} onClose={close} />}>
            Edit…
          </DialogButton>
        </div>
      )}
    </li>
  );
}
