import { type Command, CommandType, createFrameDecoder, parseEntry } from "@pulsewire/protocol";
import type { Channel, ClientRuntime } from "@pulsewire/runtime";
import { TransactionWatch } from "./transaction-watch.ts";
import type { Trouble } from "./trouble.ts";
import { type Attachment, entryName, NEVER, type WorkerRecord } from "./worker-history.ts";
import { subscriptionOf, usesTransaction } from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** Returns the runtime of a worker. It records which entries arrive, and when the worker learns that it has lost them. */
export function watchedRuntime(world: WorkerWorld, worker: WorkerRecord, trouble: Trouble): ClientRuntime {
  const runtime = world.runtimeFor(worker.name);
  const { network } = runtime;
  const connect = network.connect.bind(network);
  network.connect = async (address, options) => {
    const channel = await connect(address, options);
    new ArrivalWatch(world, worker).observe(channel);
    trouble.intercept(channel);
    return channel;
  };
  return runtime;
}

/** Reads the frames of one connection without changing them. */
class ArrivalWatch {
  readonly #world: WorkerWorld;
  readonly #worker: WorkerRecord;
  readonly #transactions: TransactionWatch;
  readonly #consumers = new Map<number, { topic: string; attachment?: Attachment }>();

  constructor(world: WorkerWorld, worker: WorkerRecord) {
    this.#world = world;
    this.#worker = worker;
    this.#transactions = new TransactionWatch(world, worker);
  }

  observe(channel: Channel): void {
    const limits = { frameSizeBytesMax: 2 ** 30 };
    const sent = createFrameDecoder({ onFrame: (command) => this.#onSent(command) }, limits);
    const received = createFrameDecoder({ onFrame: (command, bytes) => this.#onReceived(command, bytes) }, limits);
    const write = channel.write.bind(channel);
    const setSink = channel.setSink.bind(channel);
    channel.write = (head, body) => {
      sent.push(head);
      if (body !== undefined) sent.push(body);
      return write(head, body);
    };
    channel.setSink = (sink) =>
      setSink({
        onData: (chunk) => {
          received.push(chunk);
          sink.onData(chunk);
        },
        onDrain: () => sink.onDrain(),
        onClose: (error) => {
          for (const id of this.#consumers.keys()) this.#lose(id, "loses its connection to");
          sink.onClose(error);
        },
      });
  }

  #onSent(command: Command): void {
    const { type, body } = command;
    this.#transactions.onSent(command);
    // The client also opens readers, to fetch missing chunks.
    if (type === CommandType.SUBSCRIBE && body.subscription === subscriptionOf(this.#world.plan)) {
      this.#lose(body.consumerId, "subscribes again to");
      this.#consumers.set(body.consumerId, { topic: body.topic.slice(body.topic.lastIndexOf("/") + 1) });
    } else if (type === CommandType.CLOSE_CONSUMER) {
      // A consumer also closes to return a key that an aborted transaction has moved to another one.
      const { type: subscriptionType, ordered, kinds } = this.#world.plan;
      const returnsKey = subscriptionType === "Key_Shared" && ordered && kinds.some(usesTransaction);
      if (returnsKey && this.#worker.drain === undefined) this.#lose(body.consumerId, "leaves");
      this.#consumers.delete(body.consumerId);
    } else if (type === CommandType.ACK && this.#world.plan.queue && this.#consumers.has(body.consumerId)) {
      for (const id of body.messageId ?? []) {
        const copy = this.#worker.copies.get(entryName(id))?.at(-1);
        if (copy !== undefined) copy.acknowledgedMs ??= this.#world.nowMs;
      }
    } else if (type === CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES) {
      const entries = body.messageIds?.map(entryName).join(" ") || "everything";
      this.#world.simulation.trace.note(this.#worker.name, `requests ${entries}`);
      for (const id of body.messageIds ?? []) {
        const copy = this.#worker.copies.get(entryName(id))?.at(-1);
        if (copy !== undefined) copy.returnedMs ??= this.#world.nowMs;
      }
      if (entries === "everything") this.#consumers.get(body.consumerId)?.attachment?.rewindsMs.push(this.#world.nowMs);
    }
  }

  #onReceived(command: Command, bytes: Uint8Array | undefined): void {
    const { type, body } = command;
    this.#transactions.onReceived(command);
    if (type === CommandType.CLOSE_CONSUMER) this.#lose(body.consumerId, "is disconnected from");
    else if (type === CommandType.ACTIVE_CONSUMER_CHANGE && !body.isActive)
      this.#lose(body.consumerId, "becomes inactive on");
    else if (type === CommandType.MESSAGE) {
      const consumer = this.#consumers.get(body.consumerId);
      if (consumer === undefined) return;
      consumer.attachment ??= { lostMs: NEVER, rewindsMs: [] };
      const entry = entryName(body.messageId);
      const copies = this.#worker.copies.get(entry) ?? [];
      const { redeliveryCount = 0 } = body;
      const { plan, nowMs, epochMs } = this.#world;
      const parsed = plan.queue && bytes && parseEntry(bytes);
      const dueMs = parsed?.metadata.deliverAtTime && parsed.metadata.deliverAtTime - epochMs;
      const jobId = parsed && Number.parseInt(Buffer.from(parsed.payload).toString(), 10);
      const { attachment, topic } = consumer;
      copies.push({ arrivedMs: nowMs, attachment, topic, redeliveryCount, dueMs, jobId });
      this.#worker.copies.set(entry, copies);
    }
  }

  #lose(consumerId: number, how: string): void {
    const consumer = this.#consumers.get(consumerId);
    if (consumer?.attachment === undefined) return;
    consumer.attachment.lostMs = this.#world.nowMs;
    this.#consumers.set(consumerId, { topic: consumer.topic });
    this.#world.note(`${this.#worker.name} ${how} ${consumer.topic}`, "disruption");
  }
}
