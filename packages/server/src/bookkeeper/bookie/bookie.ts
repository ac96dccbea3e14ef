import { type Clock, isThenable, type Messenger, type NodeId, Serial } from "@pulsewire/runtime";
import { MetadataError, type MetadataStore } from "../../metadata/metadata-store.ts";
import { Registration } from "../../metadata/registration.ts";
import { AVAILABLE_BOOKIES_KEY, READONLY_BOOKIES_KEY } from "../wire/bookie-registration.ts";
import type { LedgerEntry } from "../wire/ledger-entry.ts";
import { ledgerKey } from "../wire/ledger-key.ts";
import type {
  AddRequest,
  BookieRequest,
  BookieResponse,
  DeleteLedgerRequest,
  InspectRequest,
  LimboRequest,
  ReadLacRequest,
  ReadRequest,
} from "../wire/messages.ts";
import type { ResultCode } from "../wire/result-code.ts";
import { GarbageCollector } from "./garbage-collector.ts";
import { inspectCopy } from "./inspect-copy.ts";
import type { AddListener, LedgerStorage } from "./ledger-storage.ts";
import { MemoryLedgerStorage } from "./memory/memory-ledger-storage.ts";

/** Returns whether stored metadata belongs to an open ledger. */
function isOpenLedger(stored: Uint8Array): boolean {
  return (JSON.parse(new TextDecoder().decode(stored)) as { state: string }).state === "OPEN";
}

export interface BookieOptions {
  /** The bookie's name in the messenger and in the metadata, as `host:port`. */
  id: NodeId;
  messenger: Messenger;
  /** The bookie's own metadata session. The bookie remains registered until the session ends. */
  metadata: MetadataStore;
  /** The storage for entries. The bookie closes the storage when it stops. Default: a storage in memory. */
  storage?: LedgerStorage;
  /**
   * The clock for repeated registrations and garbage collections. Default: the bookie does not register again after its
   * session has expired, and does not collect garbage.
   */
  clock?: Clock;
  /** Milliseconds between garbage collections (`gcWaitTime`). 0 disables them. Default: 900,000. */
  gcWaitTimeMs?: number;
  /** Called when a background task fails. The bookie retries the task. */
  onError?: (error: unknown) => void;
}

/** Counters since the start of the bookie. */
export interface BookieStats {
  addedEntries: number;
  addedBytes: number;
  readEntries: number;
  readBytes: number;
  rejectedEntries: number;
}

/** Sends the response to a batch of adds once the batch is stored. */
class PendingAnswer implements AddListener {
  readonly #bookie: Bookie;
  readonly #to: NodeId;
  readonly #requestId: number;

  constructor(bookie: Bookie, to: NodeId, requestId: number) {
    this.#bookie = bookie;
    this.#to = to;
    this.#requestId = requestId;
  }

  onStored(codes: ResultCode | readonly ResultCode[]): void {
    this.#bookie.answer(this.#to, { type: "added", requestId: this.#requestId, codes });
  }
}

/** A storage node. A bookie stores entries, returns them, and rejects entries from the writer of a fenced ledger. */
export class Bookie implements AsyncDisposable {
  readonly id: NodeId;
  readonly storage: LedgerStorage;
  readonly stats: BookieStats = { addedEntries: 0, addedBytes: 0, readEntries: 0, readBytes: 0, rejectedEntries: 0 };
  readonly #messenger: Messenger;
  readonly #metadata: MetadataStore;
  #attachment: Disposable | undefined;
  readonly #options: BookieOptions;
  #registration: Registration | undefined;
  readonly #registrations = new Serial();
  #garbage: GarbageCollector | undefined;
  #readOnly = false;
  #killed = false;
  #unanswered = 0;

  constructor(options: BookieOptions) {
    this.#options = options;
    this.id = options.id;
    this.storage = options.storage ?? new MemoryLedgerStorage();
    this.#messenger = options.messenger;
    this.#metadata = options.metadata;
  }

  /** Whether `kill` was called. */
  get killed(): boolean {
    return this.#killed;
  }

  /** Whether a request waits for its answer. */
  get isBusy(): boolean {
    return this.#unanswered > 0 && this.#attachment !== undefined;
  }

  get readOnly(): boolean {
    return this.#readOnly;
  }

