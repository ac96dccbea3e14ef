// A small client for WebDriver. Playwright can drive only its own builds of Firefox and WebKit.

import assert from "node:assert/strict";
import { runSync } from "../../support/program.ts";
import { eventually, listening } from "./programs.ts";

export type BrowserName = "Firefox" | "WebKit";

function capabilitiesOf(name: BrowserName): object {
  if (name === "WebKit") return {};
  const binary = runSync("which", [process.env.FIREFOX ?? "firefox-esr"]).trim();
  // geckodriver's own profile turns off telemetry and updates.
  return { "moz:firefoxOptions": { binary, args: ["--headless"] } };
}

async function post(path: string, body: object) {
  const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const response = await fetch(`http://127.0.0.1:3000/session${path}`, request);
  const { value } = await response.json();
  assert(response.ok, `${path} ${JSON.stringify(body)}: ${value?.error} ${value?.message}`);
  return value;
}

export type Browser = Awaited<ReturnType<typeof openBrowser>>;

/** Opens a window with the driver on port 3000. */
export async function openBrowser(name: BrowserName) {
  await listening(3000);
  const { sessionId } = await post("", { capabilities: { alwaysMatch: capabilitiesOf(name) } });
  const call = (path: string, body: object = {}) => post(`/${sessionId}/${path}`, body);
  const find = (value: string) => call("element", { using: "xpath", value });
  const act = (xpath: string, action: string, body?: object) =>
    eventually(async () => call(`element/${Object.values(await find(xpath))[0]}/${action}`, body));
  const evaluate = (expression: string) => call("execute/sync", { script: `return ${expression}`, args: [] });
  const text = async (): Promise<string> => (await evaluate("document.body.innerText")).replace(/\s+/g, " ");
  await call("window/rect", { width: 1440, height: 1000 });
  return {
    evaluate,
    text,
    open: (url: string) => call("url", { url }),
    clickAt: (xpath: string) => act(xpath, "click"),
    /** Presses one key after the other. `\n` is Enter, `\b` is Backspace, and `→` is the right arrow. */
    async press(keys: string) {
      const values = [...keys.replaceAll("\n", "\uE007").replaceAll("\b", "\uE003").replaceAll("→", "\uE014")];
      if (await evaluate('document.activeElement.type === "datetime-local"')) {
        // Keys that are sent to the element would each go to the first part of the time.
        const actions = values.flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
        return void (await call("actions", { actions: [{ type: "key", id: "keyboard", actions }] }));
      }
      const focused = Object.values(
        await evaluate("((own) => own.shadowRoot?.activeElement ?? own)(document.activeElement)"),
      )[0];
      for (const text of values) await call(`element/${focused}/value`, { text });
    },
    /** Selects the frame of the page, or the page itself again. */
    enterFrame: () => eventually(async () => call("frame", { id: await find("//iframe") })),
    leaveFrame: () => call("frame/parent"),
    /** Clicks the last enabled button or link whose text starts so. */
    click: (name: string) =>
      act(
        `(//*[self::button or self::a][not(ancestor-or-self::*[@disabled])][starts-with(., "${name}")])[last()]`,
        "click",
      ),
    fill: (label: string, keys: string) =>
      act(`//*[@aria-label="${label}" or @id=//label[.="${label}"]/@for]`, "value", { text: keys }),
    shows: (pattern: RegExp) => eventually(async () => assert(pattern.test(await text()), `The page lacks ${pattern}`)),
  };
}
