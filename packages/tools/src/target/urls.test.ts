import { expect, it } from "vitest";
import { impliedAdminUrl } from "./urls.ts";

it.each([
  ["pulsar://a,b:6650", "http://a:8080,b:8080"],
  ["pulsar://a:6650,b:16650", undefined],
  ["pulsar://a:16650,b:6650", undefined],
  ["pulsar+ssl://a:6651,b:6650", undefined],
])("%s implies the admin URL %s", (url, implied) => {
  expect(impliedAdminUrl(url)).toBe(implied);
});
