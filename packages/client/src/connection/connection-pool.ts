import { type ClientTlsOptions, HostRotation, ignoreFailure } from "@pulsewire/runtime";
import type { BoundAuthentication } from "../auth/authentication.ts";
import { AlreadyClosedError, connectionLost, type PulsarError, toPulsarError } from "../errors/errors.ts";
import type { Connection } from "./connection.ts";
import type { CurrentService } from "./current-service.ts";
import { Dialer, type DialerOptions } from "./dialer.ts";
import { FirstSockets } from "./first-sockets.ts";
import { hedged } from "./hedged.ts";
import { type OpenOptions, openConnection, type Target } from "./open-connection.ts";
import { addressOf, hostAndPort, type ServiceHost, type ServiceUrl } from "./service-url.ts";

/** Time in ms in which a working broker confirms a close. */
export const CLOSING_MS = 500;
/** Time in ms after which a silent host of the service URL no longer keeps the client from trying the others. */
const HOST_PATIENCE_MS = 1000;
/** Time in ms that a silent connection gets although new ones work, unless it can be throttled. */
const SILENT_MS_MAX = 5000;
/** Time in ms after a successful comparison before the next one at the same address. */
const COMPARISON_GAP_MS = 10_000;
/** Time in ms without a dial after which the pace of an address is forgotten. */
const FORGET_MS = 600_000;

export interface PoolOptions extends OpenOptions, DialerOptions {
  readonly connectionsPerBroker: number;
  /** Called when a connection has opened or ended, or a dial has failed. */
  onChange?(): void;
  readonly service: Pick<CurrentService, "authentication" | "tls">;
}

/** A connection to a host of a service URL. */
export interface ServiceConnection {
  readonly connection: Connection;
  readonly target: Target;
  /** Tries the other hosts first from now on. Returns whether there are any. */
  leave(): boolean;
}

/**
 * The connections of one client, shared by its producers and consumers. A connection that ended is replaced on the next
 * request. `slot` selects one of the `connectionsPerBroker` connections to a broker.
 *
 * Every dial goes through the `Dialer` of its address, so the number of topics does not affect the number of dials.
 */
