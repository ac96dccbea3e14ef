import { onDemand, type Page } from "../views/page.ts";

export const queuesPage: Page = {
  path: "/queues",
  title: "Queues",
  Content: onDemand(async () => (await import("./queues-page.tsx")).QueuesPage),
};

export const queuePage: Page = {
  path: "/queues/$tenant/$namespace/$name",
  Content: onDemand(async () => (await import("./queue-page.tsx")).QueuePage),
};
