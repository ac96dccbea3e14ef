import { AdminError, type PulsarAdmin, type TopicStats } from "@pulsewire/client/admin";

/** Resolves with `undefined` if a resource does not exist. */
export async function ifExists<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof AdminError && error.status === 404) return undefined;
    throw error;
  }
}

/** Resolves with whether a resource exists, even if it has no content. */
export async function exists(request: Promise<unknown>): Promise<boolean> {
  return (await ifExists(request.then(() => true))) === true;
}

/** Waits for a request that creates a resource. Has no effect if the resource exists. */
export async function created(request: Promise<void>): Promise<void> {
  try {
    await request;
  } catch (error) {
    if (!(error instanceof AdminError) || error.status !== 409) throw error;
  }
}

/** Resolves with the statistics of a topic, or with `undefined` if it is missing or has moved and is not loaded. */
export async function statsOf(source: PulsarAdmin, topic: string): Promise<TopicStats | undefined> {
  try {
    return await source.topics.stats(topic);
  } catch (error) {
    if (error instanceof AdminError && (error.status === 404 || /migrated/.test(error.reason))) return undefined;
    throw error;
  }
}

/** Processes several items at a time. After a failure, starts no more, and rejects when the others have ended. */
export async function each<T>(items: Iterable<T>, work: (item: T) => Promise<unknown>): Promise<void> {
  const rest = [...items].values();
  const failures: unknown[] = [];
  await Promise.all(
    Array.from({ length: 8 }, async () => {
      for (const item of rest) if (failures.length === 0) await work(item).catch((error) => failures.push(error));
    }),
  );
  if (failures.length > 0) throw failures[0];
}
