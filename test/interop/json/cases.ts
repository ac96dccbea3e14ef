// A validator and a class of an official client share one JSON topic, in each order of their producers and consumers.
import { randomUUID } from "node:crypto";
import {
  autoProduceSchema,
  type Consumer,
  type JsonSchemaOptions,
  jsonSchema,
  MessageId,
  PulsarClient,
  type Schema,
} from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";
import { forSuite, runsAll } from "../../support/suite-options.ts";
import { CLASSES, type SharedClass } from "./classes.ts";
import { type Partner, startPartner } from "./partner.ts";

const PARTIES = ["we send", "they send", "we subscribe", "they subscribe"] as const;
type Party = (typeof PARTIES)[number];

function ordersOf(parties: readonly Party[]): Party[][] {
  if (parties.length === 0) return [[]];
  return parties.flatMap((first, i) => ordersOf(parties.toSpliced(i, 1)).map((rest) => [first, ...rest]));
}

/** The sample has each pair of parties as the first two. */
const ORDERS = ordersOf(PARTIES).filter((_, i) => runsAll || i % 2 === 0);

/** Lets the parties join a new topic, and expects that both consumers receive the values of both producers. */
async function share(
  { serviceUrl }: ServerAddress,
  partner: Partner,
  { name, validator, values, hidesFields }: SharedClass,
  order: readonly Party[],
  options: JsonSchemaOptions,
): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const topic = `json-${randomUUID()}`;
  let isTheirs = false;
  /** Expects an error with the advice if their definition hides fields, and then follows it. */
  async function join<T>(
    open: (schema: Schema<unknown>) => Promise<T>,
    advice: string,
    definition: object | false,
  ): Promise<T> {
    const opening = open(jsonSchema(validator, options));
    if (!hidesFields || !isTheirs || options.definition !== undefined) return opening;
    await expect(opening).rejects.toThrow(advice);
    return open(jsonSchema(validator, { definition }));
  }
  let consumer: Consumer<unknown> | undefined;
  const steps: Record<Party, () => Promise<unknown>> = {
    "they send": () => partner.ask("send", name, topic),
    "they subscribe": () => partner.ask("subscribe", name, topic),
    async "we send"() {
      const definition = JSON.parse(await partner.ask("definition", name));
      const producer = await join(
        (schema) => client.createProducer({ topic, schema }),
        "as { definition }",
        definition,
      );
      for (const value of values) await producer.send({ value });
    },
    async "we subscribe"() {
      const place = { topic, subscription: "ours", initialPosition: "Earliest" } as const;
      consumer = await join((schema) => client.subscribe({ ...place, schema }), "{ definition: false }", false);
    },
  };
  for (const party of order) {
    await steps[party]();
    isTheirs ||= party.startsWith("they");
  }
  for (const sender of order.filter((party) => party.endsWith("send"))) {
    expect(await partner.ask("receive", name), `they receive what ${sender}`).toBe(await partner.ask("samples", name));
    for (const value of values)
      expect((await consumer?.receive(20_000))?.value, `we receive what ${sender}`).toEqual(value);
  }
}

/** Declares the shared JSON topics as tests on a server. */
export function testSharedJson(server: () => ServerAddress): void {
  describe.each(["java", "python"] as const)("%s shares JSON", (dialect) => {
    const partner = forSuite(() => startPartner(dialect, server().serviceUrl));

    describe.each(CLASSES[dialect])("$name", (shared) => {
      it("is read without a validator, and relayed", async () => {
        await using client = new PulsarClient({ serviceUrl: server().serviceUrl });
        const topic = `json-${randomUUID()}`;
        await partner().ask("send", shared.name, topic);
        const schema = jsonSchema({ definition: await partner().ask("definition", shared.name) });
        const reader = await client.createReader({ topic, schema, startMessageId: MessageId.earliest });
        const { value, data } = await reader.readNext(20_000);
        expect(value).toMatchObject(shared.defined);
        while (await reader.hasMessageAvailable()) await reader.readNext(20_000);
        await (await client.createProducer({ topic, schema: autoProduceSchema() })).send({ value: data });
        expect((await reader.readNext(20_000)).value).toEqual(value);
      });

      it.each(ORDERS)("%s, %s, %s, %s", async (...order) => {
        const sharing = (options: JsonSchemaOptions): Promise<void> =>
          share(server(), partner(), shared, order, options);
        if (order.find((party) => party !== "we subscribe") !== "we send") return sharing({});
        if (!shared.needsDefinition) return sharing({ dialect });
        await expect(sharing({ dialect })).rejects.toThrow(new RegExp(`^${dialect} cannot .*IncompatibleSchema`));
        await sharing({ dialect, definition: JSON.parse(await partner().ask("definition", shared.name)) });
      });
    });
  });
}
