import type { Producer, ProducerOptions, PulsarError } from "@pulsewire/client";
import { sleep } from "../../producing.ts";
import type { Application, Role } from "../application.ts";
import { type BulkPlan, MAIN } from "../client-plan.ts";
import { schemaOf } from "../feed-values.ts";

const KEYS = 11;
/** The broker pauses after a batch, so a batch must be small beside the publish rate. */
const BATCH_MESSAGES = 40;

function open({ client, world: { plan } }: Application, own: BulkPlan, more?: Partial<ProducerOptions>) {
  const { blockIfQueueFull, sendTimeoutMs } = own;
  const batching = { batchingEnabled: plan.packing === "batches", batchingMaxMessages: BATCH_MESSAGES };
  const options = { ...more, topic: MAIN, blockIfQueueFull, sendTimeoutMs, ...batching, ...schemaOf(plan) };
  return client.createProducer<unknown>(options);
}

/** Sends the rows from number `first` on in one turn. Each promise resolves with the error of its row, if any. */
function sendRows(application: Application, producer: Producer<unknown>, first: number, count: number) {
  application.note(`sends ${count} rows from ${first} on`);
  return Array.from({ length: count }, (_, at) => {
    const label = `${application.name}#${first + at}`;
    const value = application.world.plan.hasSchema ? { text: label } : new TextEncoder().encode(label);
    return producer.send({ value, key: `k${at % KEYS}`, properties: { label } }).then(
      () => undefined,
      (error: PulsarError) => {
        application.onRejected(label, error);
        return error;
      },
    );
  });
}

/** Returns an application that is killed during its import, and leaves it to deduplication to skip the stored rows. */
export function importerRole(application: Application, plan: BulkPlan): Role {
  const { world, random, record } = application;
  let killsLeft = 1 + random.integer(2);
  const kill = async (): Promise<void> => {
    await sleep(world.simulation.clock, random.float() ** 2 * 2_000);
    if (application.isRunning && record.hasRowsLeft) await application.restart(application.site, random.integer(1_000));
  };
  record.hasRowsLeft = true;
  return {
    async run() {
      if (!record.hasRowsLeft) return;
      await using producer = await open(application, plan, { producerName: "import", initialSequenceId: -1 });
      const sends = sendRows(application, producer, 0, plan.rows);
      if (killsLeft-- > 0) void kill();
      const error = (await Promise.all(sends)).find(Boolean);
      if (error !== undefined) throw error;
      record.hasRowsLeft = false;
    },
  };
}

/** Returns an application whose bursts can take the broker longer than `sendTimeoutMs`. */
export function bursterRole(application: Application, plan: BulkPlan): Role {
  const { world, record } = application;
  let sent = 0;
  return {
    save() {
      record.hasRowsLeft = false;
    },
    async run() {
      await using producer = await open(application, plan);
      while (world.phase === "faults") {
        record.hasRowsLeft = true;
        sent += plan.rows;
        await Promise.all(sendRows(application, producer, sent - plan.rows, plan.rows));
        record.hasRowsLeft = false;
        await application.pause(8_000);
      }
    },
  };
}
