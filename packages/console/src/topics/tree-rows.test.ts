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
  showsSystem: false,
};

const textOf = (row: TreeRow): string =>
  row.kind === "namespace"
    ? `${row.isOpen ? "-" : "+"}${row.namespace}`
    : row.kind === "topic"
      ? row.topic.localName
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

test("says why a namespace has no topics", () => {
  const topics = new Map<string, NamespaceTopics>([
    ["public/default", answer("public/default")],
    ["shop/eu", { data: undefined, error: null }],
    ["shop/us", { data: undefined, error: new Error("no rights") }],
  ]);
  const notes = treeRows({ ...options, topics }).filter((row) => row.kind === "note");
  expect(notes.map(textOf)).toEqual(["No topics", "Loading …", "Not available"]);
});
