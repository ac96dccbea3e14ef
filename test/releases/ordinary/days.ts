// What happens on an ordinary day. Each event ends by itself, and leaves no limit behind.
import type { ClusterSettings } from "@pulsewire/server";
import { untilDone } from "../../simulation/fault-context.ts";
import { BILLING, INVOICES, ORDERS, SHOP } from "./orders.ts";
import type { EventName } from "./plan.ts";
import { APPLICATION, type World } from "./world.ts";

interface DayEvent {
  /** The settings that the brokers need all day. */
  readonly settings?: ClusterSettings;
  /** How often it ends the program's connections. */
  readonly cuts?: number;
  happen(world: World): Promise<void>;
}

const SMALL_LEDGERS = { managedLedgerMaxEntriesPerLedger: 4, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
/** A little more than the interval of the broker's checks. */
const CHECK_MS = 65_000;

export const EVENTS: Readonly<Record<EventName, DayEvent>> = {
  unload: {
    async happen({ admin }) {
      await admin.topics.unload(ORDERS);
      await admin.topics.unload(INVOICES);
    },
  },
  rebalance: {
    async happen({ admin }) {
      await admin.namespaces.unload(SHOP);
      await admin.namespaces.unload(BILLING);
    },
  },
  brokerRestart: {
    cuts: 1,
    happen: (world) =>
      world.whileUnreachable(async () => {
        const { cluster, plan } = world;
        const broker = cluster.faults.broker(plan.day.brokers - 1);
        await broker.kill();
        await world.sleep(plan.day.outageMs);
        await untilDone(world, () => broker.restart());
      }),
  },
  rollover: { settings: SMALL_LEDGERS, happen: fillAndTrim },
  trimWhileAway: {
    cuts: 1,
    settings: SMALL_LEDGERS,
    happen: (world) => world.cutLink(() => fillAndTrim(world)),
  },
  messageExpiry: {
    cuts: 1,
    settings: { messageExpiryCheckIntervalInMinutes: 1 },
    async happen(world) {
      const { namespaces } = world.admin;
      await namespaces.setPolicy(SHOP, "messageTTL", 30);
      await world.cutLink(async () => {
        await world.sendOrders(5);
        await world.sleep(30_000 + CHECK_MS);
      });
      await namespaces.removePolicy(SHOP, "messageTTL");
    },
  },
  subscriptionExpiry: {
    cuts: 1,
    settings: { subscriptionExpiryCheckIntervalInMinutes: 1 },
    async happen(world) {
      const { namespaces } = world.admin;
      await namespaces.setPolicy(SHOP, "subscriptionExpirationTime", 1);
      await world.cutLink(() => world.sleep(2 * CHECK_MS));
      await namespaces.removePolicy(SHOP, "subscriptionExpirationTime");
    },
  },
  dispatchRate: {
    async happen(world) {
      const { namespaces, topics } = world.admin;
      const rate = { dispatchThrottlingRateInMsg: 10, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
      await namespaces.setPolicy(SHOP, "dispatchRate", rate);
      await topics.unload(ORDERS);
      await world.sleep(2_000);
      await world.sendOrders(20);
      await world.sleep(30_000);
      await namespaces.removePolicy(SHOP, "dispatchRate");
    },
  },
  publishRate: {
    async happen(world) {
      const { namespaces } = world.admin;
      const rate = { publishThrottlingRateInMsg: 2, publishThrottlingRateInByte: -1 };
      await namespaces.setPolicy(BILLING, "publishRate", rate);
      await world.sleep(1_000);
      world.sendInvoices?.(world.plan.day.isBusy ? 80 : 20);
      await world.sleep(1_000);
      world.trade();
      await world.sleep(45_000);
      await namespaces.removePolicy(BILLING, "publishRate");
    },
  },
  subscribeRate: {
    cuts: 3,
    async happen(world) {
      const { namespaces } = world.admin;
      const rate = { subscribeThrottlingRatePerConsumer: 2, ratePeriodInSecond: 30 };
      await namespaces.setPolicy(SHOP, "subscribeRate", rate);
      for (let left = 3; left > 0; left--) {
        await world.sleep(3_000);
        world.simulation.network.cut(APPLICATION);
      }
      await world.sleep(40_000);
      await namespaces.removePolicy(SHOP, "subscribeRate");
    },
  },
  lookupsRefused: {
    cuts: 1,
    async happen(world) {
      const limit = (count: number) =>
        world.admin.brokers.updateDynamicConfiguration("maxConcurrentLookupRequest", String(count));
      await limit(0);
      await world.sleep(100);
      world.simulation.network.cut(APPLICATION);
      await world.sleep(20_000);
      await limit(50_000);
    },
  },
  quotaHoldsProducers: {
    async happen(world) {
      const { namespaces } = world.admin;
      const policy = world.plan.day.isBusy ? "producer_request_hold" : "producer_exception";
      await namespaces.setBacklogQuota(BILLING, { limitSize: 1, limitTime: -1, policy });
      await world.sleep(CHECK_MS);
      world.trade();
      await world.sleep(10_000);
      await namespaces.removeBacklogQuota(BILLING);
    },
  },
  quotaEvicts: {
    cuts: 1,
    settings: SMALL_LEDGERS,
    async happen(world) {
      const { namespaces } = world.admin;
      await world.cutLink(async () => {
        await namespaces.setBacklogQuota(SHOP, { limitSize: 200, limitTime: -1, policy: "consumer_backlog_eviction" });
        await fill(world);
        await world.sleep(CHECK_MS);
        await namespaces.removeBacklogQuota(SHOP);
      });
    },
  },
  cut: { cuts: 1, happen: (world) => world.cutLink(() => world.sleep(world.plan.day.outageMs)) },
  idleHour: { happen: (world) => world.sleep(3_600_000) },
};

/** Sends orders one by one, so that they fill several ledgers. */
async function fill(world: World): Promise<void> {
  for (let left = 20; left > 0; left--) {
    await world.sendOrders(1);
    await world.sleep(50);
  }
}

async function fillAndTrim(world: World): Promise<void> {
  await fill(world);
  await world.sleep(2_000);
  await world.admin.topics.trim(ORDERS);
}
