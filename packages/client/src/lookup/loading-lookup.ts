import type { CommandGetTopicsOfNamespace, CommandGetTopicsOfNamespaceResponse } from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import type { Target } from "../connection/open-connection.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { Lookup, OnVersion } from "./lookup.ts";

/** Passes requests to a lookup whose code is loaded on demand. */
export class LoadingLookup implements Lookup {
  readonly #lookup: Promise<Lookup>;

  constructor(lookup: Promise<Lookup>) {
    this.#lookup = lookup;
  }

  async findBroker(topic: string): Promise<Target> {
    return (await this.#lookup).findBroker(topic);
  }

  async assignedBroker(url: string): Promise<Target> {
    return (await this.#lookup).assignedBroker(url);
  }

  async partitionCount(topic: string, autoCreate: boolean): Promise<number> {
    return (await this.#lookup).partitionCount(topic, autoCreate);
  }

  async getSchema(topic: string, version: Uint8Array | undefined, on?: OnVersion): Promise<SchemaInfo | undefined> {
    return (await this.#lookup).getSchema(topic, version, on);
  }

  async serviceConnection(): Promise<Connection> {
    return (await this.#lookup).serviceConnection();
  }

  async topicsOfNamespace(
    query: Omit<CommandGetTopicsOfNamespace, "requestId">,
  ): Promise<CommandGetTopicsOfNamespaceResponse> {
    return (await this.#lookup).topicsOfNamespace(query);
  }
}
