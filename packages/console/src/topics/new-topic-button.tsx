import type { ReactNode } from "react";
import { DialogButton } from "../ui/dialog-button.tsx";
import { onDemand } from "../views/page.ts";
import type { NewTopicProps } from "./new-topic-dialog.tsx";

const NewTopicDialog = onDemand(async () => (await import("./new-topic-dialog.tsx")).NewTopicDialog);

/** Opens the form for a new topic, which the first view does not load. */
export function NewTopicButton({
  children,
  ...props
}: Omit<NewTopicProps, "onClose"> & { children: string }): ReactNode {
  return (
    <DialogButton isMain dialog={(close) => <NewTopicDialog {...props} onClose={close} />}>
      {children}
    </DialogButton>
  );
}
