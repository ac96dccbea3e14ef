import { type CommandProducer, CommandType, ProducerAccessMode } from "@pulsewire/protocol";
import type { Scene } from "../scene.ts";
import { followersText, labelOfEntry, nameOf, type Subject } from "../subject.ts";
import { type Ends, type Frame, Lane, NO_REQUEST, OWN_REQUEST, TIMEOUT_MS, transactionKey } from "./frame.ts";

/** Disturbs the commands of one producer, from its PRODUCER to its disconnection. */
export class TappedProducer {
  readonly who: string;
  readonly #scene: Scene;
  readonly #ends: Ends;
  readonly #body: CommandProducer;
  readonly #sends = new Lane((frame) => this.#send(frame));
  readonly #receipts = new Lane((frame) => this.#confirm(frame));
  /** The messages without a receipt, by their sequence id. */
  readonly #pending = new Map<string, Subject>();
  #isDetached = false;
  /** Whether all sends are lost, until either side closes the producer. */
  #isLosing = false;

  constructor(scene: Scene, ends: Ends, body: CommandProducer) {
    this.#scene = scene;
    this.#ends = ends;
    this.#body = body;
    this.who = `producer ${body.producerId} ${body.topic}`;
  }

  fromClient(frame: Frame): void {
    if (frame.command.type === CommandType.CLOSE_PRODUCER) this.#scene.returned(this.who);
    else if (this.#isDetached) return;
    if (frame.command.type === CommandType.SEND) {
      this.#scene.options.onSend();
      this.#scene.countEntry(this.#body.topic);
    }
    this.#sends.push(frame);
  }

  fromBroker(frame: Frame): void {
    if (this.#isDetached) return;
    if (frame.command.type === CommandType.CLOSE_PRODUCER) {
      this.#scene.left(this.who);
      this.#sends.drop();
      this.#isLosing = false;
    }
    this.#receipts.push(frame);
  }

  /** Passes on what is held up, because the client is about to learn that the producer is closed. */
  flush(): void {
    this.#receipts.release();
  }

  #send(frame: Frame): void {
    const { command, entry } = frame;
    this.#isLosing &&= command.type !== CommandType.CLOSE_PRODUCER;
    if (this.#isLosing) return;
    const label = command.type === CommandType.SEND && entry !== undefined ? labelOfEntry(entry) : undefined;
    const pass = (): void => this.#ends.toBroker(frame);
    if (command.type !== CommandType.SEND || label === undefined) {
      pass();
      return;
    }
    const subject = { topic: this.#body.topic, label };
    const { transactions, decisions } = this.#scene;
    this.#pending.set(`${command.body.sequenceId}`, subject);
    const transaction = transactionKey(command.body);
    if (command.body.txnidLeastBits !== undefined && !transactions.has(transaction))
      transactions.set(transaction, subject);
    const describe = (): string => `${nameOf(subject)} reached the broker late, after the messages of other producers.`;
    if (decisions.occurs("slow-send", subject, describe)) this.#scene.options.afterOthers(this.#sends.hold(pass));
    else if (!this.#loses(subject)) pass();
  }

  /** Returns whether a send goes into a dead connection. The client notices that only after its time limit. */
  #loses({ topic, label }: Subject): boolean {
    if (!this.#canLeave || !this.#ends.sharesClock) return false;
    // The other fingerprint keeps this event apart from the late receipt of the same message.
    const subject = { topic, label: { ...label, fingerprint: ~label.fingerprint } };
    const describe = (): string => `${nameOf(subject)} was not stored, and its send timed out.`;
    if (!this.#scene.decisions.occurs("timeout", subject, describe)) return false;
    this.#isLosing = true;
    this.#scene.after(TIMEOUT_MS, () => {
      if (this.#isLosing && !this.#isDetached) this.#detach();
    });
    return true;
  }

  /** An exclusive producer that leaves can lose its topic for good. */
  get #canLeave(): boolean {
    return (this.#body.producerAccessMode ?? ProducerAccessMode.Shared) === ProducerAccessMode.Shared;
  }

  #confirm(frame: Frame): void {
    if (this.#isDetached) return;
    const { command } = frame;
    const pass = (): void => this.#ends.toClient(frame);
    const key = command.type === CommandType.SEND_RECEIPT ? `${command.body.sequenceId}` : "";
    const subject = this.#pending.get(key);
    if (subject === undefined) {
      pass();
      return;
    }
    this.#pending.delete(key);
    const { decisions } = this.#scene;
    const name = nameOf(subject);
    const lost = (): string => {
      const others = followersText(followers);
      return `${name} was stored and then sent again, because its receipt was lost with the connection.${others}`;
    };
    const followers = this.#pending.size;
    if (this.#canLeave && decisions.occurs("lost-receipt", subject, lost)) this.#detach();
    else if (
      decisions.occurs("slow-receipt", subject, () => `${name} was delivered before its producer got the receipt.`)
    )
      this.#scene.options.afterOthers(this.#receipts.hold(pass));
    else if (
      this.#ends.sharesClock &&
      decisions.occurs("timeout", subject, () => `${name} was stored, but its send timed out.`)
    )
      this.#scene.after(TIMEOUT_MS, this.#receipts.hold(pass));
    else pass();
  }

  /** Has the effect of a lost connection, but on this producer alone. */
  #detach(): void {
    const { producerId } = this.#body;
    this.#isDetached = true;
    this.#sends.drop();
    this.#scene.left(this.who);
    this.#ends.toBroker({
      command: { type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: OWN_REQUEST } },
    });
    this.#ends.toClient({
      command: { type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: NO_REQUEST } },
    });
  }
}
