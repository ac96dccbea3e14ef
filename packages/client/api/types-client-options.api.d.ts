import { a as PulsarError, A as Authentication, b as ClientTlsOptions, c as ClientRuntime } from './types-table-view-options.d.js';
import { T as Telemetry } from './types-telemetry.d.js';
interface Logger {
    debug(text: string): void;
    info(text: string): void;
    warn(text: string): void;
    error(text: string): void;
}
interface ConnectionSubject {
    readonly topic: string;
    readonly subscription: string | undefined;
}
type ConnectionChange = ConnectionSubject & ({
    readonly state: "connected";
    readonly afterMs: number;
} | {
    readonly state: "disconnected";
    readonly error: PulsarError;
} | {
    readonly state: "retrying";
    readonly error: PulsarError;
    readonly delayMs: number;
} | {
    readonly state: "failed";
    readonly error: PulsarError;
});
interface ServiceChoice {
    readonly serviceUrl: string;
    readonly authentication?: Authentication | undefined;
    readonly tls?: ClientTlsOptions | undefined;
}
interface ServiceUrlControl {
    readonly runtime: ClientRuntime;
    readonly logger: Logger;
    probe(choice: ServiceChoice): Promise<boolean>;
    switchTo(choice: ServiceChoice): void;
}
interface ServiceUrlProvider {
    readonly initial: ServiceChoice;
    start(control: ServiceUrlControl): void;
    close(): void;
}
interface PulsarClientOptions {
    serviceUrl?: string | undefined;
    serviceUrlProvider?: ServiceUrlProvider | undefined;
    authentication?: Authentication | undefined;
    operationTimeoutMs?: number | undefined;
    connectionTimeoutMs?: number | undefined;
    keepAliveIntervalMs?: number | undefined;
    startingBackoffIntervalMs?: number | undefined;
    maxBackoffIntervalMs?: number | undefined;
    connectionsPerBroker?: number | undefined;
    maxLookupRedirects?: number | undefined;
    authenticateRedirects?: boolean | undefined;
    proxyServiceUrl?: string | undefined;
    memoryLimitBytes?: number | undefined;
    maxMessageSizeBytes?: number | undefined;
    maxPartitions?: number | undefined;
    producerIdleTimeoutMs?: number | undefined;
    listenerName?: string | undefined;
    tls?: ClientTlsOptions | undefined;
    runtime?: ClientRuntime | undefined;
    logger?: Logger | undefined;
    redactPayloads?: boolean | undefined;
    onConnectionChange?: ((change: ConnectionChange) => void) | undefined;
    telemetry?: Telemetry | undefined;
}
export type { ConnectionSubject as C, Logger as L, PulsarClientOptions as P, ServiceUrlProvider as S, ConnectionChange as a, ServiceChoice as b, ServiceUrlControl as c };
