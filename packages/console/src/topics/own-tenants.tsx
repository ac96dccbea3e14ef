import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { type Task, useAction } from "../cluster/access/use-action.ts";
import { useAnswer, useRefresh } from "../cluster/access/use-answer.ts";
import { openByName, useTenants } from "../cluster/topics/use-tenants.ts";
import { TextField, useField } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { useViewState } from "../views/view-state.tsx";

/** Lets a role that may not list tenants name its own. Shows nothing to other roles. */
export function OwnTenants(): ReactNode {
  const { data } = useTenants();
  const name = useField("", (text) => (text === "" ? "Enter a name." : undefined));
  const action = useAction();
  if (data?.refusal === undefined) return null;
  const run: Task["run"] = (cluster) => openByName(cluster, name.value.trim());
  return (
    <details className="card" open={data.names.length === 0}>
      <summary>Your role may not list all tenants. Open yours by its name</summary>
      <Form action={action} verb="Open" task={{ run }}>
        <p className="soft">{data.refusal}</p>
        <TextField label="Tenant or namespace" placeholder="acme or acme/shop" {...name} />
      </Form>
    </details>
  );
}

/** Adds the namespace in the URL to the lists of a role that may not list tenants. */
export function useLinkedNamespace(): void {
  const [topic] = useViewState("topic");
  const [namespace] = useViewState("namespace", parseTopic(topic)?.namespace);
  const refresh = useRefresh();
  const enabled = useTenants().data?.refusal !== undefined && namespace !== "";
  useAnswer(
    ["linked", namespace],
    async (cluster) => {
      await openByName(cluster, namespace);
      refresh();
      return namespace;
    },
    { enabled },
  );
}
