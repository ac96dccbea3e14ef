import { expect, it } from "vitest";
import { keepsInput } from "./url-input.ts";

it.each([
  ["HTTPS://Example.com:443/a b/../ü?q=1#top", "https://example.com/%C3%BC?q=1#top"],
  ["  https://ada:pw@example.com\n", "https://ada:pw@example.com/"],
  ["Bücher.example/a", "https://xn--bcher-kva.example/a"],
  ["Example.com:8080", "https://example.com:8080/"],
  ["https://example.com/a?q=b%20c#top", "https://example.com/a?q=b+c&utm=1#top"],
  ["../img/a.png?v=2", "https://example.com/shop/img/a.png?v=2"],
  ["red & blue 100%", "https://example.com/?q=red+%26+blue+100%25"],
  ["MAILTO:ada@example.com", "mailto:ada@example.com"],
  [42, "https://example.com/orders/42"],
  ["Acme", "https://acme.example.com/"],
  [{ host: "example.com", port: 443 }, "https://example.com/"],
  [{ host: "example.com", path: ["a", "b"], port: null }, "https://example.com/a/b"],
  [new URL("https://example.com/a"), "https://example.com/a?b=1"],
])("finds all of %j in %s", (input, href) => expect(keepsInput(new URL(href), input)).toBe(true));

it.each([
  ["https://ada:hunter2@example.com/", "https://ada@example.com/"],
  ["https://token@example.com/", "https://example.com/"],
  ["ada:hunter2@example.com", "https://example.com/"],
  ["https://example.com/?a=1&token=abc", "https://example.com/?a=1"],
  ["https://example.com/?token=abc", "https://example.com/?token=***"],
  ["https://example.com/?a=1&a=2", "https://example.com/?a=1"],
  ["https://example.com/#token", "https://example.com/"],
  ["https://example.com/reset/abc", "https://example.com/reset"],
  ["https://secret.example.com/", "https://example.com/"],
  ["http://example.com/", "https://example.com/"],
  ["/reset?token=abc", "https://example.com/reset"],
  ["ada@example.com", "https://example.com/avatar/5f4dcc3b"],
  ["\ud800", "https://example.com/"],
  [{ host: "example.com", password: "hunter2" }, "https://example.com/"],
  [new Set(["hunter2"]), "https://example.com/"],
  [{ host: "example.com", port: 8443 }, "https://example.com/"],
  ["443/secret", "https://example.com/"],
])("misses a part of %j in %s", (input, href) => expect(keepsInput(new URL(href), input)).toBe(false));
