import { type Consumer, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { connectToCluster } from "../../../../packages/server/src/cli/connect-to-cluster.ts";
import { type RunningCluster, startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";

/** A cluster with its clients. */
export interface Side extends AsyncDisposable {
  cluster: RunningCluster;
  client: PulsarClient;
  admin: PulsarAdmin;
}

export async function startSide(clusterName: string): Promise<Side> {
  const cluster = await startRunningCluster({ clusterName, connectToCluster });
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  return {
    cluster,
    client,
    admin: new PulsarAdmin({ serviceUrl: cluster.adminUrl }),
    async [Symbol.asyncDispose]() {
      await client.close();
      await cluster.close();
    },
  };
}

/** Returns the arguments that name the clusters of a move. */
export function addressesOf(source: Side, target: Side): string[] {
  return [
    ...["--admin-url", source.cluster.adminUrl],
    ...["--to", target.cluster.serviceUrl, "--to-admin-url", target.cluster.adminUrl],
  ];
}

/** Sends the numbers from `first` to `last`, one in each entry. */
export async function send({ client }: Side, topic: string, first: number, last: number): Promise<void> {
  const producer = await client.createProducer({ topic, batchingEnabled: false });
  await Promise.all(Array.from({ length: last - first + 1 }, (_, i) => producer.send(String(first + i))));
  await producer.close();
}

/** Receives and acknowledges numbers. */
export async function take(consumer: Consumer, count: number): Promise<number[]> {
  const numbers: number[] = [];
  while (numbers.length < count) {
    const message = await consumer.receive(5000);
    numbers.push(Number(message.text()));
    await consumer.acknowledge(message);
  }
  return numbers;
}

export const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);
