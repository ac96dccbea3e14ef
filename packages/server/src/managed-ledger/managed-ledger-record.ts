import { type KeyWrite, MetadataError, type MetadataStore } from "../metadata/metadata-store.ts";
import { fromMetadataError, ManagedLedgerError } from "./managed-ledger-error.ts";
import type { Position } from "./position.ts";
import type { OffloadRecord } from "./tiered/offload-options.ts";

/**
 * A ledger in the list of a managed ledger. The number of entries and the size of the last ledger are set when it is
 * closed.
 */
export interface LedgerRecord {
  ledgerId: number;
  entries: number;
  sizeBytes: number;
  createdMs: number;
  closedAtMs?: number;
  offload?: OffloadRecord;
}

/** The metadata of a managed ledger. */
export interface ManagedLedgerRecord {
  ledgers: readonly LedgerRecord[];
  terminatedAt?: Position;
  /**
   * The index of the last message when the record was stored, or -1. Only the last ledger can have later messages.
   * Missing if indexes have never been enabled.
   */
  lastIndex?: number;
  /** For a shadow: the last ledger of its source, as it was when the shadow was created. */
  inherited?: Pick<LedgerRecord, "ledgerId" | "entries" | "sizeBytes">;
}

/** Returns a copy of the list with another copy in tiered storage for one ledger. */
export function withOffload(
  ledgers: readonly LedgerRecord[],
  ledgerId: number,
  offload: OffloadRecord | undefined,
): LedgerRecord[] {
  return ledgers.map((ledger) => {
    if (ledger.ledgerId !== ledgerId) return ledger;
    const { offload: _before, ...others } = ledger;
    return offload === undefined ? others : { ...others, offload };
  });
}

export const MANAGED_LEDGERS_KEY = "/managed-ledgers";

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

export function encodeJson(value: unknown): Uint8Array {
  return utf8.encode(JSON.stringify(value));
}

export function decodeJson<T>(bytes: Uint8Array): T {
  return JSON.parse(fromUtf8.decode(bytes)) as T;
}

/**
 * Returns a managed ledger's key in the metadata.
 * @param name `tenant/namespace/domain/topic`, with the topic URL-encoded.
 */
export function managedLedgerKey(name: string): string {
  return `${MANAGED_LEDGERS_KEY}/${name}`;
}

/**
 * Stores a managed ledger's record. Each write expects the version that this broker last read or wrote, so it fails
 * with `BadVersion` if another broker has taken over. All methods reject with a `ManagedLedgerError`.
 */
export class ManagedLedgerRecordStore {
  readonly #metadata: MetadataStore;
  readonly #key: string;
  #version = -1;

  constructor(metadata: MetadataStore, name: string) {
    this.#metadata = metadata;
    this.#key = managedLedgerKey(name);
  }

  async load(): Promise<ManagedLedgerRecord | undefined> {
    try {
      const found = await this.#metadata.get(this.#key);
      this.#version = found?.stat.version ?? -1;
      return found && decodeJson<ManagedLedgerRecord>(found.value);
    } catch (error) {
      throw fromMetadataError(error, this.#key);
    }
  }

  /** Returns whether the record is still the one that this broker last read or wrote. */
  async isCurrent(): Promise<boolean> {
    return (await this.#storedVersion()) === this.#version;
  }

  /** Rejects with `Fenced` if the record exists, and is not the one that this broker last read or wrote. */
  async requireUnchanged(): Promise<void> {
    const version = await this.#storedVersion();
    if (version === this.#version || version === -1) return;
    throw new ManagedLedgerError("Fenced", `${this.#key}: the list of ledgers has changed`);
  }

  async #storedVersion(): Promise<number> {
    try {
      return (await this.#metadata.get(this.#key))?.stat.version ?? -1;
    } catch (error) {
      throw fromMetadataError(error, this.#key);
    }
  }

  async save(record: ManagedLedgerRecord): Promise<void> {
    try {
      const { stat } = await this.#metadata.put(this.#key, encodeJson(record), { expectedVersion: this.#version });
      this.#version = stat.version;
    } catch (error) {
      throw fromMetadataError(error, this.#key);
    }
  }

  /** Returns the write of a record, for a transaction. Call `written` once the transaction has succeeded. */
  writeOf(record: ManagedLedgerRecord): KeyWrite {
    return { key: this.#key, value: encodeJson(record), expectedVersion: this.#version };
  }

  written(): void {
    this.#version++;
  }

  /** Stores a record together with other keys. */
  async saveWith(record: ManagedLedgerRecord, others: readonly KeyWrite[]): Promise<void> {
    try {
      await this.#metadata.putAll([this.writeOf(record), ...others]);
      this.written();
    } catch (error) {
      throw fromMetadataError(error, this.#key);
    }
  }

  async delete(): Promise<void> {
    try {
      await this.#metadata.delete(this.#key, this.#version);
    } catch (error) {
      if (error instanceof MetadataError && error.code === "NotFound") return;
      throw fromMetadataError(error, this.#key);
    }
  }
}
