// A broker keeps counting a delayed entry that was cleared, skipped or removed, until it is due or the topic is unloaded.
import type { SubscriptionStats } from "@pulsewire/client/admin";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { usePreview } from "../cluster/access/use-preview.ts";
import { Confirm } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { entryCount } from "../ui/format.ts";

/** Returns the part of a subscription's summary that counts its delayed entries. */
export function delayedText({ msgDelayed, msgBacklog, totalMsgExpired }: SubscriptionStats): string {
  const count = Math.min(msgDelayed, msgBacklog);
  // Brokers count cleared and skipped entries as expired, and an unload resets both numbers.
  const isBound = msgDelayed > msgBacklog || Number(totalMsgExpired) > 0;
  return count === 0 ? "" : ` · ${isBound ? "up to " : ""}${entryCount(count)} delayed`;
}

/** Offers an unload if the broker counts more delayed entries than the backlog has. */
export function DroppedDelays({ topic, stats }: { topic: TopicRef; stats: SubscriptionStats }): ReactNode {
  if (stats.msgDelayed <= stats.msgBacklog) return null;
  return (
    <div className="map row">
      <p className="soft">
        The broker still waits for delayed entries that were dropped. Until they are due, its statistics are wrong, and
        a large number of them can hold back new messages.
      </p>
      <DialogButton dialog={(close) => <UnloadDialog topic={topic} onClose={close} />}>Unload the topic…</DialogButton>
    </div>
  );
}

function UnloadDialog({ topic, onClose }: { topic: TopicRef; onClose: () => void }): ReactNode {
  const preview = usePreview({
    text: "The broker loads the topic again, and forgets the dropped entries. No message is lost. All clients of the topic reconnect, and consumers receive their unacknowledged messages again.",
    change: { command: ["admin", "topics", "unload", topic.name], run: ({ admin }) => admin.topics.unload(topic.name) },
  });
  return <Confirm title={`Unload ${topic.localName}`} preview={preview} verb="Unload" onClose={onClose} />;
}
