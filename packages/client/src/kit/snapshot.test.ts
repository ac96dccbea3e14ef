import { expect, it } from "vitest";
import { JSON_DATA, snapshotOf } from "./snapshot.ts";

class Order {
  at = new Date(1);
  lines = new Map([["a", [1]]]);
  tags = new Set(["new"]);
  bytes = Buffer.of(1);
  link = new URL("https://example.com/");
}

it("restores changed parts with their classes, and keeps unchanged ones", () => {
  const order = new Order();
  const snapshot = snapshotOf(order);
  expect(snapshot()).toBe(order);
  order.at.setTime(2);
  order.lines.get("a")?.push(2);
  order.tags.clear();
  Object.assign(order, { added: order.bytes.fill(2) });
  expect(snapshot()).toStrictEqual(new Order());
  expect(snapshot().link).toBe(order.link);
});

it("leaves a value that contains itself for the schema to reject", () => {
  const list: unknown[] = [];
  list.push(list);
  expect(snapshotOf(list)()).toBe(list);
});

it("restores buffers and their views", () => {
  const floats = Float32Array.of(1, 2);
  const viewsOf = (all) => [all.subarray(1), all.buffer, new DataView(all.buffer)];
  const snapshot = snapshotOf(viewsOf(floats));
  floats.fill(9);
  expect(snapshot()).toStrictEqual(viewsOf(Float32Array.of(1, 2)));
});

it("keeps the private fields of a changed object readable", () => {
  const value = new (class {
    #id = "a";
    count = 1;
    get id() {
      return this.#id;
    }
    label() {
      return `#${this.#id}`;
    }
  })();
  const snapshot = snapshotOf(value);
  value.count++;
  expect([snapshot().count, snapshot().id, snapshot().label()]).toEqual([1, "a", "#a"]);
});

it("restores the parts in a shape, also behind getters, and leaves the others alone", () => {
  const row = new (class {
    state = { tags: ["a"] };
    parent = { name: "old" };
    get tags() {
      return this.state.tags;
    }
  })();
  const tags = { kind: "union", members: [{ kind: "null" }, { kind: "array", items: { kind: "string" } }] } as const;
  const fields = [{ name: "tags", shape: tags, presence: "required" }] as const;
  const snapshot = snapshotOf(row, { kind: "object", fields, items: undefined });
  row.tags.push("b");
  row.parent.name = "new";
  expect([snapshot().tags, snapshot().parent.name]).toEqual([["a"], "new"]);
});

it("keeps the JSON of an object with toJSON", () => {
  const state = { tags: ["a"] };
  const snapshot = snapshotOf([{ toJSON: () => state }, new Date(0), new URL("https://example.com/")], JSON_DATA);
  state.tags.push("b");
  expect(JSON.stringify(snapshot())).toBe('[{"tags":["a"]},"1970-01-01T00:00:00.000Z","https://example.com/"]');
});
