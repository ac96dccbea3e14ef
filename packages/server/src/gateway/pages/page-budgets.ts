import { ServerError } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { TokenBucket } from "../../broker/limits/token-bucket.ts";
import type { PageIdentity } from "./page-identity.ts";
import { BURST_S, type PageRules, REQUESTS_PER_SECOND } from "./page-rules.ts";
import { exceeded } from "./refusal.ts";

/** Maximum number of budgets without a connection. The oldest one is forgotten first. */
const IDLE_MAX = 60_000;
/** The share of a rate that remains for a page whose budget another visitor may have overdrawn. */
const RESERVE_SHARE = 1 / 16;

type Rate = "messages" | "bytes" | "requests";

const UNITS = {
  messages: "messages a second (--max-message-rate)",
  bytes: "unpacked bytes a second (--max-byte-rate)",
};

interface EntryCost {
  readonly messages: number;
  readonly bytes: number;
  /** The bytes of the message with all its chunks. */
  readonly wholeBytes: number;
}

/** The bucket that pays for an entry, and the time until it can. */
interface Turn {
  readonly payer: TokenBucket;
  readonly waitMs: number;
}

/** What is left of one rate. */
interface Budget {
  readonly key: string;
  readonly bucket: TokenBucket;
  /** Is never overdrawn. */
  reserve?: TokenBucket;
  /** The credentials that have last taken from `bucket`. */
  spender?: string | undefined;
  connections: number;
}

export function burstBucket(perSecond: number, clock: Clock): TokenBucket {
  return new TokenBucket({ tokens: perSecond * BURST_S, periodMs: BURST_S * 1000 }, clock.monotonicMs());
}

/**
 * Keeps budgets beyond their connections. The connections of a personal identity share one. Any other identity can be a
 * crowd, so each open connection has its own, and a new one continues with the budget that was released last.
 */
export class PageBudgets {
  readonly #offered = new Map<string, Budget[]>();
  readonly #idle = new Set<Budget>();

  acquire(key: string, isShared: boolean): Budget | undefined {
    const budget = this.#offered.get(key)?.at(-1);
    if (budget === undefined) return undefined;
    budget.connections++;
    this.#idle.delete(budget);
    if (!isShared) this.#withdraw(budget);
    return budget;
  }

  create(key: string, isShared: boolean, bucket: TokenBucket): Budget {
    const budget = { key, bucket, connections: 1 };
    if (isShared) this.#offered.set(key, [budget]);
    return budget;
  }

  release(budget: Budget): void {
    if (--budget.connections > 0) return;
    const offered = this.#offered.getOrInsert(budget.key, []);
    if (offered.at(-1) !== budget) offered.push(budget);
    this.#idle.add(budget);
    if (this.#idle.size <= IDLE_MAX) return;
    const oldest = this.#idle.values().next().value as Budget;
    this.#idle.delete(oldest);
    this.#withdraw(oldest);
  }

  #withdraw(budget: Budget): void {
    const offered = this.#offered.get(budget.key) as Budget[];
    offered.splice(offered.lastIndexOf(budget), 1);
    if (offered.length === 0) this.#offered.delete(budget.key);
  }
}

interface PageRatesOptions {
  readonly budgets: PageBudgets;
  readonly rules: PageRules;
  readonly clock: Clock;
}

interface Lease {
  readonly budget: Budget;
  readonly perSecond: number;
  /** What would be left if only this connection counted. */
  readonly own: TokenBucket;
  /** Set if another visitor may have spent the budget. */
  readonly reserve: TokenBucket | undefined;
}

/** The rates of one connection. It acquires each budget on first use, so a connection that only reads hides no debt. */
export class PageRates {
  readonly #options: PageRatesOptions;
  readonly #identity: PageIdentity;
  readonly #leases = new Map<Rate, Lease>();
  /** Drops the waiting entry, and returns what it has paid. */
  #cancelWait: (() => void) | undefined;

  constructor(options: PageRatesOptions, identity: PageIdentity) {
    this.#options = options;
    this.#identity = identity;
  }

  /** Throws a `Refusal` beyond the rate. */
  admitRequest(): void {
    const bucket = this.#payer("requests", 1, 1);
    if (bucket === undefined) throw exceeded(`${REQUESTS_PER_SECOND} requests a second`, ServerError.TooManyRequests);
    bucket.take(1);
    this.#spend("requests", 1, bucket);
  }

