import { PulsarClientOptions } from '@pulsewire/client';
import { HttpHandler, WebSocketHandler } from 'msw';
import { b as TestCluster } from './types-start-test-cluster.d.js';
export { a as TestClusterOptions, s as startTestCluster } from './types-start-test-cluster.d.js';
import '@pulsewire/client/admin';
import './types-cluster.d.js';
import './types-movable-clock.d.js';
interface PulsarHandlersOptions {
    webSocketUrl?: string | undefined;
    adminUrl?: string | undefined;
}
declare function pulsarHandlers(cluster: TestCluster, options?: PulsarHandlersOptions): (HttpHandler | WebSocketHandler)[];
declare function pageRuntime(cluster?: TestCluster): NonNullable<PulsarClientOptions["runtime"]>;
export { TestCluster, pageRuntime, pulsarHandlers };
export type { PulsarHandlersOptions };
