import { startDemo } from "../demo/demo.ts";
import shopSource from "../shop.ts?raw";
import { Caption } from "./caption.ts";
import { openConsole, serveConsoleAddresses } from "./console-frame.ts";
import { connectControls } from "./controls.ts";
import { Diagram } from "./diagram.ts";
import { byId, fill } from "./elements.ts";
import { highlight } from "./highlight.ts";

const REFRESH_MS = 200;

fill("code", ...highlight(shopSource.slice(shopSource.indexOf("const Order"))));
void serveConsoleAddresses().then((isServed) => {
  byId("no-service-worker").hidden = isServed;
});

try {
  // The visitor has chosen this theme in the manual. The frame inherits it.
  document.documentElement.dataset.theme = localStorage.getItem("vitepress-theme-appearance") ?? "auto";
  const demo = await startDemo();
  const diagram = new Diagram(demo);
  const caption = new Caption(demo);
  connectControls(demo, caption, openConsole(demo.link));
  setInterval(() => {
    diagram.refresh();
    caption.refresh();
  }, REFRESH_MS);
} catch (error) {
  fill("console");
  fill("story", `The playground could not start. Use a current browser, and let this site store data. ${error}`);
}
