import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { tokenAuthentication } from "../auth/authentication.ts";
import type { CryptoKeyReader } from "../crypto/crypto-key-reader.ts";
import { isSettled, outcome, startFixture } from "../testing/fixture.ts";

const never = (): Promise<never> => Promise.withResolvers<never>().promise;
const silentKeys: CryptoKeyReader = { getPublicKey: never };

describe("an unresponsive key reader", () => {
  const options = { topic: "t", encryptionKeys: ["a"], cryptoKeyReader: silentKeys };

  it("makes creating a producer fail after the timeout, with an error that names the key reader", async () => {
    const { client, clock, settle } = await startFixture({ operationTimeoutMs: 1500 });
    const opening = client.createProducer(options);
    const code = outcome(opening);
    await settle();
    await clock.advance(1499);
    expect(await isSettled(opening)).toBe(false);
    await clock.advance(2);
    expect(await code).toBe("Timeout");
    await expect(opening).rejects.toThrow('the cryptoKeyReader returned no key for "a" within 1500 ms');
    await client.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it.each(["FAIL", "SEND"] as const)("does not block closing the client: %s", async (cryptoFailureAction) => {
    const { client, clock, settle } = await startFixture();
    const opening = outcome(client.createProducer({ ...options, cryptoFailureAction }));
    await settle();
    await client.close();
    expect(await opening).toBe("AlreadyClosed");
    expect(clock.pendingTimers).toBe(0);
  });
});

it("closes a client while it loads the code for keys", async () => {
  const { client, clock, runtime } = await startFixture();
  const loading = Promise.withResolvers<void>();
  // The clock must not wait for this code.
  Object.assign(runtime, { load: undefined });
  Object.assign(runtime.codec, { encryption: { ...runtime.codec.encryption, load: () => loading.promise } });
  const options = { topic: "t", cryptoKeyReader: { getPublicKey: never, getPrivateKey: never } };
  const producer = outcome(client.createProducer({ ...options, encryptionKeys: ["a"] }));
  const consumer = outcome(client.subscribe({ ...options, subscription: "s" }));
  await clock.settle();
  const closing = client.close();
  await clock.settle();
  loading.resolve();
  await closing;
  expect([await producer, await consumer]).toEqual(["AlreadyClosed", "AlreadyClosed"]);
  expect(clock.pendingTimers).toBe(0);
});

describe("unavailable credentials", () => {
  const authentication = tokenAuthentication(never);

  it("make waiting operations fail after the timeout, with an error that names the authentication", async () => {
    const { client, clock } = await startFixture({ operationTimeoutMs: 1500, authentication });
    const opening = client.createProducer({ topic: "t" });
    const code = outcome(opening);
    await clock.advance(1501);
    expect(await code).toBe("Timeout");
    await expect(opening).rejects.toThrow("the authentication (token) returned no credentials within 1500 ms");
  });

  it("do not block closing the client", async () => {
    const { client, clock, settle } = await startFixture({ authentication });
    const opening = outcome(client.createProducer({ topic: "t" }));
    const looking = outcome(client.getPartitionsForTopic("t"));
    await settle();
    await client.close();
    expect([await opening, await looking]).toEqual(["AlreadyClosed", "AlreadyClosed"]);
    expect(clock.pendingTimers).toBe(0);
  });

  it("cause an AuthenticationError with the original error if their function fails", async () => {
    const cause = new Error("vault down");
    const failing = tokenAuthentication(() => Promise.reject(cause));
    const { client, clock } = await startFixture({ authentication: failing });
    const failure = client.createProducer({ topic: "t" }).catch((error: unknown) => error);
    await clock.advance(3500);
    expect(await failure).toMatchObject({
      retryable: true,
      code: "AuthenticationError",
      cause,
      message: "AuthenticationError: the authentication (token) failed to return credentials: vault down",
    });
  });
});

it("an unresponsive broker does not block closing a client", async () => {
  const { client, broker, clock, settle } = await startFixture();
  broker.on(CommandType.CONNECT, () => true);
  const opening = outcome(client.createProducer({ topic: "t" }));
  await settle();
  await client.close();
  expect(await opening).toBe("AlreadyClosed");
  expect(clock.pendingTimers).toBe(0);
});