  /**
   * Throws a `Refusal` if this connection alone exceeds a rate, and waits while the use of other connections keeps the
   * entry out. A waiting entry pays at once, so later entries wait longer and cannot take its turn. Only one entry of a
   * connection may wait. Never settles if the connection closes meanwhile. A large entry can overdraw the budgets.
   */
  admitEntry({ messages, bytes, wholeBytes }: EntryCost): void | Promise<void> {
    const { clock, rules } = this.#options;
    const ofMessages = this.#turn("messages", Math.min(messages, rules.messagesPerSecond * BURST_S), messages);
    const ofBytes = this.#turn("bytes", 1, wholeBytes);
    ofMessages.payer.take(messages);
    ofBytes.payer.take(bytes);
    const admit = (): void => {
      this.#spend("messages", messages, ofMessages.payer);
      this.#spend("bytes", bytes, ofBytes.payer);
    };
    const waitMs = Math.max(ofMessages.waitMs, ofBytes.waitMs);
    if (waitMs === 0) return admit();
    return new Promise((resolve) => {
      const timer = clock.setTimer(waitMs, () => {
        this.#cancelWait = undefined;
        admit();
        resolve();
      });
      this.#cancelWait = (): void => {
        timer.cancel();
        ofMessages.payer.take(-messages);
        ofBytes.payer.take(-bytes);
      };
    });
  }

  /** Returns when a bucket has the `needed` tokens. Throws a `Refusal` if this connection has spent them. */
  #turn(rate: keyof typeof UNITS, needed: number, cost: number): Turn {
    const payer = this.#payer(rate, needed, cost);
    if (payer !== undefined) return { payer, waitMs: 0 };
    const { budget, own, perSecond } = this.#lease(rate);
    const nowMs = this.#options.clock.monotonicMs();
    if (own.available(nowMs) < needed) throw exceeded(`${perSecond} ${UNITS[rate]}`);
    const missing = Math.max(0, needed - budget.bucket.available(nowMs));
    return { payer: budget.bucket, waitMs: Math.ceil((missing * 1000) / perSecond) };
  }

  /** Counts a further chunk of an admitted message. */
  addChunk(bytes: number): void {
    for (const [rate, count] of [
      ["messages", 1],
      ["bytes", bytes],
    ] as const) {
      const { budget, own } = this.#lease(rate);
      budget.bucket.take(count);
      own.take(count);
    }
  }

  /** Counts what `payer` has paid as this connection's own use. */
  #spend(rate: Rate, count: number, payer: TokenBucket): void {
    const { budget, own } = this.#lease(rate);
    // Refill the bucket first. Otherwise, an earlier pause would cancel the connection's own debt.
    own.available(this.#options.clock.monotonicMs());
    own.take(count);
    if (payer === budget.bucket) budget.spender = this.#identity.credentials;
  }

  close(): void {
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    for (const { budget } of this.#leases.values()) this.#options.budgets.release(budget);
    this.#leases.clear();
  }

  /** Returns the budget's bucket if it has the `needed` tokens, or else the reserve if that covers the whole `cost`. */
  #payer(rate: Rate, needed: number, cost: number): TokenBucket | undefined {
    const { budget, reserve } = this.#lease(rate);
    const nowMs = this.#options.clock.monotonicMs();
    if (budget.bucket.available(nowMs) < needed) return (reserve?.available(nowMs) ?? 0) >= cost ? reserve : undefined;
    return budget.bucket;
  }

  #lease(rate: Rate): Lease {
    const held = this.#leases.get(rate);
    if (held !== undefined) return held;
    const { budgets, rules, clock } = this.#options;
    const { account, isPersonal, credentials } = this.#identity;
    const perSecond = rate === "requests" ? REQUESTS_PER_SECOND : rules[`${rate}PerSecond`];
    const key = `${rate} ${account}`;
    const used = budgets.acquire(key, isPersonal);
    const budget = used ?? budgets.create(key, isPersonal, burstBucket(perSecond, clock));
    const mayBeOther = used !== undefined && !isPersonal && (credentials === undefined || credentials !== used.spender);
    if (mayBeOther) budget.reserve ??= burstBucket(Math.ceil(perSecond * RESERVE_SHARE), clock);
    const lease = {
      budget,
      perSecond,
      own: burstBucket(perSecond, clock),
      reserve: mayBeOther ? budget.reserve : undefined,
    };
    this.#leases.set(rate, lease);
    return lease;
  }
}
