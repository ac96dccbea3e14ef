// Takes each confirmation through messages that arrive while it is open.
import { defineQueue } from "@pulsewire/client";
import { applyQueues } from "./apply-queues.ts";
import type { Scene, User } from "./user.ts";

export interface ConfirmationRow {
  /**
   * `growing`: the dialog starts without a loss, and asks again if there is one when the user confirms.
   * `polled`: the loss needs time to pass, so it only appears with a later count.
   * `fixed`: the dialog acts on the one message that it has counted.
   */
  readonly kind: "growing" | "polled" | "fixed";
  prepare?(scene: Scene): Promise<unknown>;
  open(user: User): Promise<unknown>;
  readonly verb: string;
  /** Returns what the dialog shows for a number of messages. */
  count(messages: number): RegExp;
  /** What the console shows afterwards. Default: the report of the success. */
  readonly outcome?: RegExp;
  /** Default `acme/shop/orders`. */
  readonly topic?: string;
}

const TOPIC = "acme/shop/orders";
const SUBSCRIPTIONS = `topic/subscriptions?topic=${TOPIC}`;
const SETTINGS = `topic/settings?topic=${TOPIC}`;
const LETTERS = `${TOPIC}-billing-DLQ`;
const QUEUE = "acme/shop/mails";
const withQueue = ({ cluster }: Scene): Promise<void> => applyQueues(cluster, { mails: defineQueue(QUEUE) });
const backlog = (messages: number): RegExp => new RegExp(`backlog of ${messages} entr`);
const older = (messages: number): RegExp => new RegExp(`${messages} entr\\w+ (that )?\\w+ already older`);

async function editLimit(user: User, title: string, label: string): Promise<void> {
  await user.open(SETTINGS, `Edit ${title}`);
  await user.choose(`${label}: unit`, "seconds");
  await user.type(label, "1");
}

