// Takes each form through an invalid text, an emptied field, and typing in the middle.
import assert from "node:assert/strict";
import { eventually } from "../../hosts/programs.ts";
import { applyQueues } from "./apply-queues.ts";
import { mails } from "./queue-definitions.ts";
import type { Scene } from "./user.ts";

export interface FormRow {
  /** Opens the form. */
  open(scene: Scene): Promise<unknown>;
  readonly needsToken?: boolean;
  readonly label: string;
  /** A text with its mistake. Undefined if the field accepts any text. */
  readonly invalid?: readonly [text: string, mistake: RegExp];
  /** The mistake of the emptied field. Undefined if it may be empty. */
  readonly emptied?: RegExp;
  /** A valid text. The user types its first and last character, and then the others between them. */
  readonly text: string;
  /** The button to click. Default: the user presses Enter. */
  readonly button?: string;
  /** What the page shows afterwards, or a function that resolves with what the cluster has, and its expected result. */
  readonly outcome: RegExp | readonly [read: (scene: Scene) => Promise<unknown>, expected: unknown];
}

/** A field that needs its own steps, because it is no plain text, or because only the preview can check it. */
interface OwnRow extends Pick<FormRow, "needsToken"> {
  check(scene: Scene): Promise<void>;
}

const FIELDS = [
  { name: "quantity", type: "int" },
  { name: "amount", type: "double" },
  { name: "items", type: { type: "array", items: "string" } },
];
const ORDER = { type: "JSON", schema: JSON.stringify({ type: "record", name: "Order", fields: FIELDS }) };
const WHOLE = /whole number/;

const page =
  (path: string, ...clicks: string[]) =>
  ({ user }: Scene) =>
    user.open(path, ...clicks);

const withMessages = (open: FormRow["open"]) => async (scene: Scene) => {
  await using producer = await scene.client.createProducer({ topic: "orders", batchingEnabled: false });
  for (let n = 0; n < 12; n++) await producer.send(JSON.stringify({ n }));
  await open(scene);
};

const withQueue = (open: FormRow["open"]) => async (scene: Scene) => {
  await applyQueues(scene.cluster, { mails });
  for (const to of ["ada", "bob"]) await scene.client.send(mails, { to });
  await open(scene);
};

async function openOrder({ admin, user }: Scene): Promise<void> {
  await admin.schemas.post("orders", ORDER);
  await user.open("topic/produce?topic=orders");
}

/** Resolves with the only message of the topic, so an earlier, invalid text must not have been sent. */
async function sent({ admin, client }: Scene) {
  assert.equal((await admin.topics.stats("orders")).msgInCounter, 1);
  // A consumer without a type would wait for a delayed message.
  await using consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Exclusive" });
  return await consumer.receive();
}

async function delaySeconds(scene: Scene): Promise<number> {
  const { messageId, publishTime } = await sent(scene);
  const path = `/admin/v2/persistent/public/default/orders/ledger/${messageId.ledgerId}/entry/${messageId.entryId}`;
  const { headers } = await fetch(`${scene.user.adminUrl}${path}`);
  return Math.round((Date.parse(headers.get("x-pulsar-deliver-at-time") ?? "") - publishTime) / 60_000) * 60;
}

const sentField = (name: string) => async (scene: Scene) => JSON.parse((await sent(scene)).text())[name];
const policy = (name: string) => (scene: Scene) =>
  scene.admin.request("GET", `/admin/v2/namespaces/public/default/${name}`);
const quota = (type: string, field: string) => async (scene: Scene) =>
  (await policy("backlogQuotaMap")(scene))[type][field];

const editPolicy = (title: string, units: Record<string, string>) => async (scene: Scene) => {
  await scene.user.open("namespace?namespace=public/default", `Edit ${title}`);
  for (const [label, unit] of Object.entries(units)) await scene.user.choose(`${label}: unit`, unit);
};

async function checkJsonValue(scene: Scene): Promise<void> {
  const { user } = scene;
  await openOrder(scene);
  await user.click("JSON");
  for (const typed of ["", '{"quantity":1,}']) {
    await user.typeJson(typed);
    await user.click("Send message");
    await user.sees(/not valid JSON.*Nothing was sent/s);
  }
  // The editor handles this key itself. The failure must go all the same.
  await user.typeJson("");
  await user.seesNo(/Nothing was sent/);
  await user.typeJson("{}");
  await user.insertJson('"quantity":-125,"amount":1,"items":[]');
  assert.equal(await user.textInEditor(), '{"quantity":-125,"amount":1,"items":[]}');
  await user.click("Send message");
  await eventually(async () => assert.equal(await sentField("quantity")(scene), -125));
}

