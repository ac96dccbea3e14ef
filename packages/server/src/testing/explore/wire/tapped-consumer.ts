import {
  type CommandAck,
  type CommandSubscribe,
  CommandSubscribeSubType,
  CommandType,
  type MessageIdData,
} from "@pulsewire/protocol";
import type { Scene } from "../scene.ts";
import { COLLECTING_MS } from "../skipping-clock.ts";
import { followersText, labelOfEntry, nameOf, quoted, type Subject, topicText } from "../subject.ts";
import { type Ends, type Frame, Lane, NO_REQUEST, OWN_REQUEST, TIMEOUT_MS, transactionKey } from "./frame.ts";

/** How long a consumer stays away after another one could have taken over, in ms. */
const AWAY_MS = 300;

const OTHERS = " Other consumers may have got them meanwhile.";

const entryKey = ({ ledgerId, entryId }: MessageIdData): string => `${ledgerId}:${entryId}`;

/** Disturbs the commands of one consumer, from its SUBSCRIBE to its disconnection. */
export class TappedConsumer {
  readonly who: string;
  /** The time of the cluster's clock before which the consumer cannot subscribe again. */
  awayUntilMs = 0;
  readonly #scene: Scene;
  readonly #ends: Ends;
  readonly #body: CommandSubscribe;
  readonly #deliveries = new Lane((frame) => this.#deliver(frame));
  /** The delivered entries that are not acknowledged. */
  readonly #delivered = new Map<string, Subject>();
  /** The acknowledgements that wait for their answer, by request id. */
  readonly #requests = new Map<string, { subject: Subject | undefined; isInTransaction: boolean }>();
  #state: "subscribing" | "attached" | "closed" | "detached" = "subscribing";

  constructor(scene: Scene, ends: Ends, body: CommandSubscribe) {
    this.#scene = scene;
    this.#ends = ends;
    this.#body = body;
    this.who = `consumer ${body.consumerId} ${body.topic}`;
    scene.decisions.subscribed(body.topic, body.subscription);
  }

