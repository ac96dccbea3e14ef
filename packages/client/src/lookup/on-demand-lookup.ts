import type { Lookup } from "./lookup.ts";

/** Returns a lookup whose implementation is created for the first request, and again if that has failed. */
export function onDemandLookup(create: () => Promise<Lookup>): Lookup {
  let created: Promise<Lookup> | undefined;
  const lookup = (): Promise<Lookup> => {
    created ??= create().catch((error: unknown) => {
      created = undefined;
      throw error;
    });
    return created;
  };
  return {
    findBroker: async (topic) => (await lookup()).findBroker(topic),
    assignedBroker: async (url) => (await lookup()).assignedBroker(url),
    partitionCount: async (topic, autoCreate) => (await lookup()).partitionCount(topic, autoCreate),
    getSchema: async (topic, version) => (await lookup()).getSchema(topic, version),
    serviceConnection: async () => (await lookup()).serviceConnection(),
    topicsOfNamespace: async (query) => (await lookup()).topicsOfNamespace(query),
  };
}