async function checkTrial({ admin, user }: Scene): Promise<void> {
  await user.open("topic/schema?topic=orders");
  for (const typed of ['{"type":}', ""]) {
    await user.typeJson(typed);
    await user.click("Register…");
    await user.sees(/not valid JSON.*when all fields are valid/s);
    await user.click("Cancel");
  }
  await user.typeJson("{}");
  await user.insertJson('"type":"record","name":"A","fields":[]');
  await user.click("Register…");
  await user.click("Register the schema");
  await user.sees(/Registered as version 0/);
  assert.deepEqual(JSON.parse((await admin.schemas.get("orders")).data), { type: "record", name: "A", fields: [] });
}

async function checkUpload({ admin, user }: Scene): Promise<void> {
  await user.open("topic/schema?topic=orders", "Upload a file…");
  const records = ["Order", "Refund"].map((name) => ({ type: "record", name, fields: FIELDS }));
  await user.chooseFile("shop.avsc", JSON.stringify(records));
  await user.type("Record", "Absent\n");
  await user.sees(/shop\.avsc.*Absent.*Order/);
  await user.type("Record", "\n");
  await user.seesNo(/Absent|Computing/);
  await user.type("Record", "Rd");
  await user.insert("efun");
  await user.sees(/schema Refund becomes/);
  await user.press("\n");
  await user.sees(/Registered as version 0/);
  assert.equal(JSON.parse((await admin.schemas.get("orders")).data).name, "Refund");
}

async function checkSeekTime(scene: Scene): Promise<void> {
  const { admin, user } = scene;
  await withMessages(page("topic/subscriptions?topic=orders", "Seek…"))(scene);
  await user.sees(/\nCancel/);
  for (const typed of ["→→1960", "\b"]) {
    await user.typeTime("Time", typed);
    await user.press("\n");
    await user.seesMistake("Time", /since 1970/);
  }
  // The year lies between the day and the hour, and is invalid until its last digit.
  await user.typeTime("Time", "1→→2999");
  assert.match(String(await user.textIn("Time")), /^2999-01-/);
  await user.sees(/drops 12 entries/);
  await user.click("Move the subscription");
  await eventually(async () => assert.equal((await admin.topics.stats("orders")).subscriptions.billing?.msgBacklog, 0));
}