  /** Called when the broker has accepted the consumer. */
  attached(): void {
    if (this.#state !== "subscribing") return;
    this.#state = "attached";
    this.#count(1);
  }

  /** Called when the consumer has left the broker. */
  closed(): void {
    if (this.#state === "attached") this.#count(-1);
    if (this.#state !== "detached") this.#state = "closed";
  }

  fromClient(frame: Frame): void {
    const { command } = frame;
    if (command.type === CommandType.ACK) {
      this.#acknowledge(frame, command.body as CommandAck);
      return;
    }
    if (command.type !== CommandType.FLOW) this.#deliveries.release();
    if (command.type === CommandType.CLOSE_CONSUMER || command.type === CommandType.UNSUBSCRIBE) {
      this.#scene.returned(this.who);
      this.closed();
    }
    if (command.type === CommandType.UNSUBSCRIBE && this.#state === "detached") {
      // The client has not seen the disconnection yet, and only a connected consumer can delete its subscription.
      this.#ends.subscribe(this.#body, () => this.#ends.toBroker(frame));
    } else this.#ends.toBroker(frame);
  }

  fromBroker(frame: Frame): void {
    const { command } = frame;
    if (command.type === CommandType.ACK_RESPONSE) {
      this.#confirm(frame, command.body);
      return;
    }
    if (this.#state === "detached") return;
    if (command.type === CommandType.CLOSE_CONSUMER) {
      this.#scene.left(this.who);
      this.closed();
    }
    this.#deliveries.push(frame);
  }

  #count(change: number): number {
    const { topic, subscription, subType } = this.#body;
    const { options } = this.#scene;
    if (change !== 0 && subType === CommandSubscribeSubType.Failover) options.expect(options.failoverDelayMs() + 1);
    return this.#scene.countConsumers(topic, subscription, change);
  }

  #deliver(frame: Frame): void {
    if (this.#state === "detached") return;
    const { command, entry } = frame;
    const label = command.type === CommandType.MESSAGE && entry !== undefined ? labelOfEntry(entry) : undefined;
    if (command.type !== CommandType.MESSAGE || label === undefined) {
      this.#ends.toClient(frame);
      return;
    }
    const scene = this.#scene;
    const { topic, subscription } = this.#body;
    const subject = { topic, subscription, label };
    const pass = (): void => {
      this.#delivered.set(entryKey(command.body.messageId), subject);
      scene.delivered(topic, subscription, command.body.messageId, entry as Uint8Array);
      this.#ends.toClient(frame);
      this.#afterDelivery(subject);
    };
    const [name, receiver] = [nameOf(subject), quoted(subscription)];
    const late = (): string =>
      `${name} reached ${receiver} late, after messages for other topics, partitions or consumers.`;
    const away = (): string =>
      `A consumer of ${receiver} was disconnected before it got ${name}, and another one took over.`;
    if (scene.decisions.occurs("slow-delivery", subject, late)) {
      scene.options.afterOthers(this.#deliveries.hold(pass));
    } else if (this.#count(0) > 1 && scene.decisions.occurs("takeover", subject, away)) {
      this.#deliveries.hold(pass);
      const isFailover = this.#body.subType === CommandSubscribeSubType.Failover;
      const awayMs = AWAY_MS + (isFailover ? scene.options.failoverDelayMs() : 0);
      // Let the acknowledgements of earlier messages arrive first, so that the change of the consumer is the only effect.
      const leave = (): void => scene.after(COLLECTING_MS, () => this.#detach(awayMs));
      scene.after(1, () => scene.options.afterWork(leave));
    } else pass();
  }

  #afterDelivery(subject: Subject): void {
    const scene = this.#scene;
    const [name, receiver] = [nameOf(subject), quoted(this.#body.subscription)];
    const cut = (): string =>
      `A consumer of ${receiver} lost its connection just after it got ${name}. Unacknowledged messages were delivered again.`;
    const moved = (): string =>
      `${topicText(subject.topic)} moved to another broker just after ${receiver} got ${subject.label.text}.`;
    if (scene.decisions.occurs("reconnection", subject, cut)) scene.after(0, () => this.#detach());
    if (scene.decisions.occurs("topic-move", subject, moved)) scene.after(0, () => scene.move(subject.topic));
  }

  #acknowledge(frame: Frame, body: CommandAck): void {
    const { decisions, transactions, transactional } = this.#scene;
    const ids = body.messageId ?? [];
    const subjects = ids.map((id) => this.#delivered.get(entryKey(id)));
    const subject = subjects.find((one) => one !== undefined);
    const isInTransaction = body.txnidLeastBits !== undefined;
    for (const id of ids) if (!id.ackSet?.length) this.#delivered.delete(entryKey(id));
    if (isInTransaction) {
      const { topic, subscription } = this.#body;
      transactional.getOrInsert(topic, new Set()).add(subscription);
      if (subject !== undefined) transactions.set(transactionKey(body), subject);
    } else if (this.#state === "detached") {
      this.#pretend(body);
      return;
    } else if (this.#state === "attached" && this.#body.durable !== false) {
      const hasOthers = this.#count(0) > 1;
      const at = subjects.findIndex(
        (one, i) => one && decisions.occurs("lost-acknowledgement", one, () => lost(one, i)),
      );
      const lost = (one: Subject, i: number): string => lostText(one, ids.length - i - 1) + (hasOthers ? OTHERS : "");
      if (at >= 0) {
        this.#lose(body, ids.slice(0, at));
        return;
      }
    }
    if (body.requestId !== undefined) this.#requests.set(`${body.requestId}`, { subject, isInTransaction });
    this.#ends.toBroker(frame);
  }

  /** Lets only the first acknowledgements of a command arrive, and disconnects the consumer. */
  #lose(body: CommandAck, kept: readonly MessageIdData[]): void {
    const { consumerId, ackType } = body;
    if (kept.length > 0) {
      this.#ends.toBroker({
        command: { type: CommandType.ACK, body: { consumerId, ackType, messageId: kept } },
      });
    }
    this.#pretend(body);
    this.#detach();
  }

  /** Confirms an acknowledgement that is lost. Pulsar also confirms one before it has stored it. */
  #pretend({ consumerId, requestId }: Pick<CommandAck, "consumerId" | "requestId">): void {
    if (requestId === undefined) return;
    this.#ends.toClient({ command: { type: CommandType.ACK_RESPONSE, body: { consumerId, requestId } } });
  }

  #confirm(frame: Frame, answer: Pick<CommandAck, "consumerId" | "requestId"> & { error?: unknown }): void {
    const { subject, isInTransaction } = this.#requests.get(`${answer.requestId}`) ?? {};
    this.#requests.delete(`${answer.requestId}`);
    const pass = (): void => this.#ends.toClient(frame);
    if (answer.error !== undefined) {
      this.#scene.isMoving && !isInTransaction ? this.#pretend(answer) : pass();
      return;
    }
    if (subject === undefined || !this.#ends.sharesClock) {
      pass();
      return;
    }
    const describe = (): string =>
      `${nameOf(subject)} was acknowledged for ${quoted(this.#body.subscription)}, but the call timed out.`;
    if (this.#scene.decisions.occurs("timeout", subject, describe)) this.#scene.after(TIMEOUT_MS, pass);
    else pass();
  }

  /** Has the effect of a lost connection, but on this consumer alone. */
  #detach(awayMs = 0): void {
    if (this.#state !== "attached") {
      this.#deliveries.release();
      return;
    }
    const { consumerId } = this.#body;
    this.closed();
    this.#state = "detached";
    this.#deliveries.drop();
    this.awayUntilMs = this.#scene.options.clock.monotonicMs() + awayMs;
    this.#scene.left(this.who, awayMs);
    this.#ends.toBroker({
      command: { type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: OWN_REQUEST } },
    });
    this.#ends.toClient({
      command: { type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: NO_REQUEST } },
    });
  }
}

function lostText(subject: Subject, followers: number): string {
  const others = followersText(followers);
  const receiver = quoted(subject.subscription ?? "");
  return `${nameOf(subject)} was delivered to ${receiver} again, because its acknowledgement was lost with the connection.${others}`;
}
