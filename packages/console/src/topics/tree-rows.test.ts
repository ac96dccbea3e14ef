import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { listTopics } from "@pulsewire/workbench/topics/topic-name";
import { expect, test } from "vitest";
import type { NamespaceTopics } from "../cluster/topics/use-topics.ts";
import { type TreeOptions, type TreeRow, treeRows } from "./tree-rows.ts";

const answer = (namespace: string, ...names: string[]): NamespaceTopics => ({
  data: listTopics(
    names.map((name) => `persistent://${namespace}/${name}`),
    [],
  ),
  error: null,
});

const options: TreeOptions = {
  namespaces: ["public/default", "shop/eu", "shop/us"],
  topics: new Map([
    ["public/default", answer("public/default", "orders", "__change_events", "invoices")],
    ["shop/eu", answer("shop/eu", "orders-eu")],
  ]),
  search: "",
  favourites: new Set(["persistent://shop/eu/orders-eu"]),
  openQueues: new Set(),
  showsSystem: false,
};

const textOf = (row: TreeRow): string =>
  row.kind === "namespace"
    ? `${row.isOpen ? "-" : "+"}${row.namespace}`
    : row.kind === "topic"
      ? row.topic.localName
      : row.kind === "queue"
        ? `[${row.topic.localName}]`
        : row.text;

test("shows favourites first, and hides topics of the cluster", () => {
  expect(treeRows(options).map(textOf)).toEqual([
    "orders-eu",
    "-public/default",
    "invoices",
    "orders",
    "-shop/eu",
    "orders-eu",
    "+shop/us",
  ]);
  expect(treeRows({ ...options, showsSystem: true }).map(textOf)).toContain("__change_events");
});

test("finds topics by any part of their names, and leaves out namespaces without a match", () => {
  const found = treeRows({ ...options, search: "Orders shop", favourites: new Set() });
  expect(found.map(textOf)).toEqual(["-shop/eu", "orders-eu"]);
});

test.each([
  ["", [], "[mails] mails-old [pdf] plain plain-workers-DLQ"],
  ["", ["pdf"], "[mails] mails-old [pdf] pdf pdf-workers-DLQ pdf-workers-STARTS plain plain-workers-DLQ"],
  ["mail", ["pdf"], "[mails] mails-old"],
  ["dlq", [], "pdf-workers-DLQ plain-workers-DLQ"],
])("shows a queue once, with the search %j and the open queues %j", async (search, open, expected) => {
  const names = "mails mails-old mails-workers-STARTS pdf pdf-workers-DLQ pdf-workers-STARTS plain plain-workers-DLQ";
  const listed = answer("a/b", ...names.split(" ")).data;
  const queues = await queuesAmong(
    undefined,
    listed.map(({ name }) => name),
    () => false,
  );
  const data = listed.map((topic) => ({ ...topic, inQueue: queues.get(topic.name) }));
  const openQueues = new Set(open.map((name) => `persistent://a/b/${name}`));
  const topics = new Map([["a/b", { data, error: null }]]);
  const rows = treeRows({ ...options, namespaces: ["a/b"], topics, search, openQueues });
  expect(rows.slice(1).map(textOf).join(" ")).toBe(expected);
});

test("says why a namespace has no topics", () => {
  const topics = new Map<string, NamespaceTopics>([
    ["public/default", answer("public/default")],
    ["shop/eu", { data: undefined, error: null }],
    ["shop/us", { data: undefined, error: new Error("no rights") }],
  ]);
  const notes = treeRows({ ...options, topics }).filter((row) => row.kind === "note");
  expect(notes.map(textOf)).toEqual(["No topics", "Loading …", "Not available"]);
});
