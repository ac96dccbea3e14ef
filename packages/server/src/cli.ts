#!/usr/bin/env node
import manifest from "../package.json" with { type: "json" };
import { requireNode } from "./cli/node-version.mjs";

// Everything else loads after this check, because an old Node may fail to parse it.
requireNode(manifest.engines.node);
// Deno has no compile cache.
process.getBuiltinModule("node:module").enableCompileCache?.();

// Without top-level await, because the published file is a CommonJS module.
void import("./cli/program.ts");
