import type { TableView } from "@pulsewire/client";
import type { Application, Role } from "../application.ts";
import type { Span } from "../client-history.ts";
import { MAIN } from "../client-plan.ts";
import { labelIn, schemaOf } from "../feed-values.ts";

/** Returns a table view of the main topic. It records its content after each refresh, and at the end without one. */
export function tableRole(application: Application, receiverQueueSize: number): Role {
  const { world } = application;
  const options = {
    topic: MAIN,
    receiverQueueSize,
    autoUpdatePartitionsIntervalMs: world.plan.discoveryMs,
    ...schemaOf(world.plan),
  };
  let current: TableView<unknown> | undefined;
  const values = (): Map<string, string> => new Map([...(current ?? [])].map(([key, value]) => [key, labelIn(value)]));
  const look = (call: Span): void => application.observe({ kind: "table", values: values(), call });
  return {
    async run() {
      const sinceMs = world.nowMs;
      await using view = await application.call("open", "a table view", async (call) => {
        current = await application.client.createTableView<unknown>(options);
        look(call);
        return current;
      });
      const labels = new Map<string, string>();
      view.forEachAndListen((key, value) => {
        const label = labels.get(key);
        application.note(value === undefined ? `loses ${key}` : `has ${key} = ${labelIn(value)}`);
        if (value !== undefined) return void labels.set(key, labelIn(value));
        if (label !== undefined) application.observe({ kind: "removal", key, label, sinceMs });
        labels.delete(key);
      });
      while (world.phase === "faults") {
        await application.pause(2_000);
        await application.call("refresh", "", (call) => view.refresh().then(() => look(call)));
      }
      await application.failure();
    },
    onLog(_level, text) {
      if (text.includes("reads the topic again"))
        application.observe({ kind: "gap", partition: MAIN, reason: "logged" });
    },
    onSettling() {
      application.record.table = values();
    },
  };
}
