import { encodeName, type TopicName } from "@pulsewire/protocol";
import type { ManagedLedger, ManagedLedgerFactory, ManagedLedgerOptions } from "../../../managed-ledger/index.ts";
import { systemTopicPolicies } from "../../policies/system-topics.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { ledgerOptionsOf } from "../../topic/ledger-options.ts";

/** Opens the managed ledgers that contain the logs of transactions. Methods reject with a `ManagedLedgerError`. */
export class TransactionLogs {
  readonly #ledgers: ManagedLedgerFactory;
  readonly #settings: BrokerSettings;

  constructor(ledgers: ManagedLedgerFactory, settings: BrokerSettings) {
    this.#ledgers = ledgers;
    this.#settings = settings;
  }

  /** Opens the log of a coordinator, with Pulsar's name. */
  ofCoordinator(id: number): Promise<ManagedLedger> {
    return this.#ledgers.open(`pulsar/system/persistent/__transaction_log_${id}`, this.#options);
  }

  /** Opens the log of a topic's pending acknowledgements. Returns undefined if it is missing and `create` is false. */
  async ofPendingAcks(topic: TopicName, create: boolean): Promise<ManagedLedger | undefined> {
    const name = pendingAckLog(topic);
    return create || (await this.#ledgers.exists(name)) ? this.#ledgers.open(name, this.#options) : undefined;
  }

  deletePendingAcks(topic: TopicName): Promise<void> {
    return this.#ledgers.delete(pendingAckLog(topic));
  }

  get #options(): ManagedLedgerOptions {
    const options = ledgerOptionsOf(this.#settings, systemTopicPolicies(this.#settings));
    return { ...options, retentionMs: 0, retentionBytes: 0 };
  }
}

/** Returns the name of the log. It is not among the names of topics, so no topic can have the same name. */
function pendingAckLog(topic: TopicName): string {
  return `${topic.namespace}/transaction-pending-ack/${encodeName(topic.localName)}`;
}
