import {
  type Command,
  type CommandEndTxn,
  type CommandSubscribe,
  CommandType,
  createFrameDecoder,
  encodeFrame,
  ServerError,
  TopicName,
  TxnAction,
} from "@pulsewire/protocol";
import type { Channel } from "@pulsewire/runtime";
import type { Scene } from "../scene.ts";
import { topicText } from "../subject.ts";
import { type Ends, type Frame, OWN_REQUEST, TIMEOUT_MS, transactionKey } from "./frame.ts";
import { TappedConsumer } from "./tapped-consumer.ts";
import { TappedProducer } from "./tapped-producer.ts";

/** The broker enforces its own limit. */
const FRAME_BYTES_MAX = 2 ** 31 - 1;

/** The fields that say whose command it is. */
interface Owned {
  readonly producerId?: number;
  readonly consumerId?: number;
  readonly requestId?: number | bigint;
}

/**
 * Stands between a client and a broker, and disturbs their commands where the plan of the run says so. It knows only the
 * protocol, so it works with any broker and any client.
 */
export class Tap implements Ends {
  readonly sharesClock: boolean;
  readonly #scene: Scene;
  readonly #client: Channel;
  readonly #broker: Channel;
  readonly #producers = new Map<number, TappedProducer>();
  readonly #consumers = new Map<number, TappedConsumer>();
  /** What to do with the answer to a request, by its id. */
  readonly #onAnswer = new Map<string, (frame: Frame) => void>();

  constructor(scene: Scene, ends: { client: Channel; broker: Channel; sharesClock: boolean }) {
    this.#scene = scene;
    this.#client = ends.client;
    this.#broker = ends.broker;
    this.sharesClock = ends.sharesClock;
  }