export const FORMS: Readonly<Record<string, FormRow | OwnRow>> = {
  "a whole number of a message": {
    open: openOrder,
    label: "quantity",
    invalid: ["5-", /quantity must be/],
    emptied: /quantity must be/,
    text: "-125",
    outcome: [sentField("quantity"), -125],
  },
  "a new topic": {
    open: page("", "New topic…"),
    label: "Name",
    invalid: ["a/b", /slash/],
    emptied: /Enter a name/,
    text: "refunds",
    outcome: [({ admin }) => admin.subscriptions.list("refunds"), []],
  },
  "the filter of messages": {
    open: withMessages(page("topic/messages?topic=orders")),
    label: "Filter",
    invalid: ["value.n >", /ends where/],
    text: "not value.n > 0",
    outcome: /Size\s+[^{]+\{"n":0\}[^{]*$/,
  },
  "a fraction of a message": {
    open: openOrder,
    label: "amount",
    invalid: ["1e", /amount must be/],
    emptied: /amount must be/,
    text: "-2.5e3",
    outcome: [sentField("amount"), -2500],
  },
  "a list of a message": {
    open: openOrder,
    label: "items (JSON)",
    invalid: ['["a",]', /not valid JSON/],
    emptied: /not valid JSON/,
    text: '["a", "b"]',
    button: "Send message",
    outcome: [sentField("items"), ["a", "b"]],
  },
  "the key of a message": {
    open: page("topic/produce?topic=orders"),
    label: "Key",
    text: " ada ",
    outcome: [async (scene) => (await sent(scene)).key, " ada "],
  },
  "the delay of a message": {
    open: page("topic/produce?topic=orders"),
    label: "Deliver after, in seconds",
    invalid: ["-5", /not negative/],
    text: "3600",
    outcome: [delaySeconds, 3600],
  },
  "a property of a message": {
    async open({ user }) {
      await user.open("topic/produce?topic=orders", "Add a property", "Add a property");
      await user.type("Property 1", "a");
      await user.type("Value of property 2", "x=y");
    },
    label: "Property 2",
    invalid: ["a", /Another property/],
    emptied: /Enter a name/,
    text: "b=c",
    outcome: [async (scene) => ({ ...(await sent(scene)).properties }), { a: "", "b=c": "x=y" }],
  },
  "the partitions of a new topic": {
    async open({ user }) {
      await user.open("", "New topic…");
      await user.type("Name", "refunds");
    },
    label: "Partitions",
    invalid: ["-2", /from 0/],
    text: "012",
    outcome: [({ admin }) => admin.topics.partitions("refunds"), 12],
  },
  "more partitions": {
    async open({ admin, user }) {
      await admin.topics.createPartitioned("refunds", 2);
      await user.open("topic/settings?topic=refunds", "Add partitions…");
    },
    label: "Partitions in all",
    invalid: ["2", /from 3/],
    emptied: /from 3/,
    text: "012",
    outcome: [({ admin }) => admin.topics.partitions("refunds"), 12],
  },
  "a new tenant": {
    open: page("tenants", "New tenant…"),
    label: "Name",
    invalid: ["public", /exists/],
    emptied: /Enter a name/,
    text: "acme",
    outcome: [({ admin }) => admin.namespaces.list("acme"), []],
  },
  "a new namespace": {
    open: page("tenants", "New namespace…"),
    label: "Name",
    invalid: ["a b", /consists of/],
    emptied: /Enter a name/,
    text: "shop",
    outcome: /\w+\/shop/,
  },
  "a new subscription": {
    open: page("topic/subscriptions?topic=orders", "New subscription…"),
    label: "Name",
    invalid: ["billing", /exists/],
    emptied: /Enter a name/,
    text: "audit",
    outcome: [async ({ admin }) => (await admin.subscriptions.list("orders")).sort(), ["audit", "billing"]],
  },
  "a skip": {
    open: withMessages(page("topic/subscriptions?topic=orders", "Skip…")),
    label: "Number of entries",
    invalid: ["1.5", WHOLE],
    emptied: WHOLE,
    text: "010",
    button: "Skip 10 messages",
    outcome: [async ({ admin }) => (await admin.topics.stats("orders")).subscriptions.billing?.msgBacklog, 2],
  },
  "a retention": {
    open: editPolicy("Retention", { Time: "minutes", Size: "unlimited" }),
    label: "Time",
    invalid: ["-5", WHOLE],
    emptied: WHOLE,
    text: "125",
    outcome: [policy("retention"), { retentionTimeInMinutes: 125, retentionSizeInMB: -1 }],
  },
  "a time to live": {
    open: editPolicy("Time to live", { Time: "minutes" }),
    label: "Time",
    invalid: ["1e3", WHOLE],
    emptied: WHOLE,
    text: "125",
    outcome: [policy("messageTTL"), 7500],
  },
  "a quota by size": {
    open: editPolicy("Backlog quota by size", { Size: "KiB" }),
    label: "Size",
    invalid: ["1,5", WHOLE],
    emptied: WHOLE,
    text: "125",
    outcome: [quota("destination_storage", "limitSize"), 128_000],
  },
  "a quota by age": {
    open: editPolicy("Backlog quota by age", { Age: "seconds" }),
    label: "Age",
    invalid: ["x", WHOLE],
    emptied: WHOLE,
    text: "125",
    outcome: [quota("message_age", "limitTime"), 125],
  },
  "the topic for dead letters": {
    async open({ client, user }) {
      const properties = { REAL_TOPIC: "persistent://public/default/refunds", ORIGIN_MESSAGE_ID: "1:1:-1" };
      await client.send("refunds-bank-DLQ", "letter", { properties });
      await user.open("topic/letters?topic=refunds-bank-DLQ", "Return all 1");
      await user.choose("Send to", "Another topic");
    },
    label: "Topic",
    invalid: ["a/b", /name of a topic/],
    emptied: /name of a topic/,
    text: "orders",
    outcome: [async (scene) => (await sent(scene)).text(), "letter"],
  },
  "a value without fields": {
    async open({ admin, user }) {
      await admin.schemas.post("orders", { type: "INT32", schema: "" });
      await user.open("topic/produce?topic=orders");
    },
    label: "Value",
    invalid: ["5-", /./],
    emptied: /./,
    text: "-125",
    button: "Send message",
    outcome: [async (scene) => Buffer.from((await sent(scene)).data).readInt32BE(), -125],
  },
  "the first entry of a skip": {
    open: withMessages(async ({ client, user }) => {
      await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
      await user.open("topic/subscriptions?topic=orders", "Skip…");
    }),
    label: "First entry",
    invalid: ["4", /ledger:entry/],
    text: "0:11:-1",
    button: "Skip 1 message",
    outcome: [
      async ({ admin }) => (await admin.topics.internalStats("orders")).cursors.billing?.individuallyDeletedMessages,
      "[(0:10..0:11]]",
    ],
  },
  "the sign-in": {
    open: page(""),
    needsToken: true,
    label: "Token",
    invalid: ["  ", /Enter a token/],
    emptied: /Enter a token/,
    text: "admin",
    outcome: /1 topic/,
  },
  "the own tenant": {
    async open({ admin, user }) {
      await admin.tenants.update("public", { allowedClusters: ["standalone"], adminRoles: ["guest"] });
      await user.open("");
      await user.type("Token", "guest\n");
    },
    needsToken: true,
    label: "Tenant or namespace",
    emptied: /Enter a name/,
    text: "public",
    outcome: /1 topic/,
  },
  "a capacity": {
    open: page("capacity"),
    label: "MB/s that producers send",
    invalid: ["1,5", /must be/],
    emptied: /must be/,
    text: "100",
    outcome: /467\sMB\/s/,
  },
  "the start of messages": {
    open: withMessages(page("topic/messages?topic=orders&start=at")),
    label: "Time or id",
    text: "120m",
    outcome: /\{"n":11\}/,
  },
  "the search for topics": { open: page(""), label: "Part of the name", text: "absent", outcome: /contains “absent”/ },
  "the search for queues": {
    open: withQueue(page("queues")),
    label: "Part of the name",
    text: "absent",
    outcome: /hides 1 queue/,
  },
  "the name of a queue": {
    open: withQueue(async ({ admin, user }) => {
      await admin.namespaces.grant("public/default", "guest", ["consume"]);
      await user.open("queues");
      await user.type("Token", "guest\n");
    }),
    needsToken: true,
    label: "Queue",
    invalid: ["a/b", /Enter the name/],
    emptied: /Enter the name/,
    text: "mails",
    outcome: /Waiting 2/,
  },
  "the filter of jobs": {
    open: withQueue(page("queues/public/default/mails?state=waiting")),
    label: "Filter",
    invalid: ["value.to =", /ends where/],
    text: "value.to = bob",
    outcome: /1 matching waiting job/,
  },
  "the id of a job": {
    open: withQueue(page("queues/public/default/mails", "Find a job…")),
    label: "Job id",
    invalid: ["12:7", /id of a message/],
    emptied: /Enter the id/,
    text: "0mxh3k2qa1b2c3d-12-7",
    outcome: /does not have this job/,
  },
  "the delay of a job": {
    open: withQueue(page("queues/public/default/mails", "Add a job…")),
    label: "Deliver after, in seconds",
    invalid: ["-1", /not negative/],
    text: "600",
    outcome: /Waiting 2\s+Delayed 1/,
  },
  "a value as JSON": { check: checkJsonValue },
  "the definition of a schema": { check: checkTrial },
  "the record of an uploaded schema": { check: checkUpload },
  "the time of a seek": { check: checkSeekTime },
};

export async function checkForm(row: FormRow | OwnRow, scene: Scene): Promise<void> {
  if ("check" in row) return row.check(scene);
  const { label, invalid, emptied, text, button, outcome } = row;
  const { user } = scene;
  const send = (): Promise<void> => (button === "Send message" ? user.click(button) : user.press("\n"));
  await row.open(scene);
  for (const [typed, mistake] of [invalid ?? [], ["", emptied] as const]) {
    await user.type(label, typed ?? "");
    assert.equal(await user.textIn(label), typed ?? "");
    if (mistake === undefined) continue;
    await send();
    await user.seesMistake(label, mistake);
  }
  await user.type(label, `${text.at(0)}${text.at(-1)}`);
  await user.insert(text.slice(1, -1));
  assert.equal(await user.textIn(label), text);
  await user.waitsForPreview();
  await (button === undefined ? user.press("\n") : user.click(button));
  if (outcome instanceof RegExp) await user.sees(outcome);
  else await eventually(async () => assert.deepEqual(await outcome[0](scene), outcome[1]));
}
