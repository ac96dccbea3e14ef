import { startDemo } from "../demo/demo.ts";
import shopSource from "../shop.ts?raw";
import { openConsole, serveConsoleAddresses } from "./console-frame.ts";
import { connectControls } from "./controls.ts";
import { byId, fill } from "./elements.ts";
import { highlight } from "./highlight.ts";
import { showStatus } from "./status.ts";

const REFRESH_MS = 200;

fill("code", ...highlight(shopSource));
void serveConsoleAddresses().then((isServed) => {
  byId("no-service-worker").hidden = isServed;
});

try {
  // The visitor has chosen this theme in the manual. The frame inherits it.
  document.documentElement.dataset.theme = localStorage.getItem("vitepress-theme-appearance") ?? "auto";
  const demo = await startDemo();
  connectControls(demo, openConsole(demo.link));
  setInterval(() => showStatus(demo), REFRESH_MS);
} catch (error) {
  fill("console", `The playground could not start. Use a current browser, and let this site store data. ${error}`);
}
