import { CommandType, encodeFrame, ServerError } from "@pulsewire/protocol";
import type { Channel } from "@pulsewire/runtime";
import { hostOf } from "../limits/client-limits.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { ClientConnection } from "./broker-context.ts";

/** The open connections of a broker. Also counts them for each address. */
export class ClientConnections extends Set<ClientConnection> {
  readonly #byHost = new Map<string, number>();

  override add(connection: ClientConnection): this {
    if (!this.has(connection)) this.#count(connection, 1);
    return super.add(connection);
  }

  override delete(connection: ClientConnection): boolean {
    if (this.has(connection)) this.#count(connection, -1);
    return super.delete(connection);
  }

  /** Returns which limit another connection would exceed, or undefined if there is room. */
  exceededLimit({ remoteAddress }: Channel, settings: BrokerSettings): string | undefined {
    const { brokerMaxConnections: max, brokerMaxConnectionsPerIp: perHostMax } = settings;
    if (max > 0 && this.size >= max)
      return `Reached the maximum number of connections (brokerMaxConnections is ${max})`;
    const host = hostOf(remoteAddress);
    if (perHostMax <= 0 || (this.#byHost.get(host) ?? 0) < perHostMax) return undefined;
    return `Reached the maximum number of connections on address ${host} (brokerMaxConnectionsPerIp is ${perHostMax})`;
  }

  #count({ channel }: ClientConnection, change: number): void {
    const host = hostOf(channel.remoteAddress);
    const count = (this.#byHost.get(host) ?? 0) + change;
    if (count === 0) this.#byHost.delete(host);
    else this.#byHost.set(host, count);
  }
}

/** Sends an error that clients do not retry, and closes the channel without waiting for CONNECT. */
export function rejectChannel(channel: Channel, message: string): void {
  const ignore = (): void => undefined;
  channel.setSink({ onData: ignore, onDrain: ignore, onClose: ignore });
  const body = { requestId: -1, error: ServerError.NotAllowedError, message };
  channel.write(encodeFrame({ type: CommandType.ERROR, body }));
  channel.close();
}
