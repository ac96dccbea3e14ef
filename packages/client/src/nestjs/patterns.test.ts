import { expect, it } from "vitest";
import { Topics } from "./patterns.ts";

const topics = new Topics("shop/eu");

it.each([
  ["orders", "shop/eu/orders"],
  ["users/get", "shop/eu/users~002fget"],
  ["acme/us/orders", "acme/us/orders"],
  [7, "shop/eu/7"],
  [{ role: "math", cmd: "sum" }, "shop/eu/cmd=sum:role=math"],
  [{ cmd: "sum:role=math" }, "shop/eu/cmd=sum~003arole~003dmath"],
])("maps the pattern %j to the topic %s", (pattern, name) => {
  expect(topics.of(pattern).name).toBe(`persistent://${name}`);
});

it.each(["orders.*", "orders.>", "orders/#", "a/+/b"])("rejects the wildcard in %s", (pattern) => {
  expect(() => topics.of(pattern)).toThrow("has a wildcard");
});
