import type { SubscriptionType } from "@pulsewire/client";
import type { Demo } from "../demo/demo.ts";
import type { NodeGroup } from "../demo/node-group.ts";
import { VIEWS } from "./console-frame.ts";
import { byId, fill } from "./elements.ts";

/** Connects the buttons to the demo. Each one also opens the view of the console that shows its effect. */
export function connectControls(demo: Demo, show: (view: string) => void): void {
  const { crew, till, inspector } = demo;
  const onClick = (id: string, view: string, act: () => unknown): void =>
    byId(id).addEventListener("click", () => {
      show(view);
      act();
    });

  byId("types").addEventListener("change", ({ target }) => {
    show(VIEWS.subscriptions);
    void crew.want({ type: (target as HTMLInputElement).value as SubscriptionType });
  });
  onClick("add-worker", VIEWS.subscriptions, () => crew.want({ size: crew.size + 1 }));
  onClick("remove-worker", VIEWS.subscriptions, () => crew.want({ size: crew.size - 1 }));

  onClick("fail", VIEWS.letters, () =>
    report("fail-result", async () => {
      const { id, customer } = await till.order({ card: "expired" });
      return `${customer} has sent order ${id} with an expired card.`;
    }),
  );
  onClick("repeat", VIEWS.messages, () =>
    report("repeat-result", async () => {
      const { order, isDropped } = await till.repeat();
      return `The broker has ${isDropped ? "dropped" : "stored"} the second copy of order ${order.id}.`;
    }),
  );
  byId("own-order").addEventListener("submit", (event) => {
    event.preventDefault();
    show(VIEWS.messages);
    void report("order-result", async () => {
      const { id, item } = await till.order({ item: byId<HTMLInputElement>("item").value });
      return `The broker has stored order ${id}: ${item}`;
    });
  });

  const connectGroup = (kind: string, group: NodeGroup, view: string): void => {
    onClick(`kill-${kind}`, view, () =>
      report(`${kind}-result`, async () => {
        const id = await group.kill(inspector.busyNodes);
        const isLast = group.dead.size === group.nodes.length;
        return isLast ? `All ${kind}s are dead. The shop waits until you restart them.` : `Killed ${id}.`;
      }),
    );
    onClick(`restart-${kind}s`, view, () =>
      report(`${kind}-result`, async () => {
        const ids = await group.restart();
        return ids.length === 0 ? `All ${kind}s are running.` : `Restarted ${ids.join(", ")}.`;
      }),
    );
  };
  connectGroup("broker", demo.brokers, VIEWS.brokers);
  connectGroup("bookie", demo.bookies, VIEWS.storage);

  byId<HTMLFieldSetElement>("controls").disabled = false;
}

/** Shows the outcome of an action below its button. */
async function report(id: string, act: () => Promise<string>): Promise<void> {
  fill(id, "Waiting for the cluster …");
  fill(id, await act().catch((error: Error) => error.message));
}
