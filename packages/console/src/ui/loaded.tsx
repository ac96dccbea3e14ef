import type { ReactNode } from "react";
import { useConnected } from "../cluster/access/cluster-context.tsx";
import { problemOf } from "../cluster/access/problem.ts";
import { useAction } from "../cluster/access/use-action.ts";
import type { Answer } from "../cluster/access/use-answer.ts";
import { useSettled } from "../cluster/access/use-settled.ts";
import { TextField, useField } from "./fields.tsx";
import { Form } from "./form.tsx";
import { Loading, Notice } from "./notice.tsx";

interface LoadedProps<T> {
  answer: Answer<T>;
  /** What is loaded, such as `The topic orders`. */
  what: string;
  /** What to offer if it does not exist. */
  remedy?: ReactNode;
  children: (data: T) => ReactNode;
}

/**
 * Shows an answer of the cluster, or why there is none. If the cluster stops responding, keeps showing the last answer.
 */
export function Loaded<T>({ answer: { data, error }, what, remedy, children }: LoadedProps<T>): ReactNode {
  const problem = error === null ? undefined : problemOf(error);
  if (data !== undefined && (problem === undefined || problem.kind === "gone")) return children(data);
  switch (problem?.kind) {
    case undefined:
      return <Loading />;
    case "signed-out":
      return <SignIn reason={problem.message} />;
    case "no-rights":
      return (
        <Notice title={`${what}: you do not have the permission to see this`} tone="warn">
          <p>{problem.message}</p>
          <p>The topics and namespaces that your role has rights for still work. Open them from the page Topics.</p>
        </Notice>
      );
    case "not-found":
      return (
        <Notice title={`${what} does not exist`}>
          <p>It may have been deleted. This page shows it as soon as it exists.</p>
          {remedy}
        </Notice>
      );
    case "gone":
      return <Notice title="Waiting for the cluster …" />;
    case "failed":
      return (
        <Notice title={`${what} cannot be loaded`} tone="bad">
          <p>{problem.message}</p>
        </Notice>
      );
  }
}

/** Says that a shown answer may be outdated, if the next one takes a moment. */
export function Updating({ answer: { data, isFetching } }: { answer: Answer<unknown> }): ReactNode {
  const isSlow = useSettled(isFetching, 300);
  return isFetching && isSlow && data !== undefined && <span className="soft">Updating …</span>;
}

function SignIn({ reason }: { reason: string }): ReactNode {
  const { signIn, cluster } = useConnected();
  const token = useField("", (text) => (/^[ -~]+$/.test(text) ? undefined : "Enter a token."));
  const action = useAction();
  // Pulsar has the same words for every bad token.
  const why = /^(Failed to authenticate|Authentication required)/.test(reason) ? "It may have expired." : reason;
  return (
    <Notice title="This cluster needs a token">
      {"authorization" in cluster.headers && <p>The cluster has rejected your token. {why}</p>}
      <Form action={action} verb="Sign in" task={{ run: async () => signIn(token.value.trim()) }}>
        <TextField label="Token" type="password" {...token} />
      </Form>
      <p className="soft">The token stays in this tab. Create one with “pulsewire token create”.</p>
    </Notice>
  );
}