export class ConnectionPool {
  /** The number of connections that have ended. */
  losses = 0;
  readonly firstSockets: FirstSockets;
  readonly #options: PoolOptions;
  readonly #connections = new Map<string, Promise<Connection>>();
  readonly #open = new Map<Connection, Target>();
  /** The connections that are closed, and whose sockets still wait for the broker. */
  readonly #closing = new Set<Connection>();
  readonly #probes = new Set<AbortController>();
  readonly #dialers = new Map<string, Dialer>();
  /** When a silent connection is next compared with a new one. */
  readonly #comparisonsMs = new WeakMap<Connection, number>();
  /** The addresses at which a comparison is in progress. */
  readonly #comparing = new Set<string>();
  readonly #sleepers = new Set<() => void>();
  readonly #rotations = new WeakMap<ServiceUrl, HostRotation>();
  /** Why all dials were last ended. */
  #lastEnd: PulsarError | undefined;
  #nextSlot = 0;
  #closed = false;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.firstSockets = new FirstSockets(options.clock);
  }

  /** The delays between the retries of everything that needs a connection. */
  get backoff(): DialerOptions["backoff"] {
    return this.#options.backoff;
  }

  /** Why an address is unreachable, if one is. */
  get lastError(): PulsarError | undefined {
    return [...this.#dialers.values()].find(({ failure }) => failure !== undefined)?.failure;
  }

  /** Whether something has tried to connect in the last seconds. */
  get isDialing(): boolean {
    const sinceMs = this.#options.clock.monotonicMs() - SILENT_MS_MAX;
    return (
      this.#connections.size > this.#open.size || [...this.#dialers.values()].some(({ dialedMs }) => dialedMs > sinceMs)
    );
  }

  get isConnected(): boolean {
    return this.#open.size > 0;
  }

  /** The largest payload that a connected broker accepts, or `Infinity` if none is connected. */
  get maxMessageSize(): number {
    const sizes = Array.from(this.#open.keys(), ({ maxMessageSize }) => maxMessageSize);
    return sizes.length > 0 ? Math.max(...sizes) : Number.POSITIVE_INFINITY;
  }

  /** Returns a slot for a producer or consumer, so that all its commands use the same connection. */
  newSlot(): number {
    return this.#nextSlot++ % this.#options.connectionsPerBroker;
  }

  get(target: Target, slot: number): Promise<Connection> {
    if (this.#closed) return Promise.reject(new AlreadyClosedError("the client is closed"));
    for (const connection of this.#open.keys()) connection.endIfStale();
    if (slot === 0 && target.reachedBy?.open) return Promise.resolve(target.reachedBy);
    const key = `${keyOf(target)}#${slot}`;
    const existing = this.#connections.get(key);
    if (existing !== undefined) return existing;
    const opening = this.#start(target);
    this.#connections.set(key, opening);
    // Forget the connection unless a new one has already replaced it.
    const forget = (): void => {
      if (this.#connections.get(key) === opening) this.#connections.delete(key);
      this.#options.onChange?.();
    };
    opening.then((connection) => connection.onClosed(forget), forget);
    return opening;
  }

  /**
   * Connects to a host of a service URL. Starts with the host that was last reachable. Rejects if no host is reachable.
   */
  service(url: ServiceUrl): Promise<ServiceConnection> {
    const hosts = this.#rotations.getOrInsertComputed(url, () => new HostRotation(url.hosts));
    const { clock, service } = this.#options;
    const { tls } = service;
    const connect = async (host: ServiceHost): Promise<ServiceConnection> => {
      // The credentials of another cluster must not reach these hosts.
      if (this.#lastEnd !== lastEnd) throw this.#lastEnd;
      const target: Target = { address: addressOf(url, host, tls) };
      return { connection: await this.get(target, 0), target, leave: () => hosts.leave(host) };
    };
    const lastEnd = this.#lastEnd;
    const first = hosts.first(connect, () => true);
    if (url.hosts.length === 1) return first;
    return hedged(clock, first, { delayMs: () => HOST_PATIENCE_MS, again: () => hosts.fastest(connect) });
  }

  /** Returns whether any host of a service URL responds, even if it rejects the client. Never rejects. */
  async probe(
    url: ServiceUrl,
    authentication: BoundAuthentication | undefined,
    tls: ClientTlsOptions | undefined,
  ): Promise<boolean> {
    for (const host of url.hosts) {
      if (this.#closed) break;
      const target: Target = { address: addressOf(url, host, tls) };
      const probe = new AbortController();
      this.#probes.add(probe);
      try {
        const options = { ...this.#options, service: { authentication }, signal: probe.signal };
        this.#release(await openConnection(target, options));
        return true;
      } catch (error) {
        const { code, serverError } = toPulsarError(error);
        if (serverError !== undefined) return true;
        this.#options.logger.debug(`${hostAndPort(host)} is unreachable: ${code}`);
      } finally {
        this.#probes.delete(probe);
      }
    }
    return false;
  }

  /** Returns the dialer of an address. `onRecovered` is called when the address answers again. */
  dialer(key: string, onRecovered?: () => void): Dialer {
    const existing = this.#dialers.get(key);
    if (existing !== undefined) return existing;
    const oldMs = this.#options.clock.monotonicMs() - FORGET_MS;
    for (const [other, { dialedMs }] of this.#dialers) if (dialedMs < oldMs) this.#dialers.delete(other);
    const dialer = new Dialer(this.#options, () => {
      onRecovered?.();
      this.#wake();
    });
    if (this.#closed) dialer.end(closedWhileConnecting());
    this.#dialers.set(key, dialer);
    return dialer;
  }

  /** Returns the time in ms until a dial that has failed with this error can be repeated, or `undefined` for other errors. */
  waitMsAfter(error: PulsarError): number | undefined {
    const reason = error.cause ?? error;
    for (const { failure, waitMs } of this.#dialers.values()) if ((failure?.cause ?? failure) === reason) return waitMs;
    return undefined;
  }

  /** Calls a listener when an address answers again, and for `reconnect`. Returns a function that removes it. */
  onRecovered(listener: () => void): () => void {
    this.#sleepers.add(listener);
    return () => void this.#sleepers.delete(listener);
  }

  /** Ends all delays, and tests all connections. */
  reconnect(): void {
    for (const dialer of this.#dialers.values()) dialer.reset();
    for (const connection of this.#open.keys()) connection.test();
    this.#wake();
  }

  /** Pings the idle connections, because a wait without a result suggests that the network has failed. */
  doubt(): void {
    for (const connection of this.#open.keys()) connection.doubt();
  }

  /** Tests the connections that owe a response, because a call has timed out before it had a connection of its own. */
  testAwaited(): void {
    for (const connection of this.#open.keys()) if (connection.owesResponse) connection.onTimeout();
  }

  /** Ends all connections, including those being opened. Later requests open new ones. */
  endAll(error: PulsarError): void {
    const opening = [...this.#connections.values()];
    this.#connections.clear();
    for (const connection of [...this.#open.keys()]) connection.fail(error);
    this.#endDials(error);
    // Ignore the error here. The caller that requested the connection receives it.
    for (const connection of opening) connection.then((opened) => opened.fail(error), ignoreFailure);
  }

  /** Ends all connections, including those being opened. Resolves without waiting for their sockets to end. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#endDials(closedWhileConnecting());
    for (const probe of this.#probes) probe.abort();
    for (const connection of this.#open.keys()) this.#release(connection);
    await Promise.allSettled(this.#connections.values());
    this.#connections.clear();
  }

  /** Same as `close`, but destroys all sockets at once, including those that are already closing. */
  destroy(): void {
    void this.close();
    for (const connection of this.#closing) connection.destroy();
  }

  /** Closes a connection. Destroys its socket after `CLOSING_MS`, because a silent broker would keep the process alive. */
  #release(connection: Connection): void {
    const limit = this.#options.clock.setTimer(CLOSING_MS, () => connection.destroy());
    this.#closing.add(connection);
    connection.close(() => {
      limit.cancel();
      this.#closing.delete(connection);
    });
  }

  #endDials(error: PulsarError): void {
    this.#lastEnd = error;
    this.firstSockets.forgetToken();
    for (const dialer of this.#dialers.values()) dialer.end(error);
    this.#dialers.clear();
  }

  #wake(): void {
    for (const sleeper of [...this.#sleepers]) sleeper();
  }

  async #start(target: Target): Promise<Connection> {
    const connection = await this.#dial(target);
    if (this.#closed) {
      this.#release(connection);
      throw closedWhileConnecting();
    }
    this.#open.set(connection, target);
    const { telemetry } = this.#options;
    telemetry?.connectionOpened();
    this.#options.onChange?.();
    connection.onClosed(() => {
      this.losses++;
      this.firstSockets.forgetToken();
      this.#open.delete(connection);
      telemetry?.connectionClosed();
      // A proxy without brokers can complete each handshake and then hang up.
      const dialer = this.#dialers.get(keyOf(target));
      if (connection.hasServed) dialer?.onLost();
      else dialer?.onFailed(connectionLost(`${connection.remote} has served no request`));
    });
    return connection;
  }

  #dial(target: Target): Promise<Connection> {
    // A connection that stays silent when its address is back has not survived the outage.
    const dialer = this.dialer(keyOf(target), () => {
      for (const silent of this.#silentAt(target)) silent.test(0);
      // The outage may have ended before those to other addresses were compared.
      for (const other of this.#open.keys()) if (other.isSilent && !other.mayBeThrottled) other.test(0);
    });
    const onSilent = (connection: Connection): void => void this.#compare(connection, target);
    const attempt = async (signal: AbortSignal): Promise<Connection> => {
      try {
        const shortcuts = this.firstSockets.optionsFor(target);
        return await openConnection(target, { ...this.#options, ...shortcuts, signal, onSilent }, dialer.failure);
      } catch (error) {
        if (!signal.aborted) this.#options.telemetry?.connectionFailed();
        throw error;
      }
    };
    return dialer.dial(attempt, (surplus) => this.#release(surplus));
  }

  /** Dials the address of a silent connection. That tells an outage from a busy broker, and shows when it ends. */
  async #compare(connection: Connection, target: Target): Promise<void> {
    const { clock, logger } = this.#options;
    const address = keyOf({ address: target.address });
    if (this.#comparing.has(address) || clock.monotonicMs() < (this.#comparisonsMs.get(connection) ?? 0)) return;
    this.#comparing.add(address);
    this.doubt();
    try {
      this.#release(await this.#dial(target));
      for (const silent of this.#silentAt(target)) {
        this.#comparisonsMs.set(silent, clock.monotonicMs() + COMPARISON_GAP_MS);
        if (!silent.mayBeThrottled) silent.test(SILENT_MS_MAX);
      }
    } catch (error) {
      logger.debug(`${connection.remote} is silent, and a new connection fails: ${toPulsarError(error).message}`);
    } finally {
      this.#comparing.delete(address);
    }
  }

  #silentAt({ address }: Target): Connection[] {
    const isThere = (other: Target): boolean => keyOf({ address: other.address }) === keyOf({ address });
    return [...this.#open].flatMap(([connection, target]) =>
      connection.isSilent && isThere(target) ? connection : [],
    );
  }
}

function keyOf({ address, proxyTo = "" }: Target): string {
  return JSON.stringify([address, proxyTo]);
}

function closedWhileConnecting(): PulsarError {
  return new AlreadyClosedError("the client was closed while it was connecting");
}
