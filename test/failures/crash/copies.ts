/** Time limit for restoring all copies, in ms. */
const PATIENCE_MS = 60_000;
const LOOK_AGAIN_MS = 100;

interface BookieDamage {
  started: boolean;
  ledgersInLimbo: number;
}

/**
 * Waits until auto-recovery has restored all copies: no ledger is in limbo or lacks a copy, also after a check of all
 * copies. Returns an error if this takes too long.
 */
export async function completeCopies(adminUrl: string): Promise<string[]> {
  const untilMs = performance.now() + PATIENCE_MS;
  let lacking = "";
  for (let checked = false; performance.now() < untilMs;) {
    lacking = await whatIsLacking(adminUrl);
    if (lacking === "" && checked) return [];
    if (lacking === "") checked = (await request(adminUrl, "autorecovery/check_all_ledgers", "PUT")).ok;
    // Check again after missing copies were restored.
    else checked = false;
    await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
  }
  return [`copies are still missing after ${PATIENCE_MS} ms: ${lacking}`];
}

/** Returns the number of entries that the server has copied since its start. */
export async function entriesCopied(adminUrl: string): Promise<number> {
  const metrics = await (await fetch(`${adminUrl}/metrics/`)).text();
  return Number(/^replication_worker_NUM_ENTRIES_WRITTEN\{.*\} (\d+)$/m.exec(metrics)?.[1] ?? 0);
}

async function whatIsLacking(adminUrl: string): Promise<string> {
  const damage = (await (await request(adminUrl, "bookie/damage")).json()) as Record<string, BookieDamage>;
  for (const [id, { started, ledgersInLimbo }] of Object.entries(damage)) {
    if (!started) return `${id} did not start`;
    if (ledgersInLimbo > 0) return `${id} has ${ledgersInLimbo} ledgers in limbo`;
  }
  const marked = await request(adminUrl, "autorecovery/list_under_replicated_ledger");
  return marked.status === 404 ? "" : `ledgers ${await marked.text()} lack copies`;
}

function request(adminUrl: string, path: string, method = "GET"): Promise<Response> {
  return fetch(`${adminUrl}/api/v1/${path}`, { method });
}
