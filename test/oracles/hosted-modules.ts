// Serves a user's modules from this process, in place of the child process that the commands start for each.
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { checkSchedules, definitionsIn } from "@pulsewire/workbench/definitions/exported";
import { afterAll, beforeAll, vi } from "vitest";
import { copyDefinitions } from "../../packages/tools/src/schema/modules/definition-copies.ts";
import { hostModule } from "../../packages/tools/src/schema/modules/module-host.ts";

/**
 * Returns a function that gives the module `NAME:topics.mjs` its exports, and returns its path. The first module that
 * exports a topic counts as its creator.
 */
export function useHostedModules(): (name: string, exports: object) => string {
  const modules = new Map();
  const creators = new WeakMap();
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "modules-"));
    const spawn = vi.spyOn(childProcess, "spawn").mockImplementation((_, args) => {
      const [, exports] = [...modules].find(([url]) => args.some((text) => text.includes(url)));
      return startHost(exports, creators);
    });
    syncBuiltinESMExports();
    return () => {
      spawn.mockRestore();
      syncBuiltinESMExports();
    };
  });
  afterAll(() => rmSync(folder, { recursive: true }));
  return (name, exports) => {
    const path = join(folder, name, "topics.mjs");
    const url = pathToFileURL(path).href;
    if (!modules.has(url)) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, "package.json"), JSON.stringify({ name }));
      writeFileSync(path, "");
    }
    modules.set(url, exports);
    for (const topic of definitionsIn(exports).topics.keys()) if (!creators.has(topic)) creators.set(topic, url);
    return path;
  };
}

function startHost(exports, creators) {
  const child = new EventEmitter();
  const host = new EventEmitter();
  const sendTo = (other) => (message) => queueMicrotask(() => other.emit("message", structuredClone(message)));
  void hostModule(
    async () => exports,
    definitionsIn,
    checkSchedules,
    copyDefinitions,
    () => creators,
    Object.assign(host, { send: sendTo(child) }),
  );
  return Object.assign(child, { send: sendTo(host), kill: () => child.emit("close", null, "SIGKILL") });
}
