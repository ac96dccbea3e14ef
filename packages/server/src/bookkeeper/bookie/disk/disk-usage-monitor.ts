import type { Clock, Disk, Timer } from "@pulsewire/runtime";
import type { Bookie } from "../bookie.ts";
import type { DiskUsage } from "../disk-space.ts";
import type { LedgerStorage } from "../ledger-storage.ts";
import { StorageError } from "../storage-error.ts";
import type { BookieSettings } from "../storage-settings.ts";

export interface DiskUsageMonitorOptions {
  clock: Clock;
  disk: Disk;
  bookie: Pick<Bookie, "setReadOnly"> & { readonly storage: Pick<LedgerStorage, "failure"> };
  settings: Pick<BookieSettings, "diskUsageThreshold" | "diskUsageLwmThreshold" | "diskCheckInterval">;
  onError: (error: unknown) => void;
  /** Called with a message when the disk has free space again. */
  onRecovered: (message: string) => void;
  /** Called after each check that finds the disk full. */
  onFull?: () => void;
  /** The monitors of all bookies that can share the disk. The monitor adds itself. Default: no others. */
  group?: Set<DiskUsageMonitor>;
}

/** Makes a bookie read-only while its disk is nearly full or its storage cannot write. */
export class DiskUsageMonitor implements Disposable {
  readonly #options: DiskUsageMonitorOptions;
  readonly #ticker: Timer;
  #usage: DiskUsage | undefined;
  #full = false;
  /** Whether the folder has been deleted or moved. Writes to its open files succeed, but no start would find them. */
  #isGone = false;
  #stopped = false;
  #checking = false;
  #checksAgain = false;

  constructor(options: DiskUsageMonitorOptions) {
    this.#options = options;
    this.#ticker = options.clock.setTicker(options.settings.diskCheckInterval, () => this.check());
    options.group?.add(this);
  }

  /** The result of the last check. */
  get usage(): DiskUsage | undefined {
    return this.#usage;
  }

  /** Checks the disk usage immediately. */
  check(): void {
    if (this.#stopped || this.#isGone) return;
    this.#checksAgain = this.#checking;
    if (this.#checking) return;
    this.#checking = true;
    this.#check()
      .catch((error: unknown) => this.#failed(error))
      .finally(() => {
        this.#checking = false;
        if (this.#checksAgain) this.check();
      });
  }

  /** Makes the bookie read-only or writable, depending on its disk and its storage. */
  update(): void {
    if (this.#stopped) return;
    const { bookie, onError } = this.#options;
    bookie.setReadOnly(this.#full || this.#isGone || bookie.storage.failure !== undefined).catch(onError);
  }

  [Symbol.dispose](): void {
    this.#stopped = true;
    this.#ticker.cancel();
    this.#options.group?.delete(this);
  }

  async #check(): Promise<void> {
    const { disk, settings, onFull, group = [this] } = this.#options;
    this.#usage = await disk.usage();
    const { usedBytes, totalBytes } = this.#usage;
    const share = totalBytes === 0 ? 0 : usedBytes / totalBytes;
    // Bookies of one disk must agree, although they check at different times. If only some of them were read-only, a
    // ledger could be created neither on the writable ones nor on the others.
    const wasAnyFull = [...group].some((monitor) => monitor.#full);
    const { diskUsageThreshold: high, diskUsageLwmThreshold: low } = settings;
    const isFull = share >= (wasAnyFull ? Math.min(low, high) : high);
    if (isFull !== this.#full) {
      this.#change(isFull, `${Math.floor(share * 1000) / 10} %`);
      for (const monitor of group) if (monitor.#full !== isFull) monitor.check();
    }
    if (isFull && !this.#stopped) onFull?.();
  }

  #failed(cause: unknown): void {
    this.#isGone = (cause as { code?: unknown }).code === "ENOENT";
    if (this.#isGone) this.update();
    const detail = "the folder is missing; the bookie is read-only until the next start";
    this.#options.onError(this.#isGone ? new StorageError("Failed", detail, { cause }) : cause);
  }

  #change(isFull: boolean, percent: string): void {
    const { onError, onRecovered, settings } = this.#options;
    this.#full = isFull;
    this.update();
    if (isFull) {
      const limit = `diskUsageThreshold is ${settings.diskUsageThreshold}`;
      const detail = `the disk is full (${percent} used, and ${limit}); the bookie is read-only until space is free`;
      onError(new StorageError("Failed", detail));
    } else onRecovered(`the disk has free space again (${percent} used)`);
  }
}
