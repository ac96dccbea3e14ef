import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { must, type RunOptions } from "./process.ts";

/** Version of the official Python client. */
const PYTHON_CLIENT = "pulsar-client[all]==3.13.0";
const FASTAVRO = "fastavro==1.13.1";
const JAVA_CLIENT = "4.2.4";

const here = import.meta.dirname;
export const root: string = join(here, "..", "..");
/** Folder for downloads, ignored by git. */
export const cache: string = join(root, ".cache", "interop");

const JAVA_V5_CLIENT = "5.0.1";
const V5_ENV = { PULSAR_VER: JAVA_V5_CLIENT, BUILD_DIR: join(cache, "v5") };
/** The class path of the official client of Pulsar 5. */
export const v5Libraries: string = join(cache, "v5", JAVA_V5_CLIENT, "lib", "*");

/** A program with test cases. */
export interface Program {
  name: string;
  /** Options of our server. */
  server?: readonly string[];
  prepare(): Promise<void>;
  command(cases: readonly string[]): { command: string; args: string[]; options: RunOptions };
}

async function makeKeys(): Promise<void> {
  if (!existsSync(join(here, "keys", "priv.pem"))) await must("bash", [join(here, "keys.sh")]);
}

const venv = join(cache, "venv");
/** The Python interpreter with the official client. */
export const pythonCommand: string = join(venv, "bin", "python");

export const python: Program = {
  name: "python",
  async prepare() {
    await makeKeys();
    if (existsSync(join(venv, ".ready"))) return;
    mkdirSync(cache, { recursive: true });
    await must("python3", ["-m", "venv", venv]);
    await must(join(venv, "bin", "pip"), ["install", "-q", "--disable-pip-version-check", PYTHON_CLIENT, FASTAVRO]);
    await must("touch", [join(venv, ".ready")]);
  },
  command: (cases) => ({
    command: pythonCommand,
    args: [join(here, "python", "conf.py"), ...cases],
    options: {},
  }),
};

export const java: Program = {
  name: "java",
  async prepare() {
    await makeKeys();
    // Listing the cases compiles the program and downloads its dependencies.
    await must("bash", [join(here, "java", "run.sh"), "-l"], { onLine: () => undefined });
  },
  command: (cases) => ({
    command: "bash",
    args: [join(here, "java", "run.sh"), ...cases],
    options: { env: { PULSAR_VER: JAVA_CLIENT, CONF_KEYS: join(here, "keys") } },
  }),
};

export const javaV5: Program = {
  name: "java-v5",
  async prepare() {
    await must("bash", [join(here, "v5", "run.sh"), "-l"], { env: V5_ENV, onLine: () => undefined });
  },
  command: (cases) => ({
    command: "bash",
    args: [join(here, "v5", "run.sh"), ...cases],
    options: { env: V5_ENV },
  }),
};

const goProgram = join(cache, "go-cases");

export const go: Program = {
  name: "go",
  prepare: () => must("bash", [join(here, "go", "build.sh"), goProgram]),
  command: (cases) => ({ command: goProgram, args: [...cases], options: {} }),
};

export const client: Program = {
  name: "client",
  prepare: async () => undefined,
  command: (cases) => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "client", "cases.ts"), ...cases],
    options: { cwd: root },
  }),
};

/** Uses scalable topics with our client and the official one at the same time. */
export const mixed: Program = {
  name: "mixed",
  server: ["--brokers", "3"],
  prepare: () => javaV5.prepare(),
  command: (cases) => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "mixed", "run.ts"), ...cases],
    options: { cwd: root },
  }),
};

/** Replicates topics between a cluster of ours and another server. */
export const replication: Program = {
  name: "replication",
  prepare: async () => undefined,
  command: (cases) => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "replication", "run.ts"), ...cases],
    options: { cwd: root },
  }),
};

/** Moves topics and clients from a server of ours to another one. */
export const moving: Program = {
  name: "moving",
  prepare: async () => undefined,
  command: (cases) => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "moving", "run.ts"), ...cases],
    options: { cwd: root },
  }),
};

/** Exchanges offloaded ledgers with a real broker, which it starts itself. */
export const offload: Program = {
  name: "offload",
  prepare: async () => undefined,
  command: () => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "offload", "run.ts")],
    options: { cwd: root },
  }),
};

/** Exchanges messages between our client and the official ones. */
export const exchange: Program = {
  name: "exchange",
  async prepare() {
    await python.prepare();
    await java.prepare();
  },
  command: (cases) => ({
    command: process.execPath,
    args: ["--conditions=source", "--import", "tsx", join(here, "exchange", "run.ts"), ...cases],
    options: { cwd: root },
  }),
};
