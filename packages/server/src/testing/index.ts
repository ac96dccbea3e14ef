/**
 * Helpers that start a cluster in a test, move its clock and simulate failures.
 *
 * @module @pulsewire/server/testing
 */

export type { AdvanceOptions } from "../control/movable-clock.ts";
export type { Pitfall, PitfallCode } from "../pitfalls/pitfall.ts";
export type { Instance, Launched } from "./explore/application.ts";
export type { Behaviour } from "./explore/behaviours.ts";
export { explore } from "./explore/explore.ts";
export type { ExploreOptions } from "./explore/options.ts";
export { ExploreError, type ExploreSummary } from "./explore/report.ts";
export type { Exploration, ExploredTest } from "./explore/run.ts";
export { type SharedClusterOptions, type TestHooks, useTestCluster } from "./hooks.ts";
export type { FailOnPitfalls } from "./pitfall-check.ts";
export { type SimulatedRun, type SimulatedWorld, type SimulateOptions, simulate } from "./simulate.ts";
export type {
  ConnectionControl,
  CrashOptions,
  DiskControl,
  DiskLosses,
  LinkControl,
  RandomFaults,
  SimulatedNodes,
  SimulationControl,
} from "./simulation-control.ts";
export { startTestCluster } from "./start-test-cluster.ts";
export type {
  SettleOptions,
  TestClientOptions,
  TestCluster,
  TestClusterOptions,
  VirtualTime,
} from "./test-cluster.ts";
export type { MessagesOptions, TopicMessage } from "./topic-message.ts";
