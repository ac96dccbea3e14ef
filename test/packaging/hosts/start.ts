// start.ts CHECK FOLDER [COMMAND]
// Judges what a command serves. Runs in namespaces of its own, so its ports are fixed, and its end ends all processes.
import { checkPages } from "./pages.ts";
import { checkImage, checkNode, checkScript, checkWorker } from "./servers.ts";

const CHECKS = {
  node: checkNode,
  worker: checkWorker,
  page: checkScript,
  image: checkImage,
  Firefox: (command: string) => checkPages(command, "Firefox"),
  WebKit: (command: string) => checkPages(command, "WebKit"),
};

export type CheckName = keyof typeof CHECKS;

const [name, folder = "", command = ""] = process.argv.slice(2);
process.chdir(folder);
await CHECKS[name as CheckName](command);
process.exit(0);
