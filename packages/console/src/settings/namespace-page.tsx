import type { ReactNode } from "react";
import { NewTopicButton } from "../topics/new-topic-button.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { Notice } from "../ui/notice.tsx";
import { useTitle } from "../ui/use-title.ts";
import { useViewState, ViewLink } from "../views/view-state.tsx";
import { DeleteGroupDialog } from "./delete-dialogs.tsx";
import { PoliciesCard } from "./policies-card.tsx";

/** The policies of a namespace, and its deletion. */
export function NamespacePage(): ReactNode {
  const [namespace] = useViewState("namespace");
  useTitle(namespace);
  if (!/^[-=:.\w]+\/[-=:.\w]+$/.test(namespace)) {
    return (
      <Notice title="This URL names no namespace">
        <ViewLink view={{ path: "/tenants" }}>Show all namespaces</ViewLink>
      </Notice>
    );
  }
  return (
    <>
      <header className="head">
        <h1>{namespace}</h1>
        <span className="pill">namespace</span>
        <span className="space" />
        <div className="row">
          <ViewLink view={{ path: "/", state: { namespace } }} className="button">
            Topics
          </ViewLink>
          <DialogButton dialog={(close) => <DeleteGroupDialog kind="namespace" name={namespace} onClose={close} />}>
            Delete namespace…
          </DialogButton>
          <NewTopicButton like={{ namespace }}>New topic…</NewTopicButton>
        </div>
      </header>
      <PoliciesCard key={namespace} scope={{ namespace }} />
    </>
  );
}
