// A user of the console in any browser, for the tables that run in Chromium and in WebKit.
import assert from "node:assert/strict";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Cluster } from "@pulsewire/server";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { eventually } from "../../hosts/programs.ts";

/** What the tables need from a browser. */
export interface Driver {
  open(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  /** Clicks an element, once it exists. */
  clickAt(xpath: string): Promise<unknown>;
  /** Presses one key after the other. `\n` is Enter, `\b` is Backspace, and `→` is the right arrow. */
  press(keys: string): Promise<unknown>;
}

export interface Scene {
  readonly cluster: Cluster;
  readonly user: User;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
}

const SETTINGS = { forceDeleteTenantAllowed: true, forceDeleteNamespaceAllowed: true };

/** Accepts any token as the name of a role. */
export const authenticator = {
  authenticate: async (_method: string, data: Uint8Array): Promise<string> => {
    const role = new TextDecoder().decode(data);
    if (role === "") throw new Error("no token");
    return role;
  },
};

export const GUARDED = { authenticator, settings: { authorizationEnabled: true, superUserRoles: ["admin"] } };

/** Runs steps on a new cluster, which has the topic `orders` with the subscription `billing`. */
export async function inScene(
  driver: Driver,
  steps: (scene: Scene) => Promise<void>,
  needsToken = false,
): Promise<void> {
  await using cluster = await startWithControl(needsToken ? GUARDED : { consoleControl: true, settings: SETTINGS });
  const credentials = needsToken ? { authentication: tokenAuthentication("admin") } : {};
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, ...credentials });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, ...credentials });
  await admin.subscriptions.create("orders", "billing");
  await steps({ cluster, user: new User(driver, cluster.adminUrl), client, admin });
  await driver.open("about:blank");
}

const fieldAt = (label: string): string => `(//*[@aria-label="${label}" or @id=//label[.="${label}"]/@for])[1]`;
const EDITOR = 'document.querySelector(".editor")?.shadowRoot?.querySelector("[contenteditable]")';
const buttonAt = (name: string, region = ""): string =>
  `(${region && `//*[@aria-label="${region}"]`}//*[self::button or self::label][starts-with(., "${name}") or @aria-label="${name}"][not(@disabled)])[last()]`;
const elementAt = (xpath: string): string =>
  `document.evaluate(${JSON.stringify(xpath)}, document, null, 9).singleNodeValue`;

export class User {
  readonly #driver: Driver;
  readonly adminUrl: string;

  constructor(driver: Driver, adminUrl: string) {
    this.#driver = driver;
    this.adminUrl = adminUrl;
  }

  /** Opens a page, and clicks buttons or labels. */
  async open(path: string, ...clicks: readonly string[]): Promise<void> {
    await this.#driver.open(`${this.adminUrl}/console/${path}`);
    for (const name of clicks) await this.click(name);
  }

