import { whyForbiddenSubscription } from "../../broker/resources/subscription-name.ts";
import { TimeSlices } from "../../broker/turns/time-slices.ts";
import { EARLIEST_POSITION, type ManagedCursor } from "../../managed-ledger/index.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminTopic } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { existingSubscription, singleTopic } from "../targets/existing-topic.ts";
import { messageIdJson } from "./message-id.ts";
import { messageResponse } from "./message-response.ts";

/** Returns the n-th unacknowledged entry of a subscription. */
export async function peekMessage(call: AdminCall): Promise<Response> {
  const topic = await singleTopic(call, "Peek messages on a partitioned topic is not allowed");
  const nth = call.integerParam("position");
  const cursor = await cursorToPeekAt(call, topic);
  if (nth < 1 || nth > cursor.backlogEntries) throw new AdminError(404, "Message not found");
  const slices = new TimeSlices(call.context.clock);
  let position = cursor.markDeleted;
  for (let seen = 0; seen < nth; seen++) {
    position = cursor.nextUnacknowledged(topic.ledger.nextPosition(position));
    if (slices.over) await slices.pause();
  }
  const entry = await topic.ledger.readEntry(position);
  if (entry === undefined) throw new AdminError(404, "Message not found");
  return messageResponse(call, topic, entry);
}

/** Returns the cursor of the subscription in the path. Like Pulsar, creates a missing subscription. */
async function cursorToPeekAt(call: AdminCall, topic: AdminTopic): Promise<ManagedCursor> {
  const name = call.subscription;
  const cursor = topic.subscriptions.get(name)?.cursor;
  if (cursor !== undefined) return cursor;
  if (!topic.policies.autoSubscriptionCreation) {
    throw new AdminError(412, `Subscription ${name} does not exist and cannot be auto-created`);
  }
  const forbidden = whyForbiddenSubscription(name, call.context.settings);
  if (forbidden !== undefined) throw new AdminError(400, forbidden);
  try {
    await topic.createSubscription(name, "earliest");
  } catch (error) {
    // Another request may have created it in the meantime.
    if (!topic.subscriptions.has(name)) throw error;
  }
  return existingSubscription(topic, name).cursor;
}

export async function getMessage(call: AdminCall): Promise<Response> {
  const topic = await singleTopic(call, "GetMessageById is not allowed on partitioned-topic");
  const position = { ledgerId: call.integerParam("ledgerId"), entryId: call.integerParam("entryId") };
  const entry = await topic.ledger.readEntry(position);
  if (entry === undefined || entry.isLost) throw new AdminError(404, "Message id not found");
  return messageResponse(call, topic, entry);
}

/** Returns the n-th entry of a topic, counted from its beginning or its end. */
export async function examineMessage(call: AdminCall): Promise<Response> {
  const topic = await singleTopic(
    call,
    "Examine messages on a partitioned topic is not allowed, please try examine message on specific topic partition",
  );
  const { ledger } = topic;
  if (ledger.entryCount === 0) {
    throw new AdminError(412, "Could not examine messages due to the total message is zero");
  }
  const nth = Number(call.query("messagePosition") ?? "1");
  if (!Number.isInteger(nth)) throw new AdminError(404, "messagePosition must be an integer");
  const fromEnd = (call.query("initialPosition") ?? "latest") !== "earliest";
  const place = fromEnd ? ledger.entryCount - Math.max(nth, 1) + 1 : Math.max(nth, 1);
  const first = ledger.previousPosition(ledger.firstPosition);
  const entry = place < 1 ? undefined : await ledger.readEntry(ledger.positionAfter(first, place));
  if (entry === undefined || entry.isLost) throw new AdminError(404, "Message not found");
  return messageResponse(call, topic, entry);
}

export async function getLastMessageId(call: AdminCall): Promise<unknown> {
  const topic = await singleTopic(call, "Get last message ID on a partitioned topic is not allowed");
  return messageIdJson(topic.ledger.lastConfirmed, topic.name.partitionIndex);
}

/** Returns the id of the first message that was published at or after a time. */
export async function getMessageIdByTime(call: AdminCall): Promise<unknown> {
  const topic = await singleTopic(
    call,
    "Get message ID by timestamp on a partitioned topic is not allowed, please try do it on specific topic partition",
  );
  const time = call.integerParam("timestamp");
  const position = await topic.ledger.positionAtTime(time);
  return messageIdJson(position, topic.name.partitionIndex);
}

/** Returns the id of the entry that contains the message with an index, or the earliest id if it has been deleted. */
export async function getMessageIdByIndex(call: AdminCall): Promise<unknown> {
  if (call.context.settings.brokerEntryMetadataInterceptors.length === 0) {
    throw new AdminError(412, "GetMessageIDByIndex is not allowed when broker entry metadata is disabled");
  }
  const text = call.query("index") || "0";
  if (!/^\d+$/.test(text)) throw new AdminError(404, `Invalid message index: ${text}`);
  if (!call.topic.persistent)
    throw new AdminError(405, "Get message id by index on a non-persistent topic is not allowed");
  const { ledger, name } = await singleTopic(call, "GetMessageIDByIndex is not allowed on partitioned-topic");
  if (ledger.entryCount === 0) throw new AdminError(404, `No messages found in topic ${name}`);
  const index = Number(text);
  const before = await ledger.findNewestMatching(({ lastIndex }) => lastIndex !== undefined && lastIndex < index);
  const entry = await ledger.readEntry(before === undefined ? ledger.firstPosition : ledger.nextPosition(before));
  if (entry === undefined) throw new AdminError(404, `Message not found for index ${text}`);
  const { lastIndex, messageCount } = entry;
  if (lastIndex === undefined) throw new AdminError(412, "Broker entry metadata is not present in the message");
  return messageIdJson(index > lastIndex - messageCount ? entry : EARLIEST_POSITION, name.partitionIndex);
}
