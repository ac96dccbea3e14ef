import { PulsarClient } from "@pulsewire/client";
import { DIFFERENCES, type Difference } from "./differences.ts";
import { ask, type Exchange, type Server } from "./exchange.ts";
import type { Suite } from "./suites.ts";
import { sameAnswer, visible } from "./visible.ts";

/** The options of a cluster that is set up like the broker whose answers were recorded. */
export const RECORDED_CLUSTER = {
  clusterName: "standalone",
  bookies: 1,
  settings: { delayedDeliveryTickTimeMillis: 100, forceDeleteNamespaceAllowed: true, forceDeleteTenantAllowed: true },
};

/** Prepares a server for a suite, and returns its answers to the requests. */
export async function replay(suite: Suite, requests: readonly Exchange[], server: Server): Promise<Exchange[]> {
  for (const request of suite.before) {
    const { status, answer } = await ask(server, request);
    // 409 means that an earlier suite has created it.
    if (status >= 300 && status !== 409)
      throw new Error(`${request.method} ${request.path}: ${status} ${JSON.stringify(answer)}`);
  }
  if (suite.filled !== undefined) await fill(server, suite.filled);
  const answers: Exchange[] = [];
  for (const request of requests) answers.push(await ask(server, request));
  return answers;
}

/** Publishes ten messages to each topic. */
async function fill(server: Server, topics: readonly string[]): Promise<void> {
  const { answer } = await ask(server, { method: "GET", path: "/admin/v2/clusters/standalone" });
  const client = new PulsarClient({
    serviceUrl: (answer as { brokerServiceUrl: string }).brokerServiceUrl,
    runtime: server.runtime,
  });
  for (const topic of topics) {
    // The sizes of the messages depend on the length of this name.
    const producer = await client.createProducer({ topic, producerName: "ten-messages-1", batchingEnabled: false });
    for (let i = 0; i < 10; i++) await producer.send({ data: `message ${i}` });
  }
  await client.close();
}

function isSame(a: Exchange, b: Exchange): boolean {
  return a.status === b.status && sameAnswer(a.answer, b.answer);
}

function show({ status, answer }: Exchange): string {
  return `${status} ${JSON.stringify(visible(answer)) ?? ""}`.slice(0, 1500);
}

/** Describes each of our answers that differs from Pulsar's. `known` is set if the difference is listed. */
export function differencesOf(
  theirs: readonly Exchange[],
  ours: readonly Exchange[],
): { text: string; known: Difference | undefined }[] {
  return theirs.flatMap((their, i) => {
    const our = ours[i] as Exchange;
    if (isSame(our, their)) return [];
    const request = [their.method, their.path, their.body, their.status].filter((part) => part !== undefined).join(" ");
    const text = `${request}\n    Pulsar:    ${show(their)}\n    Pulsewire: ${show(our)}`;
    return { text, known: DIFFERENCES.find((difference) => difference.request.test(request)) };
  });
}
