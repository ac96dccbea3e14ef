import { decodeBatch, parseEntry } from "@pulsewire/protocol";
import type { Messenger } from "@pulsewire/runtime";
import type { AddRequest } from "../../../packages/server/src/bookkeeper/wire/messages.ts";
import type { MetadataStore } from "../../../packages/server/src/metadata/index.ts";
import { NEVER } from "../workers/worker-history.ts";
import { type Ledger, type Life, placeOf, type Stored } from "./client-history.ts";
import { type ClientWorld, EPOCH_MS } from "./client-world.ts";

const LEDGER_LIST = /^\/managed-ledgers\/public\/default\/persistent\/([a-z][^/]*)$/;
const CURSOR = /^\/managed-ledgers\/public\/default\/persistent\/([a-z][^/]*)\/([^/]+)$/;

interface Written {
  readonly data: Uint8Array;
  readonly atMs: number;
}

/** Records everything that a cluster stores, also what it deletes later, from its writes to the bookie and the metadata. */
export class StorageWatch {
  readonly #world: ClientWorld;
  readonly #cluster: string;
  readonly #subscriptionsOf: (partition: string) => string[];
  readonly #current = new Map<string, Life>();
  readonly #entries = new Map<Ledger, Written[]>();
  readonly #writable = new Map<number, Written[]>();

  constructor(world: ClientWorld, cluster: string, subscriptionsOf: (partition: string) => string[]) {
    this.#world = world;
    this.#cluster = cluster;
    this.#subscriptionsOf = subscriptionsOf;
  }

  watchMessenger(messenger: Messenger): Messenger {
    return {
      attach: (node, receive) => messenger.attach(node, receive),
      send: (from, to, message) => {
        const request = message as AddRequest;
        for (const { ledgerId, entryId, payload } of request.type === "add" ? request.entries : []) {
          const entries = this.#writable.get(ledgerId);
          if (entries !== undefined) entries[entryId] ??= { data: new Uint8Array(payload), atMs: this.#world.nowMs };
        }
        return messenger.send(from, to, message);
      },
    };
  }

  watchMetadata(session: MetadataStore): MetadataStore {
    const put = session.put.bind(session);
    const putAll = session.putAll.bind(session);
    const remove = session.delete.bind(session);
    session.put = async (key, value, options) => {
      const result = await put(key, value, options);
      this.#onPut(key, value);
      return result;
    };
    session.putAll = async (writes) => {
      await putAll(writes);
      for (const { key, value } of writes) this.#onPut(key, value);
    };
    session.delete = async (key, version) => {
      await remove(key, version);
      const life = this.#current.get(LEDGER_LIST.exec(key)?.[1] ?? "");
      if (life !== undefined) this.#end(life);
    };
    return session;
  }

  /** Records that the cluster has lost all its data. */
  onWiped(): void {
    for (const life of this.#current.values()) this.#end(life);
  }

  /** Brings the messages of the history up to date. */
  decode(): void {
    for (const life of this.#world.history.lives)
      if (life.cluster === this.#cluster) life.messages = this.#messagesOf(life);
  }

  #onPut(key: string, value: Uint8Array): void {
    const [, subscribed = "", subscription = ""] = CURSOR.exec(key) ?? [];
    const times = this.#current.get(subscribed)?.subscribedMs;
    if (times?.has(subscription) === false) times.set(subscription, this.#world.nowMs);
    const partition = LEDGER_LIST.exec(key)?.[1];
    if (partition === undefined) return;
    const life = this.#current.get(partition) ?? this.#begin(partition);
    const listed: { ledgerId: number; entries: number }[] = JSON.parse(new TextDecoder().decode(value)).ledgers;
    for (const { ledgerId } of listed.filter((one) => !this.#writable.has(one.ledgerId))) {
      const ledger = { ledgerId, removedMs: NEVER, overtaken: [] };
      const entries: Written[] = [];
      life.ledgers.push(ledger);
      this.#entries.set(ledger, entries);
      this.#writable.set(ledgerId, entries);
    }
    // A recovery can close a ledger before its last written entry.
    for (const { ledgerId, entries } of listed.slice(0, -1)) this.#writable.get(ledgerId)?.splice(entries);
    for (const ledger of life.ledgers) {
      if (ledger.removedMs < NEVER || listed.some(({ ledgerId }) => ledgerId === ledger.ledgerId)) continue;
      ledger.removedMs = this.#world.nowMs;
      ledger.overtaken = this.#subscriptionsOf(partition);
    }
  }

  #begin(partition: string): Life {
    const { nowMs, history } = this.#world;
    const span = { fromMs: nowMs, untilMs: NEVER };
    const life: Life = {
      ...span,
      cluster: this.#cluster,
      partition,
      ledgers: [],
      subscribedMs: new Map(),
      messages: [],
    };
    history.lives.push(life);
    this.#current.set(partition, life);
    return life;
  }

  #end(life: Life): void {
    life.untilMs = this.#world.nowMs;
    for (const ledger of life.ledgers) {
      ledger.removedMs = Math.min(ledger.removedMs, life.untilMs);
      this.#writable.delete(ledger.ledgerId);
    }
    this.#current.delete(life.partition);
  }

  #messagesOf(life: Life): Stored[] {
    const messages: Stored[] = [];
    const chunked = new Map<string, { ledger: Ledger; begunMs: number; chunks: number }>();
    for (const ledger of life.ledgers) {
      this.#entries.get(ledger)?.forEach(({ data, atMs }, entryId) => {
        const { metadata, payload } = parseEntry(data);
        const { uuid = "", chunkId = 0, numChunksFromMsg = 1, numMessagesInBatch: count } = metadata;
        if (chunkId === 0) chunked.set(uuid, { ledger, begunMs: atMs, chunks: 0 });
        const first = chunked.get(uuid);
        if (first?.chunks !== chunkId || ++first.chunks < numChunksFromMsg) return;
        const parts = count === undefined ? [{ metadata, payload }] : decodeBatch(payload, count);
        for (const [batchIndex, part] of parts.entries()) {
          messages.push({
            life,
            index: messages.length,
            ledger: first.ledger,
            label: part.metadata.properties[0]?.value ?? "",
            place: placeOf({ ledgerId: ledger.ledgerId, entryId, batchIndex }),
            key: part.metadata.partitionKey ?? "",
            isTombstone: part.payload.length === 0,
            publishedMs: metadata.publishTime - EPOCH_MS,
            begunMs: first.begunMs,
            storedMs: atMs,
          });
        }
      });
    }
    return messages;
  }
}
