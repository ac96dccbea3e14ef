import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** The sources of one version, with installed dependencies. */
export class Checkout {
  readonly root: string;

  constructor(root: string) {
    this.root = root;
  }

  /** Imports a file by its path in the checkout. */
  import<T>(path: string): Promise<T> {
    return import(pathToFileURL(join(this.root, path)).href) as Promise<T>;
  }

  client(): Promise<typeof import("@pulsewire/client")> {
    return this.import(this.entries().get("@pulsewire/client") as string);
  }

  server(): Promise<typeof import("@pulsewire/server")> {
    return this.import(this.entries().get("@pulsewire/server") as string);
  }

  /** Returns the source files of all published entry points, by their names. */
  entries(): Map<string, string> {
    const entries = new Map<string, string>();
    for (const name of ["client", "server"]) {
      const manifest = readFileSync(join(this.root, "packages", name, "package.json"), "utf8");
      const { exports } = JSON.parse(manifest) as { exports: Record<string, Entry> };
      for (const [path, { source, ...published }] of Object.entries(exports)) {
        if (source === undefined || Object.keys(published).length === 0) continue;
        const file = typeof source === "string" ? source : source.default;
        entries.set(`@pulsewire/${name}${path.slice(1)}`, join("packages", name, file));
      }
    }
    return entries;
  }
}

interface Entry {
  source?: string | { default: string };
}
