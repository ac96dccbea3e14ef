import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { int32Schema } from "../schema/primitive-schemas.ts";
import type { Schema } from "../schema/schema.ts";
import { type Fixture, startFixture } from "../testing/fixture.ts";

/** Ends the connection, and rejects the client's credentials from now on. */
function expireToken({ broker }: Fixture): void {
  broker.on(CommandType.CONNECT, (_, connection) => {
    const body = { requestId: 0, error: ServerError.AuthenticationError, message: "the token has expired" };
    connection.send({ type: CommandType.ERROR, body });
    return true;
  });
  broker.connection.drop();
}

const EXPIRED = { code: "AuthenticationError", message: "AuthenticationError: the token has expired" };
const reason = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => "resolved",
    (error) => error,
  );

describe("without a connection", () => {
  it("a send that times out has the reason as its cause", async () => {
    const fixture = await startFixture();
    const producer = await fixture.client.createProducer({ topic: "t", sendTimeoutMs: 5000 });
    expireToken(fixture);
    const sent = reason(producer.send("a"));
    await fixture.clock.advance(5000);
    expect(await sent).toMatchObject({
      code: "Timeout",
      cause: EXPIRED,
      message:
        "Timeout: the broker did not confirm messages to persistent://public/default/t within 5000 ms; there is no connection: AuthenticationError: the token has expired; this message was not stored",
    });
  });

  it("a receive that times out has the reason as its cause", async () => {
    const fixture = await startFixture();
    const consumer = await fixture.client.subscribe({ topic: "t", subscription: "s" });
    expireToken(fixture);
    await fixture.clock.advance(1000);
    const received = reason(consumer.receive({ timeoutMs: 100 }));
    await fixture.clock.advance(100);
    expect(await received).toMatchObject({ code: "Timeout", cause: EXPIRED });
  });

  it("an operation that waits for a connection rejects with the reason as its cause", async () => {
    const fixture = await startFixture({ operationTimeoutMs: 3000 });
    const producer = await fixture.client.createProducer<unknown>({ topic: "t", sendTimeoutMs: 0 });
    expireToken(fixture);
    const sent = reason(producer.send({ value: 1, schema: int32Schema() as Schema<unknown> }));
    await fixture.clock.advance(10_000);
    expect(await sent).toMatchObject({ code: "Timeout", cause: EXPIRED });
  });

  it("client.health returns the reason", async () => {
    const fixture = await startFixture();
    await fixture.client.createProducer({ topic: "t" });
    expireToken(fixture);
    await fixture.clock.advance(1000);
    expect(fixture.client.health().disconnected).toMatchObject([{ subscription: undefined, error: EXPIRED }]);
    fixture.broker.off(CommandType.CONNECT);
    await fixture.clock.advance(60_000);
    expect(fixture.client.health()).toMatchObject({ ready: true, disconnected: [] });
  });
});

it("a timeout of a connected producer or consumer has no cause", async () => {
  const { broker, client, clock } = await startFixture();
  const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 1000 });
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  broker.connection.drop();
  await clock.advance(500);
  broker.autoReceipts = false;
  const late = [reason(producer.send("a")), reason(consumer.receive(1000))];
  await clock.advance(1000);
  for (const error of await Promise.all(late)) {
    expect(error).toMatchObject({ code: "Timeout" });
    expect(error).not.toHaveProperty("cause");
  }
});
