import { boostHash, cppStringHash, javaStringHash, murmur3Hash } from "@pulsewire/protocol";
import type { Random } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { type ProducerMessage, wireKey } from "../messages/producer-message.ts";
import type { HashingScheme, ResolvedProducerOptions } from "./options/producer-options.ts";

/** Returns whether a partition's batch accepts more messages. */
export type HasOpenBatch = (partition: number) => boolean;

/** Returns the partition of a message. */
export type Router = (message: ProducerMessage, partitions: number) => number;

const HASHES: Readonly<Record<HashingScheme, (key: string) => number>> = {
  JavaStringHash: javaStringHash,
  Murmur3_32Hash: murmur3Hash,
  BoostHash: boostHash,
  CppStringHash: cppStringHash,
};

/** Returns the partition of a key. All clients with the same hashing scheme agree on it. */
export function keyPartition(key: string | Uint8Array, partitions: number, scheme: HashingScheme): number {
  return HASHES[scheme](wireKey(key).text) % partitions;
}

/**
 * Returns the router for a producer's options. Round robin moves to the next partition once a batch is full or sent, so
 * that batches stay complete. Without batching, it moves to the next partition after each message.
 */
export function createRouter(options: ResolvedProducerOptions, random: Random, hasOpenBatch: HasOpenBatch): Router {
  const { hashingScheme } = options;
  const keyed =
    (otherwise: Router): Router =>
    (message, partitions) =>
      message.key === undefined ? otherwise(message, partitions) : keyPartition(message.key, partitions, hashingScheme);
  switch (options.messageRoutingMode) {
    case "CustomPartition":
      return checked(options.messageRouter as Router);
    case "SinglePartition": {
      let chosen = -1;
      return keyed((_message, partitions) => {
        if (chosen < 0 || chosen >= partitions) chosen = random.integer(partitions);
        return chosen;
      });
    }
    default:
      return keyed(roundRobin(random, hasOpenBatch));
  }
}

function roundRobin(random: Random, hasOpenBatch: HasOpenBatch): Router {
  let current = -1;
  return (_message, partitions) => {
    if (current < 0) current = random.integer(partitions);
    else if (!hasOpenBatch(current)) current = (current + 1) % partitions;
    return current;
  };
}

function checked(router: Router): Router {
  return (message, partitions) => {
    // The partition later replaces the data of the message with bytes of its own.
    const chosen = router({ ...message }, partitions);
    if (Number.isInteger(chosen) && chosen >= 0 && chosen < partitions) return chosen;
    throw new InvalidConfigurationError(
      `messageRouter returned ${chosen}; it must return a number from 0 to ${partitions - 1}`,
    );
  };
}
