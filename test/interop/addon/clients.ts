// The two packages that take the name `pulsar-client`.
import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { must, outputOf } from "../../support/process.ts";
import { tarballOf } from "../../support/tarballs.ts";

export interface InstalledClient {
  /** The folder of the package. */
  readonly path: string;
  /** The variables that a program needs to load it. */
  readonly env: Readonly<Record<string, string>>;
}

const NODE_CLIENT = "1.17.0";
const CPP_CLIENT = "4.1.0";

/**
 * Installs the official client with its native addon. Needs Linux, g++ and micromamba.
 * @param build Whether to compile the addon quickly, or optimized for measurements.
 */
export async function installAddon(build: "quickly" | "optimized"): Promise<InstalledClient> {
  const name = `pulsar-client-${NODE_CLIENT}-${CPP_CLIENT}${build === "quickly" ? "-unoptimized" : ""}`;
  const folder = join(homedir(), ".cache", "pulsewire", name);
  const level = build === "quickly" ? "-O0" : "-O2";
  await must("bash", [join(import.meta.dirname, "install.sh"), folder, NODE_CLIENT, CPP_CLIENT, level]);
  return {
    path: join(folder, "node_modules", "pulsar-client"),
    // Node has already loaded the system's C++ library, which can be too old for conda-forge's build.
    env: { LD_PRELOAD: join(folder, "conda", "lib", "libstdc++.so.6") },
  };
}

/** Unpacks our tarball into a folder. */
export async function unpackDropIn(path: string): Promise<InstalledClient> {
  mkdirSync(path, { recursive: true });
  await outputOf("tar", ["xzf", tarballOf("pulsar-client"), "--strip-components=1"], path);
  return { path, env: {} };
}