  /** Starts to pass commands on. Calls back once either side has closed. */
  open(onClosed: () => void): void {
    const read = (from: Channel, to: Channel, onFrame: (frame: Frame) => void): void => {
      const sink = {
        onFrame: (command: Command, entry: Uint8Array | undefined) => this.#see({ command, entry }, onFrame),
      };
      const decoder = createFrameDecoder(sink, { frameSizeBytesMax: FRAME_BYTES_MAX });
      from.setSink({
        onData: (chunk) => {
          try {
            decoder.push(chunk);
          } catch (error) {
            from.destroy(error as Error);
          }
        },
        onDrain: () => undefined,
        onClose: () => {
          for (const consumer of this.#consumers.values()) consumer.closed();
          to.close();
          onClosed();
        },
      });
    };
    read(this.#client, this.#broker, (frame) => this.#fromClient(frame));
    read(this.#broker, this.#client, (frame) => this.#fromBroker(frame));
  }

  toClient({ command, entry }: Frame): void {
    this.#write(this.#client, command, entry);
  }

  toBroker({ command, entry }: Frame): void {
    this.#write(this.#broker, command, entry);
  }

  subscribe(body: CommandSubscribe, onAnswer: () => void): void {
    const command = { type: CommandType.SUBSCRIBE, body: { ...body, requestId: OWN_REQUEST + 1 + body.consumerId } };
    this.#await(command, onAnswer);
    this.toBroker({ command });
  }

  #write(channel: Channel, command: Command, entry: Uint8Array | undefined): void {
    if (!isKeepAlive(command)) this.#scene.options.onTraffic();
    channel.write(encodeFrame(command, entry?.length ?? 0), entry);
  }

  #see(frame: Frame, onFrame: (frame: Frame) => void): void {
    if (!isKeepAlive(frame.command)) this.#scene.options.onTraffic();
    onFrame(frame);
  }

  #fromClient(frame: Frame): void {
    const { command } = frame;
    if (command.type === CommandType.PRODUCER) {
      this.#openProducer(frame, command);
      return;
    }
    if (command.type === CommandType.SUBSCRIBE) {
      this.#openConsumer(frame, command);
      return;
    }
    if (command.type === CommandType.END_TXN) {
      this.#endTransaction(frame, command.body);
      return;
    }
    const owner = this.#ownerOf(command);
    if (command.type === CommandType.CLOSE_PRODUCER && owner instanceof TappedProducer) {
      this.#await(command, (answer) => {
        owner.flush();
        this.toClient(answer);
      });
    }
    if (owner === undefined) this.toBroker(frame);
    else owner.fromClient(frame);
  }

  #fromBroker(frame: Frame): void {
    const { requestId } = frame.command.body as Owned;
    if (requestId === OWN_REQUEST) return;
    const onAnswer = this.#onAnswer.get(`${requestId}`);
    this.#onAnswer.delete(`${requestId}`);
    if (onAnswer !== undefined) {
      onAnswer(frame);
      return;
    }
    const owner = this.#ownerOf(frame.command);
    if (owner === undefined) this.toClient(frame);
    else owner.fromBroker(frame);
  }

  #ownerOf({ body }: Command): TappedProducer | TappedConsumer | undefined {
    const { producerId, consumerId } = body as Owned;
    if (producerId !== undefined) return this.#producers.get(producerId);
    return consumerId === undefined ? undefined : this.#consumers.get(consumerId);
  }

  #await({ body }: Command, onAnswer: (frame: Frame) => void): void {
    this.#onAnswer.set(`${(body as Owned).requestId}`, onAnswer);
  }

  #openProducer(frame: Frame, command: Extract<Command, { type: typeof CommandType.PRODUCER }>): void {
    const topic = persistentName(command.body.topic);
    if (topic !== undefined) {
      const producer = new TappedProducer(this.#scene, this, { ...command.body, topic });
      this.#producers.set(command.body.producerId, producer);
      this.#await(command, (answer) => {
        if (answer.command.type !== CommandType.ERROR) this.#scene.returned(producer.who);
        this.toClient(answer);
      });
    }
    this.toBroker(frame);
  }

  #openConsumer(frame: Frame, command: Extract<Command, { type: typeof CommandType.SUBSCRIBE }>): void {
    const topic = persistentName(command.body.topic);
    if (topic === undefined) {
      this.toBroker(frame);
      return;
    }
    const { consumerId } = command.body;
    const earlier = this.#consumers.get(consumerId);
    const subscribe = (): void => {
      const consumer = new TappedConsumer(this.#scene, this, { ...command.body, topic });
      earlier?.closed();
      this.#consumers.set(consumerId, consumer);
      this.#await(command, (answer) => {
        if (answer.command.type === CommandType.SUCCESS) {
          consumer.attached();
          this.#scene.returned(consumer.who);
        }
        this.toClient(answer);
      });
      this.toBroker(frame);
    };
    const waitMs = (earlier?.awayUntilMs ?? 0) - this.#scene.options.clock.monotonicMs();
    if (waitMs > 0) this.#scene.after(waitMs, subscribe);
    else subscribe();
  }

  #endTransaction(frame: Frame, body: CommandEndTxn): void {
    const { decisions, transactions } = this.#scene;
    const subject = transactions.get(transactionKey(body));
    transactions.delete(transactionKey(body));
    if (subject === undefined || body.txnAction === TxnAction.ABORT) {
      this.toBroker(frame);
      return;
    }
    const name = `The transaction with ${subject.label.text} on ${topicText(subject.topic)}`;
    if (decisions.occurs("abort", subject, () => `${name} was aborted just before its commit, as if it had expired.`)) {
      const failure = { error: ServerError.InvalidTxnStatus, message: "The transaction has been aborted" };
      this.#await(frame.command, ({ command }) =>
        this.toClient({ command: { ...command, body: { ...command.body, ...failure } } } as Frame),
      );
      this.toBroker({ command: { ...frame.command, body: { ...body, txnAction: TxnAction.ABORT } } } as Frame);
      return;
    }
    if (
      this.sharesClock &&
      decisions.occurs("timeout", subject, () => `${name} was committed, but the call timed out.`)
    ) {
      this.#await(frame.command, (answer) => this.#scene.after(TIMEOUT_MS, () => this.toClient(answer)));
    }
    this.toBroker(frame);
  }
}

function isKeepAlive({ type }: Command): boolean {
  return type === CommandType.PING || type === CommandType.PONG;
}

/** Returns the full name of a persistent topic. Other topics guarantee too little to be disturbed. */
function persistentName(topic: string): string | undefined {
  try {
    const name = TopicName.parse(topic).toString();
    return name.startsWith("persistent://") ? name : undefined;
  } catch {
    // The broker rejects the name.
    return undefined;
  }
}
