import { MessageId } from "@pulsewire/client";
import { createClient, watch$ } from "@pulsewire/client/rxjs";
import { combineLatest, map, type Observable, scan, startWith } from "rxjs";
import { failedOrders, orders, receipts } from "./topics.ts";

export const client = createClient({ serviceUrl: import.meta.env.PULSEWIRE_WEBSOCKET_URL });

// The topics declare the retention that keeps their old messages.
const startMessageId = MessageId.earliest;

/** Emits all messages so far, newest first. */
function all$<T>(messages$: Observable<T>): Observable<T[]> {
  return messages$.pipe(
    scan((all: T[], message) => [message, ...all], []),
    startWith([]),
  );
}

/** Each order with what has become of it. */
export const lines$ = combineLatest([
  all$(watch$(client, { topic: orders, startMessageId })),
  all$(watch$(client, { topic: receipts, startMessageId })),
  all$(watch$(client, { topic: failedOrders, startMessageId })),
]).pipe(
  map(([placed, paid, failed]) =>
    // A dead letter that returns to its topic repeats the id of its order.
    [...new Map(placed.map(({ value }) => [value.id, value])).values()].map((order) => {
      const receipt = paid.find(({ value }) => value.orderId === order.id);
      const letter = failed.find(({ key }) => key === order.id);
      const failure = letter && `failed: ${letter.properties.DEAD_LETTER_MESSAGE}`;
      return { ...order, status: receipt?.value.text ?? failure ?? "waiting" };
    }),
  ),
);
