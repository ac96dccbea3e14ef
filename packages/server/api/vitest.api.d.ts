import { TestAPI } from 'vitest';
import { F as FailOnPitfalls } from './types-pitfall-check.d.js';
import { a as TestClusterOptions, b as TestCluster } from './types-start-test-cluster.d.js';
export { s as startTestCluster } from './types-start-test-cluster.d.js';
import './types-cluster.d.js';
import '@pulsewire/client';
import '@pulsewire/client/admin';
import './types-movable-clock.d.js';
interface PulsarFixtures {
    pulsarOptions: TestClusterOptions;
    failOnPitfalls: FailOnPitfalls;
    pulsar: TestCluster;
}
declare const test: TestAPI<PulsarFixtures>;
export { FailOnPitfalls, TestCluster, TestClusterOptions, test };
export type { PulsarFixtures };
