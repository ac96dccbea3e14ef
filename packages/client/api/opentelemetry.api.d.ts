import { Context, TracerProvider, MeterProvider } from '@opentelemetry/api';
import { M as Message } from './types-message.d.js';
import { T as Telemetry } from './types-telemetry.d.js';
import './types-schema.d.js';
declare function contextOf(message: Message<unknown>): Context;
interface OpenTelemetryOptions {
    tracerProvider?: TracerProvider | false | undefined;
    meterProvider?: MeterProvider | false | undefined;
}
declare function openTelemetry(options?: OpenTelemetryOptions): Telemetry;
export { contextOf, openTelemetry };
export type { OpenTelemetryOptions };
