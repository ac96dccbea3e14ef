import { expect, it } from "vitest";
import { adminPath, subscriptionAdminPath } from "./rest-paths.ts";

it.each([
  ["persistent://shop/eu/a b?#%", "persistent/shop/eu/a%20b%3F%23%25"],
  ["persistent://shop/a:b=c/orders", "persistent/shop/a%3Ab%3Dc/orders"],
  ["non-persistent://shop/eu/orders/stats", "non-persistent/shop/eu/orders%2Fstats"],
  ["topic://shop/eu/orders", "scalable/shop/eu/orders"],
])("returns the path of %s", (topic, path) => {
  expect(adminPath(topic)).toBe(`/admin/v2/${path}`);
});

it("encodes the name of a subscription twice", () => {
  expect(subscriptionAdminPath("persistent://a/b/c", "x/y+")).toBe(
    "/admin/v2/persistent/a/b/c/subscription/x%252Fy%252B",
  );
});
