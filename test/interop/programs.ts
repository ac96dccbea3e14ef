import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "../support/bundle.ts";
import { must } from "../support/process.ts";

const here = import.meta.dirname;
/** Folder for downloads, ignored by git. */
export const cache: string = join(root, ".cache", "interop");

const JAVA_ENV = { PULSAR_VER: "5.0.2", CONF_KEYS: join(here, "keys") };
const V5_ENV = { PULSAR_VER: "5.0.2", BUILD_DIR: join(cache, "v5") };
/** The class path of the official Java client. */
export const javaLibraries: string = join(here, "java", `lib-${JAVA_ENV.PULSAR_VER}`, "*");
/** The class path of the official client of Pulsar 5. */
export const v5Libraries: string = join(cache, "v5", V5_ENV.PULSAR_VER, "lib", "*");

/**
 * The cases of an official client. The program runs those whose names contain one of its arguments, and prints
 * `ok NAME` or `FAIL NAME reason` for each. With `-l`, it only prints their names.
 */
export interface Program {
  readonly command: readonly [string, ...string[]];
  readonly env?: Readonly<Record<string, string>>;
  /** Downloads and compiles what is missing. */
  prepare(): Promise<void>;
}

/** Runs a script under a lock, because test files that run at the same time prepare the same programs. */
function exclusively(lock: string, script: readonly string[], env: Program["env"] = {}): Promise<void> {
  mkdirSync(cache, { recursive: true });
  return must("flock", [join(cache, `${lock}.lock`), "bash", ...script], { env, onLine: () => undefined });
}

const makeKeys = (): Promise<void> => exclusively("keys", [join(here, "keys.sh")]);

const venv = join(cache, "venv");
/** The Python interpreter with the official client. */
export const pythonCommand: string = join(venv, "bin", "python");

export const python: Program = {
  command: [pythonCommand, join(here, "python", "conf.py")],
  async prepare() {
    await makeKeys();
    await exclusively("python", [join(here, "python", "install.sh"), venv]);
  },
};

export const java: Program = {
  command: ["bash", join(here, "java", "run.sh")],
  env: JAVA_ENV,
  async prepare() {
    await makeKeys();
    // Listing the cases compiles the program and downloads its dependencies.
    await exclusively("maven", [join(here, "java", "run.sh"), "-l"], JAVA_ENV);
  },
};

export const javaV5: Program = {
  command: ["bash", join(here, "v5", "run.sh")],
  env: V5_ENV,
  prepare: () => exclusively("maven", [join(here, "v5", "run.sh"), "-l"], V5_ENV),
};

const goProgram = join(cache, "go-cases");

export const go: Program = {
  command: [goProgram],
  prepare: () => exclusively("go", [join(here, "go", "build.sh"), goProgram]),
};
