// Runs a task on one of the two clients, and writes its result to a file as JSON.
//   node program.mjs PACKAGE_FOLDER ADDRESS_AS_JSON TASK_AS_JSON RESULT_FILE
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createSeededRandom } from "@pulsewire/runtime";
import { ENDINGS, type Ending } from "./endings.ts";
import { PROBES } from "./probes.ts";
import { type Identity, throughRenewal } from "./renewal.ts";
import { type Address, type Pulsar, Scene } from "./scene.ts";
import { Sequence } from "./sequence.ts";

export type Task =
  | { readonly kind: "probes" }
  | { readonly kind: "renewal"; readonly folder: string; readonly identity: Identity }
  | { readonly kind: "ending"; readonly name: string }
  | { readonly kind: "sequences"; readonly seeds: readonly number[]; readonly steps: number };

/** Only ends a task that hangs. */
const HANG_MS = 90_000;
/** A process that has nothing to wait for ends long before this. A slow machine can only make the claim easier. */
const STAYS_MS = 1000;

const [folder = "", addressText = "", taskText = "", resultFile = ""] = process.argv.slice(2);
const pulsar = createRequire(import.meta.url)(folder) as Pulsar;
const address = JSON.parse(addressText) as Address;
const task = JSON.parse(taskText) as Task;
/** The official client closes what the garbage collector finds. */
const scenes: Scene[] = [];

async function open(name: string): Promise<Scene> {
  const scene = await Scene.open(pulsar, address, name);
  scenes.push(scene);
  return scene;
}

async function inScene(name: string, run: (scene: Scene) => unknown): Promise<unknown> {
  const scene = await open(name);
  const hung = new Promise((resolve) => setTimeout(resolve, HANG_MS, "fails: it hangs").unref());
  return Promise.race([Promise.resolve(scene).then(run), hung]).catch((error: unknown) => `fails: ${error}`);
}

/** Ends the process without the destructors of the official client, which can crash while its threads are running. */
function finish(result: unknown): void {
  writeFileSync(resultFile, JSON.stringify(result));
  process.kill(process.pid, "SIGKILL");
}

if (task.kind === "probes") {
  const results: Record<string, unknown> = {};
  for (const [name, probe] of Object.entries(PROBES)) results[name] = await inScene(name, probe);
  finish(results);
} else if (task.kind === "renewal") {
  finish(await inScene("renewal", (scene) => throughRenewal(scene, task.folder, task.identity)));
} else if (task.kind === "sequences") {
  const results: Record<number, unknown> = {};
  for (const seed of task.seeds) {
    results[seed] = await inScene(`seed ${seed}`, (scene) =>
      new Sequence(scene, createSeededRandom(seed)).run(task.steps),
    );
  }
  finish(results);
} else {
  const { run, exits } = ENDINGS[task.name] as Ending;
  await run(await open(task.name));
  process.once("beforeExit", () => finish("exits"));
  setTimeout(finish, exits ? HANG_MS : STAYS_MS, "stays").unref();
}