  /** Clicks the last enabled button or label whose text starts with a name. */
  async click(name: string, region?: string): Promise<void> {
    const button = buttonAt(name, region);
    // A part that is still loading would move the button away from the pointer.
    const isSteady = `${elementAt(button)} !== null && document.querySelector(".loading") === null`;
    await eventually(async () => assert(await this.#driver.evaluate(isSteady), `The page lacks ${name}`));
    await this.#driver.clickAt(button);
  }

  async tickFirstRow(): Promise<void> {
    await this.#driver.clickAt("(//td//input)[1]");
  }

  /** Presses Enter in each field of the open dialog, and checks that this starts nothing. */
  async pressEnterInFields(): Promise<void> {
    const fields = 'document.querySelectorAll("dialog input")';
    await this.#driver.evaluate('addEventListener("submit", () => { window.wasSent = true; })');
    for (let i = 0; i < Number(await this.#driver.evaluate(`${fields}.length`)); i++) {
      await this.#driver.evaluate(`${fields}[${i}].focus()`);
      await this.press("\n");
    }
    assert(!(await this.#driver.evaluate("window.wasSent")), "Enter has confirmed a loss");
  }

  async choose(label: string, option: string): Promise<void> {
    const select = elementAt(fieldAt(label));
    const choice = `(select.selectedIndex = [...select.options].findIndex(({ text }) => text.startsWith("${option}")))`;
    const change = `((select) => ${choice} >= 0 && select.dispatchEvent(new Event("change", { bubbles: true })))(${select})`;
    await eventually(async () => assert(await this.#driver.evaluate(change)));
  }

  /** Empties a field, and types a text. */
  async type(label: string, keys: string): Promise<void> {
    await this.#driver.clickAt(fieldAt(label));
    await this.#driver.evaluate("document.activeElement.select()");
    await this.press(`\b${keys}`);
  }

  /** Types before the last character of the focused field. */
  async insert(keys: string): Promise<void> {
    await this.#driver.evaluate(
      "((f) => f.setSelectionRange(f.value.length - 1, f.value.length - 1))(document.activeElement)",
    );
    await this.press(keys);
  }

  /** Empties the JSON editor, and types a text. */
  async typeJson(keys: string): Promise<void> {
    await eventually(async () => assert(await this.#driver.evaluate(`Boolean(${EDITOR})`), "The page lacks an editor"));
    await this.#driver.clickAt('//*[@class="editor"]');
    await this.#command({ key: "a", [process.platform === "darwin" ? "metaKey" : "ctrlKey"]: true });
    await this.press(`\b${keys}`);
  }

  /** Types before the last character of the JSON editor. */
  async insertJson(keys: string): Promise<void> {
    await this.#command({ key: "ArrowLeft" });
    await this.press(keys);
  }

  async #command(key: object): Promise<void> {
    await this.#driver.evaluate(`${EDITOR}.dispatchEvent(new KeyboardEvent("keydown", ${JSON.stringify(key)}))`);
  }

  textInEditor(): Promise<unknown> {
    return this.#driver.evaluate(`${EDITOR}.textContent`);
  }

  /** Types into the parts of a field for times, starting with the month. */
  async typeTime(label: string, keys: string): Promise<void> {
    await this.#driver.evaluate(`document.activeElement.blur(), ${elementAt(fieldAt(label))}.focus()`);
    await this.press(keys);
  }

  /** Chooses a file in the open dialog. */
  async chooseFile(name: string, text: string): Promise<void> {
    const input = 'document.querySelector("dialog [type=file]")';
    await eventually(async () => assert(await this.#driver.evaluate(`${input} !== null`), "No dialog takes a file"));
    await this.#driver.evaluate(`((input, transfer) => {
      transfer.items.add(new File([${JSON.stringify(text)}], "${name}"));
      input.files = transfer.files;
      input.dispatchEvent(new Event("change", { bubbles: true }));
    })(${input}, new DataTransfer())`);
  }

  async press(keys: string): Promise<void> {
    await this.#driver.press(keys);
  }

  textIn(label: string): Promise<unknown> {
    return this.#driver.evaluate(`${elementAt(fieldAt(label))}.value`);
  }

  /** Checks that a field is marked as invalid, and says why. */
  async seesMistake(label: string, mistake: RegExp): Promise<void> {
    const note = `((f) => f.ariaInvalid + document.getElementById(f.getAttribute("aria-describedby")).textContent)`;
    await eventually(async () => {
      const shown = String(await this.#driver.evaluate(`${note}(${elementAt(fieldAt(label))})`));
      assert(shown.startsWith("true") && mistake.test(shown), `${label} lacks the mistake ${mistake}: ${shown}`);
    });
  }

  async sees(pattern: RegExp): Promise<void> {
    await eventually(async () => assert.match(String(await this.#driver.evaluate("document.body.innerText")), pattern));
  }

  async seesNo(pattern: RegExp): Promise<void> {
    const text = async (): Promise<string> => String(await this.#driver.evaluate("document.body.innerText"));
    await eventually(async () => assert.doesNotMatch(await text(), pattern));
  }

  /** Waits until the open dialog can be confirmed, if there is one. */
  async waitsForPreview(): Promise<void> {
    const button = 'document.querySelector("dialog [type=submit]:disabled") === null';
    await eventually(async () => assert(await this.#driver.evaluate(button), "The dialog cannot be confirmed"));
  }

  /** The console does not poll while its tab is hidden. */
  async setHidden(isHidden: boolean): Promise<void> {
    const state = JSON.stringify({ value: isHidden ? "hidden" : "visible", configurable: true });
    await this.#driver.evaluate(`void Object.defineProperty(document, "visibilityState", ${state})`);
  }
}
