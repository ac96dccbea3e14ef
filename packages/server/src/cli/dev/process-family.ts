import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import type { Clock } from "@pulsewire/runtime";

/** The variable that all processes of a command inherit. It identifies them after their parent has ended. */
export const FAMILY_VARIABLE = "PULSEWIRE_DEV_ID";

/** Time in ms between SIGTERM and SIGKILL. */
const END_MS = 10_000;
const LOOK_MS = 50;

interface Listed {
  readonly pid: number;
  readonly parent: number;
  /** The session on Linux, and the process group elsewhere. A daemon has its own. */
  readonly job: number;
  hasVariable(entry: string): boolean;
}

/**
 * The processes that a command has started. They share the process group of this process, because only that group can use
 * the terminal. So the group cannot be signalled as a whole. A daemon whose parent has ended, such as a browser, is no member.
 * On Windows, a family has no members.
 */
export class ProcessFamily {
  readonly id: string;
  readonly #clock: Clock;

  constructor(id: string, clock: Clock) {
    this.id = id;
    this.#clock = clock;
  }

  /** Sends a signal to all members, and to a process of the command that can have cleared its environment. */
  signal(signal: NodeJS.Signals, root?: number): void {
    for (const pid of this.#members(root)) {
      try {
        process.kill(pid, signal);
      } catch {
        // The process has just ended, or belongs to another user.
      }
    }
  }

  /** Resolves with true when no member is left, or with false after a time. */
  async endsWithin(timeMs: number): Promise<boolean> {
    const untilMs = this.#clock.monotonicMs() + timeMs;
    while (this.#members().size > 0) {
      if (this.#clock.monotonicMs() >= untilMs) return false;
      await new Promise<void>((resolve) => this.#clock.setTimer(LOOK_MS, resolve));
    }
    return true;
  }

  /** Asks all members to end, and kills those that do not. */
  async end(): Promise<void> {
    this.signal("SIGTERM");
    if (!(await this.endsWithin(END_MS))) this.signal("SIGKILL");
  }

  #members(root?: number): Set<number> {
    const all = listProcesses();
    const job = all.find(({ pid }) => pid === process.pid)?.job;
    const marked = all.filter((one) => one.job === job && one.hasVariable(`${FAMILY_VARIABLE}=${this.id}`));
    const members = new Set([...(root === undefined ? [] : [root]), ...marked.map(({ pid }) => pid)]);
    for (const member of members) for (const { pid, parent } of all) if (parent === member) members.add(pid);
    return members;
  }
}

/** Returns the running processes. Small Linux images have no `ps`. */
function listProcesses(): Listed[] {
  if (process.platform === "win32") return [];
  if (process.platform !== "linux") return listWithPs();
  return readdirSync("/proc").flatMap((name) => {
    const stat = /^\d+$/.test(name) ? readOfProcess(name, "stat") : "";
    // The name of the program comes first, in parentheses, and can contain anything.
    const [state, parent, , session] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    if (session === undefined || state === "Z") return [];
    const hasVariable = (entry: string): boolean => readOfProcess(name, "environ").split("\0").includes(entry);
    return { pid: Number(name), parent: Number(parent), job: Number(session), hasVariable };
  });
}

/** Returns an empty text if the process has ended, or belongs to another user. */
function readOfProcess(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, "latin1");
  } catch {
    return "";
  }
}

function listWithPs(): Listed[] {
  const args = ["axeww", "-o", "pid=,ppid=,pgid=,stat=,command="];
  const { stdout } = spawnSync("ps", args, { encoding: "latin1", maxBuffer: 2 ** 28 });
  return (stdout ?? "").split("\n").flatMap((line) => {
    const [pid, parent, group, state, ...words] = line.trim().split(/ +/);
    if (state === undefined || state.startsWith("Z")) return [];
    const hasVariable = (entry: string): boolean => words.includes(entry);
    return { pid: Number(pid), parent: Number(parent), job: Number(group), hasVariable };
  });
}
