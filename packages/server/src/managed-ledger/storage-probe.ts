import type { BookKeeperClient } from "../bookkeeper/client/bookkeeper-client.ts";
import { BookKeeperError } from "../bookkeeper/client/bookkeeper-error.ts";
import type { QuorumSizes } from "../bookkeeper/client/ledger-metadata.ts";
import type { LedgerWriter } from "../bookkeeper/client/ledger-writer.ts";
import { propertiesOf } from "./ledger-properties.ts";

/** No managed ledger has this name, so auto-recovery deletes a ledger that a crash leaves behind. */
const LEDGER_NAME = "healthcheck";

/** Stores a message in a new ledger, reads it from the bookies, and deletes the ledger. */
export class StorageProbe {
  readonly #bookkeeper: BookKeeperClient;
  #writer: LedgerWriter | undefined;
  #step: "create" | "write" | "read" | "delete" = "create";

  constructor(bookkeeper: BookKeeperClient) {
    this.#bookkeeper = bookkeeper;
  }

  /** Describes what the probe is waiting for. */
  get obstacle(): string {
    if (this.#step === "create" || this.#step === "delete") return "the metadata store did not answer";
    const silent = this.#bookies.filter((id) => this.#bookkeeper.pool.link(id).inFlight > 0);
    return `the bookies ${(silent.length > 0 ? silent : this.#bookies).join(", ")} did not ${this.#step} a message`;
  }

  /** Rejects if a step fails. */
  async run(sizes: QuorumSizes): Promise<void> {
    const properties = propertiesOf({ ledgerName: LEDGER_NAME });
    const writer = await this.#bookkeeper.createLedger({ properties, ...sizes });
    this.#writer = writer;
    try {
      this.#step = "write";
      const message = new TextEncoder().encode(LEDGER_NAME);
      await new Promise((onAcknowledged, onFailed) => writer.append(message, { onAcknowledged, onFailed }));
      this.#step = "read";
      // Ask all bookies at once, because a silent one must not delay the result.
      await Promise.any(this.#bookies.map((id) => this.#read(id, writer.ledgerId))).catch(({ errors }) => {
        throw errors[0];
      });
    } finally {
      this.#step = "delete";
      writer.abandon();
      await this.#bookkeeper.deleteLedger(writer.ledgerId).catch((error: unknown) => {
        if (BookKeeperError.from(error).code !== "NoSuchLedger") throw error;
      });
    }
  }

  /** Stops waiting for the write. */
  abandon(): void {
    this.#writer?.abandon();
  }

  get #bookies(): readonly string[] {
    return this.#writer?.metadata.fragments.at(-1)?.bookies ?? [];
  }

  async #read(bookie: string, ledgerId: number): Promise<void> {
    const { pool } = this.#bookkeeper;
    const answer = await pool
      .link(bookie)
      .call((requestId) => ({ type: "read", requestId, ledgerId, entryIds: [0], fence: false }));
    const entry = typeof answer !== "string" && answer.type === "entries" ? answer.entries[0] : undefined;
    if (entry === undefined || !pool.digest.matches(entry)) throw new Error("no bookie returned the stored message");
  }
}
