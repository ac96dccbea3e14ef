import type { CommandAck } from "@pulsewire/protocol";
import type { Clock, UnsettledMessage } from "@pulsewire/runtime";
import type { SchemaRefusal } from "../../broker/schemas/schema-admission.ts";
import type { Delivery } from "../../broker/subscription/contracts.ts";
import type { OpenedConsumer, SchemaOffer } from "../../broker/topic/client-observer.ts";
import type { AttachedProducer, Publication } from "../../broker/topic/publishing/producer.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import type { Position } from "../../managed-ledger/position.ts";
import type { Pitfall } from "../pitfall.ts";
import type { MessageSampler } from "../seen/message-sampler.ts";
import type { SeenConsumer, SeenMessage, SeenProducer } from "../seen/seen.ts";

/** Number of keys, messages or subscriptions that a rule remembers. */
export const REMEMBERED_MAX = 20_000;

/**
 * Returns the messages that an application has taken from a consumer of our client, and left unacknowledged when its work
 * ended. Only a test cluster knows that. A broker cannot tell them from messages that wait in the consumer's queue.
 * Returns undefined for a client that the test cluster cannot observe.
 */
export type ListAbandoned = (consumer: SeenConsumer) => readonly UnsettledMessage[] | undefined;

/** What a rule can use. */
export interface RuleContext {
  readonly clock: Clock;
  readonly sampler: MessageSampler;
  /** Returns a topic or partition by its full name, if a broker has loaded it. */
  loaded(name: string): Topic | undefined;
  /** Returns whether production has the default retention of this cluster too. */
  trustsDefaultRetention(): boolean;
  /** Adds a finding that nothing can take back. Ignores one that is known. */
  report(pitfall: Pitfall): void;
}

/** What a rule does when one producer acts. */
export interface ProducerWatch {
  /** Called with each stored message, batch or last chunk. */
  stored?(publication: Publication, position: Position): void;
  /** Called after `stored` with the messages of the entry, if it is in the sample. */
  read?(messages: readonly SeenMessage[], publication: Publication): void;
  /** Called with the messages of an entry that the broker has dropped as a duplicate, if it is in the sample. */
  dropped?(messages: readonly SeenMessage[], publication: Publication): void;
  closed?(): void;
}

/** What a rule does when one consumer acts. */
export interface ConsumerWatch {
  delivered?(deliveries: readonly Delivery[]): void;
  /** `ack` is missing for a request to redeliver. */
  answered?(ack: CommandAck | undefined): void;
  closed?(): void;
}

/** Recognizes one pitfall. Returns no watch for a client that cannot have it. */
export interface Rule {
  producer?(seen: SeenProducer, producer: AttachedProducer): ProducerWatch | undefined;
  consumer?(seen: SeenConsumer, opened: OpenedConsumer): ConsumerWatch | undefined;
  schemaOffered?(offer: SchemaOffer, refusal: SchemaRefusal | undefined): void;
  /** Called when what follows can be the work of another program, although it uses the same clients. */
  separatePrograms?(): void;
  /** Returns the findings that hold now, but that clients can still put right. */
  pending?(abandoned: ListAbandoned | undefined): Pitfall[];
}
