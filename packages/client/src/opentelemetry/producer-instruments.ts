import { type Attributes, context, type Span, SpanKind, SpanStatusCode, type Tracer, trace } from "@opentelemetry/api";
import { PulsarError } from "../errors/errors.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import type { Amount, ProducerTelemetry, SendTelemetry } from "../observability/telemetry.ts";
import type { Instruments } from "./instruments.ts";
import { setter } from "./message-context.ts";
import { spanAttributes, topicAttributes } from "./topic-attributes.ts";
import { propagator } from "./trace-context.ts";

/** Spans and metrics of the producer of one topic or partition. */
export class ProducerInstruments implements ProducerTelemetry {
  readonly #topic: string;
  readonly #tracer: Tracer | undefined;
  readonly #instruments: Instruments | undefined;
  readonly #attributes: Attributes;
  readonly #succeeded: Attributes;
  readonly #failed: Attributes;
  readonly #stopPending: (() => void) | undefined;

  constructor(topic: string, pending: () => Amount, tracer: Tracer | undefined, instruments: Instruments | undefined) {
    this.#topic = topic;
    this.#tracer = tracer;
    this.#instruments = instruments;
    this.#attributes = topicAttributes(topic);
    this.#succeeded = { ...this.#attributes, "pulsar.response.status": "success" };
    this.#failed = { ...this.#attributes, "pulsar.response.status": "failed" };
    instruments?.producersOpened.add(1, this.#attributes);
    this.#stopPending = instruments?.pending(this.#attributes, pending);
  }

  sending(message: ProducerMessage): { message: ProducerMessage; sending: SendTelemetry } {
    // The message can be invalid. The producer rejects it later.
    const bytes = sizeOf(message?.data);
    const span = typeof message === "object" && message !== null ? this.#startSpan(bytes) : undefined;
    const sending: SendTelemetry = {
      ended: (id, error, seconds = 0) => {
        this.#instruments?.sendDuration.record(seconds, id === undefined ? this.#failed : this.#succeeded);
        if (id !== undefined) this.#instruments?.sendSize.add(bytes ?? 0, this.#attributes);
        if (span !== undefined) endSpan(span, id, error);
      },
    };
    if (span === undefined) return { message, sending };
    const properties = { ...message.properties };
    propagator().inject(trace.setSpan(context.active(), span), properties, setter);
    return { message: Object.assign({}, message, { properties }), sending };
  }

  #startSpan(bytes: number | undefined): Span | undefined {
    if (this.#tracer === undefined) return undefined;
    const attributes = spanAttributes(this.#topic, "send");
    if (bytes !== undefined) attributes["messaging.message.body.size"] = bytes;
    return this.#tracer.startSpan(`send ${this.#topic}`, { kind: SpanKind.PRODUCER, attributes });
  }

  entrySettled(seconds: number, succeeded: boolean): void {
    this.#instruments?.rpcSendDuration.record(seconds, succeeded ? this.#succeeded : this.#failed);
  }

  closed(): void {
    this.#instruments?.producersClosed.add(1, this.#attributes);
    this.#stopPending?.();
  }
}

function endSpan(span: Span, id: MessageId | undefined, error: unknown): void {
  if (id !== undefined) span.setAttribute("messaging.message.id", id.toString());
  else {
    const failure = error instanceof Error ? error : new Error(String(error));
    span.recordException(failure);
    span.setAttribute("error.type", failure instanceof PulsarError ? failure.code : failure.name);
    span.setStatus({ code: SpanStatusCode.ERROR, message: failure.message });
  }
  span.end();
}

/** Returns the bytes of a payload. A string is sent as UTF-8. */
function sizeOf(data: ProducerMessage["data"]): number | undefined {
  if (typeof data !== "string") return data?.length;
  let bytes = 0;
  for (let i = 0; i < data.length; i++) {
    const point = data.codePointAt(i) as number;
    bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x1_0000 ? 3 : 4;
    if (point >= 0x1_0000) i++;
  }
  return bytes;
}
