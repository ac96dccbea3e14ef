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
    const pids = new Set([root, ...this.#members(root).map(({ pid }) => pid)]);
    for (const pid of pids) if (pid !== undefined) send(pid, signal);
  }

  /** Ends all members. Gives them `patienceMs` to end by themselves, then sends SIGTERM, and at last SIGKILL. */
  async end(patienceMs = 0): Promise<void> {
    const startMs = this.#clock.monotonicMs();
    const asked = new Set<number>();
    for (let members = this.#members(); members.length > 0; members = this.#members()) {
      const waitedMs = this.#clock.monotonicMs() - startMs;
      if (waitedMs >= patienceMs + END_MS) return this.signal("SIGKILL");
      for (const { pid, parent } of waitedMs < patienceMs ? [] : members) {
        // A watcher forwards the signal, and a second one can abort a drain. So a child waits for the end of its parent.
        if (asked.has(pid) || members.some((other) => other.pid === parent)) continue;
        asked.add(pid);
        send(pid, "SIGTERM");
      }
      await new Promise<void>((resolve) => this.#clock.setTimer(LOOK_MS, resolve, { keepAlive: true }));
    }
  }

  #members(root?: number): Listed[] {
    const all = listProcesses();
    const job = all.find(({ pid }) => pid === process.pid)?.job;
    const entry = `${FAMILY_VARIABLE}=${this.id}`;
    const members = new Set(all.filter((one) => one.pid === root || (one.job === job && one.hasVariable(entry))));
    for (const { pid } of members) for (const one of all) if (one.parent === pid) members.add(one);
    return [...members];
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has just ended, or belongs to another user.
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
