import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { launchChromium } from "../../support/chromium.ts";
import { startDialogue } from "../program.ts";
import { WARM_HEAP_FLAGS } from "./warm-heap.ts";
import type { Assignment, Step, StepResult } from "./workload.ts";

/** The running program of a row, which stays warm between its rounds. */
export interface Runner extends AsyncDisposable {
  /** Returns the processes whose CPU time counts. */
  pids(): Promise<number[]>;
  perform(step: Step): Promise<StepResult>;
}

/** Starts a program that reads its steps from standard input. */
export function startRunner(command: readonly string[]): Runner {
  const dialogue = startDialogue<StepResult>(command);
  return {
    pids: async () => [dialogue.pid],
    perform(step) {
      dialogue.say(step);
      return dialogue.answer();
    },
    [Symbol.asyncDispose]: () => dialogue[Symbol.asyncDispose](),
  };
}

/** Starts a browser of its own for `in-page.ts`. */
export async function startPage(scripts: ReadonlyMap<string, string>, assignment: Assignment): Promise<Runner> {
  const browser = await launchChromium([`--js-flags=${WARM_HEAP_FLAGS.join(" ")}`]);
  let waiting: ServerResponse | undefined;
  const site = createServer(async (request, response) => {
    const script = scripts.get(request.url as string);
    if (request.url === "/next") {
      waiting = response;
      const result = (await json(request)) as { error?: string };
      if (result.error === undefined) site.emit("result", result);
      else site.emit("error", new Error(`the page failed: ${result.error}`));
    } else if (script !== undefined) response.setHeader("content-type", "text/javascript").end(script);
    else response.setHeader("content-type", "text/html").end('<script type="module" src="/in-page.js"></script>');
  });
  const ask = async (text: string): Promise<StepResult> => {
    waiting?.end(text);
    return (await once(site, "result"))[0];
  };
  await once(site.listen(0, "127.0.0.1"), "listening");
  // In a page that Playwright opens, the browser would copy every WebSocket frame to the debugger.
  const session = await browser.newBrowserCDPSession();
  const url = `http://127.0.0.1:${(site.address() as AddressInfo).port}/`;
  const loaded = Promise.all([once(site, "result"), session.send("Target.createTarget", { url })]);
  let started: Promise<unknown> | undefined;
  return {
    pids: async () => (await session.send("SystemInfo.getProcessInfo")).processInfo.map(({ id }) => id),
    async perform(step) {
      started ??= loaded.then(() => ask(JSON.stringify(assignment)));
      await started;
      return ask(step);
    },
    async [Symbol.asyncDispose]() {
      await browser.close();
      site.close().closeAllConnections();
    },
  };
}