  /** Registers the bookie and starts to accept requests. Rejects with a `MetadataError`. */
  async start(): Promise<void> {
    if (this.#attachment !== undefined) return;
    this.#attachment = this.#messenger.attach(this.id, (from, message) => this.#receive(from, message));
    const { clock, gcWaitTimeMs: waitMs = 900_000, onError = () => undefined } = this.#options;
    if (clock !== undefined) {
      const { storage } = this;
      this.#garbage = new GarbageCollector({ clock, metadata: this.#metadata, storage, waitMs, onError });
      // Collect garbage soon if ledgers are in limbo. Some of them may have been deleted, and auto-recovery does not
      // end the limbo of deleted ledgers.
      if ([...storage.limboIds()].length > 0) this.#garbage.collectSoon();
      const register = (): Promise<void> => this.#registerAgain();
      this.#registration = new Registration({ metadata: this.#metadata, clock, register, onError });
    }
    await this.#register();
  }

  /** Makes the bookie read-only or writable. A read-only bookie accepts only entries that are sent by a recovery. */
  async setReadOnly(readOnly: boolean): Promise<void> {
    if (this.#readOnly === readOnly) return;
    this.#readOnly = readOnly;
    // Do not change the registration of a killed bookie. It expires with the bookie's session.
    if (this.#attachment === undefined) return;
    try {
      await this.#registerAgain();
    } catch (error) {
      if (this.#registration === undefined) throw error;
      this.#registration.again();
    }
  }

  /** Stops the bookie and closes its storage. If the bookie has been killed, only closes the storage. */
  async stop(): Promise<void> {
    const running = this.#attachment !== undefined;
    this.#detach();
    if (running) {
      await this.#unregister(this.#registrationKey()).catch((error: unknown) => {
        // Ignore metadata errors. The registration is deleted when the session ends.
        if (!(error instanceof MetadataError)) throw error;
      });
    }
    await this.storage.close();
  }

  /**
   * Stops responding immediately, as in a crash. The bookie remains registered until its session expires. Its storage
   * stays open, so that the next process of the bookie can use it. Call `stop` to close the storage if the bookie will
   * not be restarted.
   */
  kill(): void {
    this.#killed = true;
    this.#detach();
  }

  /**
   * Deletes the entries of ledgers that no longer exist. Returns the number of these ledgers. Rejects with a
   * `MetadataError`.
   */
  async collectGarbage(): Promise<number> {
    return (await this.#garbage?.collect()) ?? 0;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  answer(to: NodeId, response: BookieResponse): void {
    this.#unanswered--;
    if (this.#attachment !== undefined) this.#messenger.send(this.id, to, response);
  }

  #detach(): void {
    this.#registration?.[Symbol.dispose]();
    this.#garbage?.[Symbol.dispose]();
    this.#attachment?.[Symbol.dispose]();
    this.#attachment = undefined;
  }

  #registrationKey(readOnly = this.#readOnly): string {
    return `${readOnly ? READONLY_BOOKIES_KEY : AVAILABLE_BOOKIES_KEY}/${this.id}`;
  }

  /**
   * Registers the bookie as read-only or writable, and deletes the other registration. Registrations run one after
   * another and use the state at their start. Two concurrent registrations could each delete the key that the other one
   * has written.
   */
  #registerAgain(): Promise<void> {
    return this.#registrations.run(async () => {
      const other = this.#registrationKey(!this.#readOnly);
      await this.#register();
      await this.#unregister(other);
    });
  }

  async #register(): Promise<void> {
    if (this.#attachment === undefined) return;
    await this.#metadata.put(this.#registrationKey(), new Uint8Array(), { ephemeral: true });
  }

  /** Deletes a registration. Rejects with a `MetadataError` if its key may still exist. */
  async #unregister(key: string): Promise<void> {
    try {
      await this.#metadata.delete(key);
    } catch (error) {
      const isRemoved =
        error instanceof MetadataError && (error.code === "NotFound" || error.code === "SessionExpired");
      if (!isRemoved) throw error;
    }
  }

  #receive(from: NodeId, message: unknown): void {
    const request = message as BookieRequest;
    this.#unanswered++;
    if (request.type === "add") this.#add(from, request);
    else if (request.type === "read") this.#run(from, request, this.#read(request));
    else if (request.type === "read-lac") this.#run(from, request, this.#readLac(request));
    else if (request.type === "delete-ledger") this.#run(from, request, this.#deleteLedger(request));
    else if (request.type === "limbo") this.#run(from, request, this.#limbo(request));
    else if (request.type === "inspect") this.#run(from, request, this.#inspect(request));
    // Ignore messages that are not requests, and unknown requests from later versions.
    else this.#unanswered--;
  }

  #add(from: NodeId, request: AddRequest): void {
    if (this.#readOnly && !request.recovery) {
      this.stats.rejectedEntries += request.entries.length;
      this.answer(from, { type: "added", requestId: request.requestId, codes: "ReadOnly" });
      return;
    }
    this.stats.addedEntries += request.entries.length;
    for (const entry of request.entries) this.stats.addedBytes += entry.payload.length;
    if (request.entries.some(({ ledgerId }) => this.storage.mayBeForgotten(ledgerId))) {
      this.#run(from, request, this.#checkAndAdd(from, request));
    } else this.#store(from, request);
  }

  #store(from: NodeId, { entries, recovery, requestId }: AddRequest): void {
    const answer = new PendingAnswer(this, from, requestId);
    if (recovery && this.#readOnly && this.storage.addMissing !== undefined) this.storage.addMissing(entries, answer);
    else this.storage.add(entries, recovery, answer);
  }

  /**
   * Stores entries of ledgers that the bookie does not know. First checks the state of each ledger in the metadata:
   * deletes a ledger that no longer exists, and fences a closed one, because the bookie may have lost its fence.
   */
  async #checkAndAdd(from: NodeId, request: AddRequest): Promise<undefined> {
    const ids = new Set(request.entries.map(({ ledgerId }) => ledgerId));
    for (const ledgerId of ids) {
      if (!this.storage.mayBeForgotten(ledgerId)) continue;
      const ledger = await this.#metadata.get(ledgerKey(ledgerId));
      if (ledger === undefined) await this.storage.delete(ledgerId);
      // Do not fence an open ledger. No recovery can have fenced it yet, because a recovery changes the ledger's state
      // first.
      else if (!isOpenLedger(ledger.value)) await this.storage.fence(ledgerId);
    }
    // Do not store the entries if the bookie has been killed in the meantime. Its next process may already use the
    // storage.
    if (this.#attachment !== undefined) this.#store(from, request);
  }

  /** Responds to a request with the result of `work`. Sends no response if the result is undefined. */
  #run(from: NodeId, request: BookieRequest, work: Promise<BookieResponse | undefined>): void {
    work.then(
      (response) => {
        if (response !== undefined) this.answer(from, response);
      },
      () => this.answer(from, failureOf(request)),
    );
  }

  async #read(request: ReadRequest): Promise<BookieResponse> {
    const { requestId, ledgerId } = request;
    if (request.fence) await this.storage.fence(ledgerId);
    const entries: (LedgerEntry | undefined)[] = [];
    for (const entryId of request.entryIds) {
      const found = this.storage.read(ledgerId, entryId);
      const entry = isThenable(found) ? await found : found;
      if (entry === "StorageFailed") return { type: "entries", requestId, code: entry, entries: [] };
      entries.push(typeof entry === "string" ? undefined : entry);
      if (typeof entry !== "string") this.stats.readBytes += entry.payload.length;
    }
    this.stats.readEntries += entries.length;
    return { type: "entries", requestId, code: "Ok", entries };
  }

  async #readLac(request: ReadLacRequest): Promise<BookieResponse> {
    const { requestId, ledgerId, fence: fenced } = request;
    if (fenced) await this.storage.fence(ledgerId);
    const lac = await this.storage.lastAddConfirmed(ledgerId);
    if (typeof lac === "number") return { type: "lac", requestId, code: "Ok", fenced, lac };
    return { type: "lac", requestId, code: lac, fenced, lac: -1 };
  }

  async #inspect({ requestId, ledgerId, range }: InspectRequest): Promise<BookieResponse> {
    return { type: "inspected", requestId, copy: await inspectCopy(this.storage, ledgerId, range) };
  }

  async #deleteLedger(request: DeleteLedgerRequest): Promise<BookieResponse> {
    await this.storage.delete(request.ledgerId);
    return { type: "deleted", requestId: request.requestId, code: "Ok" };
  }

  async #limbo({ requestId, ledgerId, ended, fence }: LimboRequest): Promise<BookieResponse> {
    const { storage } = this;
    const name = `${this.#metadata.sessionId}.${storage.losses}`;
    if (ended === name) await storage.endLimbo(ledgerId, fence);
    return { type: "limbo", requestId, code: "Ok", limbo: storage.isInLimbo(ledgerId) ? name : undefined };
  }
}

function failureOf(request: BookieRequest): BookieResponse {
  const { requestId } = request;
  const code = "StorageFailed";
  switch (request.type) {
    case "add":
      return { type: "added", requestId, codes: code };
    case "read":
      return { type: "entries", requestId, code, entries: [] };
    case "read-lac":
      return { type: "lac", requestId, code, fenced: false, lac: -1 };
    case "delete-ledger":
      return { type: "deleted", requestId, code };
    case "inspect":
      return { type: "inspected", requestId, copy: undefined };
    case "limbo":
      return { type: "limbo", requestId, code, limbo: undefined };
  }
}

/** Creates and starts a bookie. */
export async function startBookie(options: BookieOptions): Promise<Bookie> {
  const bookie = new Bookie(options);
  await bookie.start();
  return bookie;
}
