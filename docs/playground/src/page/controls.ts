import type { SubscriptionType } from "@pulsewire/client";
import type { Demo } from "../demo/demo.ts";
import {
  bookieStory,
  brokerStory,
  failureStory,
  killedWorkerStory,
  type Story,
  startedWorkerStory,
  typeStory,
} from "../demo/stories.ts";
import type { Caption, Guide } from "./caption.ts";
import { VIEWS } from "./console-frame.ts";
import { byId, placeOf } from "./elements.ts";

/** Connects the diagram's buttons to the demo. Each one also opens the view of the console that shows its effect. */
export function connectControls(demo: Demo, caption: Caption, show: (view: string) => void): void {
  const { crew, till, inspector, brokers, bookies } = demo;
  let latest: Event | undefined;
  const action =
    (view: string, guide: Guide, act: (event: Event) => Story | Promise<Story>) =>
    (event: Event): void => {
      latest = event;
      show(view);
      void caption.tell(guide, () => act(event));
    };

  for (const node of brokers.nodes) {
    placeOf(node.id).onclick = action(VIEWS.brokers, "Failing brokers", async () => {
      const before = inspector.placement?.owner;
      await brokers.toggle(node);
      // After a quick restart, the last stats would still name this broker as the owner.
      if (before === node.id) inspector.forgetPlacement();
      return brokerStory(demo, node.id, before);
    });
  }
  for (const node of bookies.nodes) {
    placeOf(node.id).onclick = action(VIEWS.storage, "Failing bookies", async () => {
      const before = inspector.placement?.ensemble;
      await bookies.toggle(node);
      return bookieStory(demo, node.id, before);
    });
  }
  for (const worker of crew.workers) {
    placeOf(worker.name).onclick = action(VIEWS.subscriptions, "Several workers", () => {
      const customers = crew.customersOf(worker);
      crew.toggle(worker);
      return worker.wish === "dead" ? killedWorkerStory(demo, worker, customers) : startedWorkerStory(demo, worker);
    });
  }
  byId("types").onchange = action(VIEWS.subscriptions, "Subscription types", ({ target }) => {
    crew.changeType((target as HTMLInputElement).value as SubscriptionType);
    return typeStory(demo);
  });
  byId("fail").onclick = action(VIEWS.letters, "Dead letters", async () => {
    const { id } = await till.order({ card: "expired" });
    return failureStory(demo, id);
  });
  byId("repeat").onclick = action(VIEWS.messages, "Deduplication", async () => {
    const { order, isDropped } = await till.repeat();
    return () => `The broker has ${isDropped ? "dropped" : "stored"} the second copy of order ${order.id}.`;
  });
  byId("own-order").onsubmit = action(VIEWS.messages, "The web console", async (event) => {
    event.preventDefault();
    const { id, item, position } = await till.order({ item: byId<HTMLInputElement>("item").value });
    const message = String(position ?? "");
    // After an outage, the visitor can have moved on to another action.
    if (event === latest) show(`${VIEWS.messages}&${new URLSearchParams({ filter: `value.id = ${id}`, message })}`);
    return () => `The broker has stored order ${id}: ${item}`;
  });
  // The console lies below the diagram, which shows what becomes of the order.
  inspector.onReturn = (orderId) => {
    void caption.tell("Dead letters", () => failureStory(demo, orderId));
    const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    byId("stage").scrollIntoView({ block: "nearest", behavior: isCalm ? "instant" : "smooth" });
  };

  byId<HTMLFieldSetElement>("diagram").disabled = false;
}
