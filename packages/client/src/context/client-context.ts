import type { ClientRuntime, LogLimiter, SpareBuffers } from "@pulsewire/runtime";
import type { ConnectionChange } from "../connection/connection-change.ts";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import type { CurrentService } from "../connection/current-service.ts";
import type { ClientLogger } from "../kit/client-logger.ts";
import type { Waits } from "../kit/waits.ts";
import type { ServiceLookup } from "../lookup/service-lookup.ts";
import type { FailureLog } from "../observability/failure-log.ts";
import type { Stalls } from "../observability/stalls.ts";
import type { Telemetry } from "../observability/telemetry.ts";
import type { TestObserver } from "../observability/test-observer.ts";
import type { Warnings } from "../options/warnings.ts";
import type { FailurePace } from "./failure-pace.ts";
import type { MemoryLimit } from "./memory-limit.ts";
import type { PendingSends } from "./pending-sends.ts";
import type { Siblings } from "./siblings.ts";
import type { Turn } from "./turn.ts";

/** The finished messages of a batch. */
export interface BatchProgress {
  readonly complete: boolean;
  acknowledge(index: number): void;
}

/** The objects and settings shared by all producers and consumers of a client. */
export interface ClientContext {
  readonly runtime: ClientRuntime;
  readonly logger: ClientLogger;
  readonly warnings: Warnings;
  /** Called when a producer or consumer connects or disconnects. */
  readonly onConnectionChange: ((change: ConnectionChange) => void) | undefined;
  readonly pool: ConnectionPool;
  readonly lookup: ServiceLookup;
  readonly siblings: Map<string, Siblings>;
  /** The current cluster. */
  readonly service: CurrentService;
  /** Counts the payloads of messages that are not stored yet. */
  readonly memoryLimit: MemoryLimit;
  /** The size of the retry and dead letters that are on their way. See `LetterWindow`. */
  letterBytes: number;
  readonly spareBuffers: SpareBuffers | undefined;
  /** Counts payloads in receiver queues. Separate from `memoryLimit`, so that full queues never block producers. */
  readonly receiveMemory: MemoryLimit;
  /** Counts incomplete chunked messages. Separate from `receiveMemory`, so that full queues never drop chunks. */
  readonly chunkMemory: MemoryLimit;
  /** The batches of which consumers have finished a part. Only for brokers that may not combine the parts. */
  readonly unfinishedBatches: Map<string, BatchProgress>;
  readonly operationTimeoutMs: number;
  /** Maximum number of partitions of a topic, and of topics that match a pattern. */
  readonly maxPartitions: number;
  /** Optional telemetry. */
  readonly telemetry: Telemetry | undefined;
  readonly testObserver: TestObserver;
  readonly stalls: Stalls;
  readonly log: LogLimiter;
  /** Created for the first consumer, so that a page that only sends does not load it. */
  failureLog?: FailureLog;
  /** Limits how long the client waits for the application's code, such as a key reader. */
  readonly waits: Waits;
  /** See `turnOf`. */
  turn?: Turn;
  /** See `crewOf`. */
  crew?: object;
  readonly pace: FailurePace;
  readonly sends: PendingSends;
  /** The number of operations of transactions so far. It tells which of them the body of a loop can have made. */
  transactionUses: number;
  /** Returns a new id, which is unique among the producers and consumers of this client. */
  nextId(): number;
}
