import { PAUSE_KEY, QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import type { JobObserver, WorkerControl } from "../consuming/consumer-engine.ts";
import type { Stalls } from "../observability/stalls.ts";
import type { QueueRecords } from "./queue-records.ts";

/** Holds a worker while its queue is paused. That pause and the one of `worker.pause` do not end each other. */
export function followPause(worker: WorkerControl, records: QueueRecords, stalls: Stalls): JobObserver {
  const reason = "the queue is paused for all workers";
  const stall = { kind: "paused", topic: worker.topic, subscription: QUEUE_SUBSCRIPTION, reason } as const;
  let isClosing = false;
  const update = (): void => {
    if (isClosing) return;
    if (records.isPaused) stalls.report(stall, stall);
    else stalls.resolve(stall);
    worker.hold(records.isPaused !== false);
  };
  records.onAccess = update;
  records.listen((key) => key === PAUSE_KEY && update());
  update();
  return {
    onClosing(): void {
      isClosing = true;
      stalls.forget(stall);
    },
  };
}
