import { tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { SignJWT } from "jose";
import { MARKS, startQueue } from "./queue-fixture.ts";

export const DELAYED = "jobs-workers-DELAYED";
export const HOUR = 3_600_000;

const SECRET = Buffer.alloc(32, 7);
const as = async (sub) => ({
  authentication: tokenAuthentication(await new SignJWT({ sub }).setProtectedHeader({ alg: "HS256" }).sign(SECRET)),
});

/** Starts the queue `jobs`, with workers whose handlers the test writes. */
export async function startHandling(options = {}, cluster = {}) {
  const queue = await startQueue(options, { pulsarVersion: "4.2", ...cluster });
  const { t, jobs, pass, logs, open } = queue;
  const startMs = t.runtime.clock.now();
  const keep = (text) => void logs.push(text);
  const logger = { debug: () => undefined, info: () => undefined, warn: keep, error: keep };
  function newClient(own = {}) {
    const client = t.createClient({ logger, ...own });
    open.push(client);
    return client;
  }
  return {
    ...queue,
    newClient,
    async handle(handler = () => undefined, run = {}, client = newClient(), definition = jobs) {
      const worker = await client.subscribe(definition);
      const calls = [];
      void worker.run((message, context) => {
        const { attempt, jobId } = context;
        calls.push({ value: message.value, attempt, jobId, atMs: t.runtime.clock.now() - startMs });
        return handler(message.value, context, message, worker);
      }, run);
      await pass();
      const values = () => calls.map(({ value }) => value);
      return { client, worker, calls, values, stalls: () => client.health().stalls ?? [] };
    },
    valuesIn: async (topic) => (await queue.read(topic)).map((message) => message.text()),
    async record(key, data) {
      await t.client.send(MARKS, data, { key });
      await pass();
    },
    sleep: (ms) => new Promise((resolve) => t.runtime.clock.setTimer(ms, resolve)),
  };
}

/** The same on a cluster in which the role `ann` has only the rights that the test grants. */
export async function startLocked(options = {}) {
  const settings = {
    authenticationEnabled: true,
    authorizationEnabled: true,
    authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
    tokenSecretKey: `data:;base64,${SECRET.toString("base64")}`,
    superUserRoles: "root",
  };
  const queue = await startHandling(options, { settings, network: "ports" });
  const [root, ann] = await Promise.all(["root", "ann"].map(as));
  const admin = new PulsarAdmin({ serviceUrl: queue.t.adminUrl, ...root });
  const sender = queue.newClient(root);
  return {
    ...queue,
    sender,
    newAnn: () => queue.newClient(ann),
    async grant(rights) {
      for (const [topic, actions] of Object.entries(rights)) await admin.topics.grant(topic, "ann", actions);
    },
  };
}
