import { CLIENT_MUTATIONS } from "./client-mutations.ts";
import type { Mutation } from "./mutation.ts";
import { OFFLOAD_MUTATIONS } from "./offload-mutations.ts";
import { QUEUE_MUTATIONS } from "./queue-mutations.ts";
import { REGION_MUTATIONS } from "./region-mutations.ts";
import { SCALABLE_MUTATIONS } from "./scalable-mutations.ts";
import { TRANSACTION_MUTATIONS } from "./transaction-mutations.ts";
import { WORKER_MUTATIONS } from "./worker-mutations.ts";

const WRITER = "packages/server/src/bookkeeper/client/ledger-writer.ts";
const RECOVERY = "packages/server/src/bookkeeper/client/ledger-recovery.ts";
const LEDGER_STORE = "packages/server/src/bookkeeper/client/ledger-metadata-store.ts";
const BOOKIE = "packages/server/src/bookkeeper/bookie";
const MANAGED_LEDGER = "packages/server/src/managed-ledger";

/** Known ways to break the cluster, each of which the simulation has to find. */
export const MUTATIONS: readonly Mutation[] = [
  {
    name: "acknowledge at Qa − 1",
    breaks: "an entry is acknowledged after one confirmation too few",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: WRITER,
        from: "this.#ackQuorum = this.metadata.ackQuorum;",
        to: "this.#ackQuorum = Math.max(1, this.metadata.ackQuorum - 1);",
      },
    ],
  },
  {
    name: "acknowledge out of order",
    breaks: "an entry is acknowledged before earlier entries have enough confirmations",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: WRITER,
        from: "if (add === undefined || add.copies < this.#ackQuorum) return;",
        to: "if (add === undefined) return;",
      },
    ],
  },
  {
    name: "fence too few bookies",
    breaks: "recovery fences one bookie too few and reads without fencing",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: RECOVERY,
        from: "    const { bookies } = lastFragment(metadata);\n    const answers",
        to:
          "    const few = Math.max(1, metadata.writeQuorum - metadata.ackQuorum);\n" +
          "    const bookies = lastFragment(metadata).bookies.slice(0, few);\n    const answers",
      },
      { file: RECOVERY, from: "entryIds: [entryId], fence: true", to: "entryIds: [entryId], fence: false" },
    ],
  },
  {
    name: "accept fenced entries",
    breaks: "a bookie accepts entries for a fenced ledger",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${BOOKIE}/ledgers/ledger-table.ts`,
        from: 'if (ledger !== undefined && ledger.fenced !== "no") return "LedgerFenced";',
        to: "",
      },
    ],
  },
  {
    name: "recovery stops at the LAC",
    breaks: "recovery ignores entries after the last add confirmed",
    of: "storage",
    seedsMax: 60,
    edits: [{ file: RECOVERY, from: "await this.#rewriteFrom(ledger, lac + 1, writer);", to: "" }],
  },
  {
    name: "recovery trusts a single bookie",
    breaks: "recovery ends the ledger before an entry that a single bookie lacks",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: RECOVERY,
        from: "const absentEnough = metadata.writeQuorum - metadata.ackQuorum + 1;",
        to: "const absentEnough = 1;",
      },
    ],
  },
  {
    name: "recovery copies nothing",
    breaks: "recovery closes the ledger without copying its last entries to all bookies",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: WRITER,
        from: "    const links = this.#links;\n    const first = add.entry.entryId % links.length;",
        to:
          "    if (this.recovery) {\n      for (let i = 0; i < this.#writeQuorum; i++) add.addCopy(i);\n" +
          "      queueMicrotask(() => this.#acknowledge());\n      return;\n    }\n" +
          "    const links = this.#links;\n    const first = add.entry.entryId % links.length;",
      },
    ],
  },
  {
    name: "close at the wrong entry",
    breaks: "a ledger is closed at the last sent entry instead of the last acknowledged one",
    of: "storage",
    seedsMax: 60,
    edits: [{ file: WRITER, from: "lastEntryId: this.#lastConfirmed,", to: "lastEntryId: this.#nextEntryId - 1," }],
  },
  {
    name: "pending entries are not resent",
    breaks:
      "after an ensemble change, new bookies do not receive the pending entries, and old confirmations count for them",
    of: "storage",
    seedsMax: 60,
    edits: [
      { file: WRITER, from: "add.removeCopy(place);\n        (this.#links[slot] as BookieLink).add(add);", to: "" },
    ],
  },
  {
    name: "fragment starts at the wrong entry",
    breaks: "a new fragment starts after the last sent entry instead of the last acknowledged one",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: WRITER,
        from: "{ firstEntryId: this.#lastConfirmed + 1, bookies: ensemble }",
        to: "{ firstEntryId: this.#nextEntryId, bookies: ensemble }",
      },
    ],
  },
  {
    name: "ledger list without CAS",
    breaks: "a broker overwrites a ledger list that another broker has changed",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${MANAGED_LEDGER}/managed-ledger-record.ts`,
        from: "encodeJson(record), { expectedVersion: this.#version });",
        to: "encodeJson(record));",
      },
      {
        file: "packages/server/src/metadata/metadata-state.ts",
        from: "for (const { key, expectedVersion } of writes) this.#checkVersion(key, expectedVersion);",
        to: "",
      },
    ],
  },
  {
    name: "cursor without CAS",
    breaks: "a broker overwrites a cursor that another broker has changed",
    of: "storage",
    seedsMax: 200,
    edits: [
      {
        file: `${MANAGED_LEDGER}/cursor/cursor-store.ts`,
        from: "const put = { expectedVersion: this.#version };",
        to: "const put = {};",
      },
    ],
  },
  {
    name: "reuse a ledger id",
    breaks: "every fourth ledger gets the id of the previous one",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: LEDGER_STORE,
        from: "return this.#try(() => this.#store.nextSequence(LEDGER_ID_KEY));",
        to: "const id = await this.#try(() => this.#store.nextSequence(LEDGER_ID_KEY));\n    return id % 4 === 3 ? id - 1 : id;",
      },
      {
        file: LEDGER_STORE,
        from: "this.#store.put(ledgerKey(ledgerId), value, { expectedVersion: -1 })",
        to: "this.#store.put(ledgerKey(ledgerId), value)",
      },
    ],
  },
  {
    name: "read past the LAC",
    breaks: "readers receive entries before they are acknowledged",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${MANAGED_LEDGER}/append-log.ts`,
        from: "ledger.writer.append(append.data, append);",
        to:
          "const entryId = ledger.writer.append(append.data, append);\n    const { slot } = ledger;\n" +
          "    if (entryId >= 0) {\n      slot.entries++;\n      this.#options.entries.added(new Entry(slot.ledgerId, entryId, append.data));\n" +
          "      this.#lastConfirmed = { ledgerId: slot.ledgerId, entryId };\n      this.#options.onAdvanced();\n    }",
      },
      {
        file: `${MANAGED_LEDGER}/append-log.ts`,
        from: "    this.#list.grow(ledger.slot, append.data.length);\n    this.#lastConfirmed = position;",
        to: "",
      },
    ],
  },
  {
    name: "forget a failed ledger",
    breaks: "a ledger stays open if its writer failed and the next ledger could not be created",
    of: "storage",
    seedsMax: 200,
    edits: [
      {
        file: `${MANAGED_LEDGER}/append-log.ts`,
        from: 'this.#state = { kind: "writerless", ledger, retryAtMs, error };',
        to: 'this.#state = { kind: "writerless", ledger: undefined, retryAtMs, error };',
      },
    ],
  },
  {
    name: "trim one ledger too many",
    breaks: "the ledger that the slowest cursor still needs is deleted",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${MANAGED_LEDGER}/retention.ts`,
        from: "if (slowest !== undefined && comparePositions(slowest, end) < 0) break;",
        to: "if (slowest !== undefined && slowest.ledgerId < end.ledgerId) break;",
      },
    ],
  },
  {
    name: "lose a range",
    breaks: "a cursor is stored without its last range of acknowledged entries",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${MANAGED_LEDGER}/cursor/acked-entries.ts`,
        from: "result.push({ ledgerId, runs });",
        to: "result.push({ ledgerId, runs: runs.slice(0, -2) });",
      },
    ],
  },
  {
    name: "skip the fsync",
    breaks: "a bookie confirms entries before its journal is synced",
    of: "storage",
    seedsMax: 60,
    edits: [
      { file: `${BOOKIE}/journal/journal.ts`, from: "this.#file.appendDurably(bytes", to: "this.#file.append(bytes" },
    ],
  },
  {
    name: "forget the fence in a crash",
    breaks: "a bookie confirms a fence before its journal is synced",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${BOOKIE}/disk/disk-ledger-storage.ts`,
        from: 'return this.#record(RecordKind.Fence, ledgerId).then(() => {\n      ledger.fenced = "durable";\n    });',
        to: 'ledger.fenced = "durable";',
      },
    ],
  },
  {
    name: "drop the torn-tail check",
    breaks: "after a crash, a bookie keeps half a record at the end of its journal",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: `${BOOKIE}/journal/journal-replay.ts`,
        from: "return file.truncate(offset);",
        to: "return;",
      },
    ],
  },
  {
    name: "skip the fsync of entry logs",
    breaks: "a checkpoint deletes journal files before the entry logs are synced",
    of: "storage",
    seedsMax: 60,
    edits: [{ file: `${BOOKIE}/entry-log/entry-logs.ts`, from: "    await this.#current?.file.sync();\n", to: "" }],
  },
  {
    name: "report missing copies as restored",
    breaks: "auto-recovery marks a ledger as restored without copying its entries",
    of: "cluster",
    seedsMax: 30,
    edits: [
      {
        file: "packages/server/src/bookkeeper/recovery/fragment-replicator.ts",
        from: "if (ids.size === 0) return;",
        to: "if (ids.size >= 0) return;",
      },
    ],
  },
  {
    name: "confirm acknowledgements too early",
    breaks: "a broker confirms an acknowledgement before it is stored",
    of: "cluster",
    seedsMax: 30,
    edits: [
      {
        file: "packages/server/src/broker/connection/commands/ack.ts",
        from: "await connection.consumers.get(body.consumerId)?.consumer.flushAcknowledgements();",
        to: "",
      },
    ],
  },
  {
    name: "store a duplicate",
    breaks: "a topic with deduplication stores a message twice",
    of: "cluster",
    seedsMax: 60,
    edits: [
      {
        file: "packages/server/src/broker/topic/publishing/deduplication.ts",
        from: "if (pushed !== undefined && sequenceId <= pushed) {",
        to: "if (pushed !== undefined && sequenceId < 0) {",
      },
    ],
  },
  {
    name: "keep orphaned ledgers",
    breaks: "orphaned ledgers are never deleted",
    of: "storage",
    seedsMax: 60,
    edits: [
      {
        file: "packages/server/src/bookkeeper/recovery/orphan-collector.ts",
        from: 'if ((await lists.lookUp(ledgerId, metadata.properties)) !== "orphan") return "none";',
        to: 'if ((await lists.lookUp(ledgerId, metadata.properties)) !== "gone" as never) return "none";',
      },
    ],
  },
  {
    name: "delete orphans without fencing",
    breaks: "an orphaned ledger is deleted while a broker can still write to it",
    of: "storage",
    seedsMax: 200,
    edits: [
      {
        file: "packages/server/src/bookkeeper/recovery/orphan-collector.ts",
        from: "const fenced = await bookkeeper.fenceLedger(ledgerId);",
        to: "const fenced = await bookkeeper.readMetadata(ledgerId);",
      },
      {
        file: "packages/server/src/bookkeeper/bookie/ledgers/ledger-table.ts",
        from: 'if (this.#deleted.has(ledgerId)) return "NoSuchLedger";',
        to: "",
      },
    ],
  },
  {
    name: "delete orphans without a second check",
    breaks: "a ledger is deleted although a topic has listed it in the meantime",
    of: "storage",
    seedsMax: 200,
    edits: [
      {
        file: "packages/server/src/bookkeeper/recovery/orphan-collector.ts",
        from: 'if ((await lists.lookUp(ledgerId, fenced.metadata.properties)) !== "orphan") return "none";',
        to: "",
      },
    ],
  },
  ...TRANSACTION_MUTATIONS,
  ...OFFLOAD_MUTATIONS,
  ...REGION_MUTATIONS,
  ...SCALABLE_MUTATIONS,
  ...WORKER_MUTATIONS,
  ...QUEUE_MUTATIONS,
  ...CLIENT_MUTATIONS,
  {
    name: "back up the metadata after the bookies",
    breaks: "the metadata of a backup refers to entries that its bookies lack",
    of: "cluster",
    seedsMax: 200,
    edits: [
      {
        file: "packages/server/src/bookkeeper/bookie/disk/take-snapshots.ts",
        from: "return { metadata, bookies };",
        to: "return { metadata: freezeMetadata(), bookies };",
      },
    ],
  },
];