export const CONFIRMATIONS: Readonly<Record<string, ConfirmationRow>> = {
  "deleting a subscription": {
    kind: "growing",
    open: (user) => user.open(SUBSCRIPTIONS, "Delete…"),
    verb: "Delete the subscription",
    count: backlog,
  },
  clearing: {
    kind: "fixed",
    open: (user) => user.open(SUBSCRIPTIONS, "Clear…"),
    verb: "Clear 1 entry",
    count: () => /drops the 1 entry/,
    outcome: /5 entries behind/,
  },
  "deleting a subscription with retries": {
    kind: "growing",
    topic: `${TOPIC}-billing-RETRY`,
    prepare: ({ admin }) => admin.subscriptions.create(`${TOPIC}-billing-RETRY`, "billing"),
    open: (user) => user.open(SUBSCRIPTIONS, "Delete…"),
    verb: "Delete the subscription",
    count: (messages) => new RegExp(`${messages} entries in its retry topic`),
  },
  "deleting a topic": {
    kind: "growing",
    open: (user) => user.open(SETTINGS, "Delete topic…"),
    verb: "Delete the topic",
    count: backlog,
  },
  "deleting a namespace": {
    kind: "growing",
    open: (user) => user.open("namespace?namespace=acme/shop", "Delete namespace…", "Delete everything"),
    verb: "Delete the namespace",
    count: backlog,
  },
  "deleting a tenant": {
    kind: "growing",
    async open(user) {
      await user.open("tenants");
      await user.click("Delete…", "Tenant acme");
      await user.click("Delete everything");
    },
    verb: "Delete the tenant",
    count: backlog,
  },
  seeking: {
    kind: "growing",
    open: (user) => user.open(SUBSCRIPTIONS, "Seek…", "the next new message"),
    verb: "Move the subscription",
    count: (messages) => new RegExp(`drops ${messages} entries`),
  },
  "a quota by size": {
    kind: "growing",
    async open(user) {
      await user.open(SETTINGS, "Edit Backlog quota by size");
      await user.choose("Size: unit", "bytes");
      await user.choose("At the limit", "the oldest");
      await user.type("Size", "1");
    },
    verb: "Save",
    count: () => /1 backlog has already reached it/,
  },
  "a retention": {
    kind: "growing",
    async prepare({ admin }) {
      await admin.namespaces.setPolicy("acme/shop", "retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
      await admin.subscriptions.delete(TOPIC, "billing");
    },
    open: (user) => user.open("namespace?namespace=acme/shop", "Remove Retention"),
    verb: "Remove",
    count: (messages) => new RegExp(`Up to ${messages} entries`),
  },
  "a time to live": {
    kind: "polled",
    open: (user) => editLimit(user, "Time to live", "Time"),
    verb: "Save",
    count: older,
  },
  "a quota by age": {
    kind: "polled",
    async open(user) {
      await editLimit(user, "Backlog quota by age", "Age");
      await user.choose("At the limit", "the oldest");
    },
    verb: "Save",
    count: older,
  },
  "moving the time": {
    kind: "polled",
    async prepare(scene) {
      await scene.admin.namespaces.setPolicy("public/default", "messageTTL", 3600);
      await scene.admin.namespaces.setPolicy("acme/shop", "messageTTL", 3600);
      await send(scene, "orders", 1);
    },
    open: (user) => user.open("", "+1 day"),
    verb: "Move the time",
    count: (messages) => new RegExp(`up to ${messages + 1} entries`),
  },
  skipping: {
    kind: "fixed",
    async open(user) {
      await user.open(SUBSCRIPTIONS, "Skip…");
      await user.type("Number of entries", "10");
    },
    verb: "Skip 1 message",
    count: () => /drops 1 message/,
    outcome: /5 entries behind/,
  },
  "returning letters": {
    kind: "fixed",
    topic: LETTERS,
    prepare: ({ admin }) => admin.subscriptions.create(`${TOPIC}-billing-RETRY`, "billing"),
    open: (user) => user.open(`topic/letters?topic=${LETTERS}`, "Return all 1"),
    verb: "Return 1 letter",
    count: () => /returns 1 dead letter/,
    outcome: /\n5 dead letters.*Returned 1 of 1 letter/s,
  },
  "dismissing letters": {
    kind: "fixed",
    topic: LETTERS,
    async open(user) {
      await user.open(`topic/letters?topic=${LETTERS}`);
      await user.tickFirstRow();
      await user.click("Dismiss selected…");
    },
    verb: "Dismiss 1 letter",
    count: () => /removes 1 dead letter/,
    outcome: /\n5 dead letters.*Dismissed 1 of 1 letter/s,
  },
  "clearing waiting jobs": {
    kind: "fixed",
    topic: QUEUE,
    prepare: withQueue,
    open: (user) => user.open(`queues/${QUEUE}?state=waiting`, "Clear…"),
    verb: "Remove up to 1 job",
    count: () => /removes up to 1 waiting job/,
    outcome: /\n5 waiting jobs.*Removed 1 of/s,
  },
  "clearing delayed jobs": {
    kind: "fixed",
    topic: `${QUEUE}-workers-DELAYED`,
    prepare: withQueue,
    open: (user) => user.open(`queues/${QUEUE}?state=delayed`, "Clear…"),
    verb: "Remove up to 1 job",
    count: () => /removes up to 1 delayed job/,
    outcome: /\n5 delayed jobs.*Removed 1 of/s,
  },
  "removing matching jobs": {
    kind: "fixed",
    topic: QUEUE,
    prepare: withQueue,
    open: (user) => user.open(`queues/${QUEUE}?state=waiting&filter=order`, "Remove matching…"),
    verb: "Remove 1 job",
    count: () => /removes 1 waiting job/,
    outcome: /\n5 matching waiting jobs.*Removed 1 of 1 job/s,
  },
  "retrying failed jobs": {
    kind: "fixed",
    topic: `${QUEUE}-workers-DLQ`,
    prepare: withQueue,
    open: (user) => user.open(`queues/${QUEUE}?state=failed`, "Retry all…"),
    verb: "Retry 1 job",
    count: () => /gives 1 failed job/,
    outcome: /\n5 failed jobs.*Retried 1 of 1 job/s,
  },
};

async function send({ client }: Scene, topic: string, count: number): Promise<void> {
  const properties = { REAL_TOPIC: `persistent://${TOPIC}`, ORIGIN_MESSAGE_ID: "1:1:-1" };
  await using producer = await client.createProducer({ topic, batchingEnabled: false });
  for (let i = 0; i < count; i++) await producer.send("order", { properties });
}

export async function checkConfirmation(row: ConfirmationRow, scene: Scene): Promise<void> {
  const { kind, verb, count, outcome = /Done\./, topic = TOPIC } = row;
  const { user, admin } = scene;
  await admin.tenants.create("acme", { allowedClusters: ["standalone"] });
  await admin.namespaces.create("acme/shop");
  await admin.subscriptions.create(TOPIC, "billing");
  await row.prepare?.(scene);
  if (kind === "fixed") await send(scene, topic, 1);
  await row.open(user);
  await user.sees(/\nCancel/);
  await user.waitsForPreview();

  await user.setHidden(kind === "growing");
  await send(scene, topic, 3);
  if (kind === "growing") {
    await user.click(verb);
    await user.sees(/Nothing was done, because the effect has changed/);
  }
  await user.sees(count(3));
  await user.setHidden(false);
  await send(scene, topic, 2);
  await user.sees(count(5));
  if (kind !== "fixed") await user.sees(/Messages that arrive later go too/);

  await user.pressEnterInFields();
  if (kind !== "fixed") await send(scene, topic, 1);
  await user.click(verb);
  await user.sees(outcome);
}
