// A lock between the processes that work in one clone. Imports only Node's own modules, because the installation uses it.
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

const RENEWAL_MS = 1000;
/** A claim expires if it is not renewed, because a process id can be used again or belong to another machine. */
const EXPIRY_MS = 60_000;
const machine = encodeURIComponent(hostname());

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code !== "ESRCH";
  }
}

function isValid(folder, claim) {
  const [pid, host] = claim.split("@");
  const renewedMs = statSync(join(folder, claim), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return Date.now() - renewedMs < EXPIRY_MS && (host !== machine || isRunning(Number(pid)));
}

/**
 * Runs `work` while no other process does so for the same name. Each process writes a claim, and continues if it then
 * finds no other. The claim of a killed process is ignored, so no process has to remove it.
 * @param onWait Called once if another process has the lock.
 */
export async function exclusively(name, work, onWait = () => undefined) {
  const folder = join(import.meta.dirname, "..", ".cache", "locks", name);
  const own = `${process.pid}@${machine}`;
  const claim = () => writeFileSync(join(folder, own), "");
  const release = () => rmSync(join(folder, own), { force: true });
  mkdirSync(folder, { recursive: true });
  for (let attempt = 0; ; attempt++) {
    claim();
    if (!readdirSync(folder).some((other) => other !== own && isValid(folder, other))) break;
    release();
    if (attempt === 0) onWait();
    await setTimeout(50 + Math.random() * 200);
  }
  const renewal = setInterval(claim, RENEWAL_MS);
  try {
    return await work();
  } finally {
    clearInterval(renewal);
    release();
  }
}
