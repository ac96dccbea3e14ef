import {
  type Context,
  context,
  ROOT_CONTEXT,
  type Span,
  type SpanContext,
  type TextMapGetter,
  type TextMapSetter,
  trace,
} from "@opentelemetry/api";
import type { Message } from "../messages/message.ts";
import { propagator } from "./trace-context.ts";

/** Writes a trace context to the properties of a message. */
export const setter: TextMapSetter<Record<string, string>> = {
  set: (carrier, key, value) => {
    carrier[key] = value;
  },
};

const getter: TextMapGetter<Readonly<Record<string, string>>> = {
  keys: (carrier) => Object.keys(carrier),
  get: (carrier, key) => (Object.hasOwn(carrier, key) ? carrier[key] : undefined),
};

/** The hidden property with the span of a message. Every copy of the package can read it. */
const SPAN = Symbol.for("pulsewire.span");

/** Stores the span for work on a message. */
export function setSpanOf(message: Message<unknown>, span: Span): void {
  Object.defineProperty(message, SPAN, { value: span, configurable: true });
}

/** Returns the span for work on a message, if it has one. */
export function spanOf(message: Message<unknown>): Span | undefined {
  return Reflect.get(message, SPAN);
}

/** Returns the span that the properties of a message name as its origin, if any. */
export function creationContextOf(properties: Readonly<Record<string, string>>): SpanContext | undefined {
  return trace.getSpanContext(propagator().extract(ROOT_CONTEXT, properties, getter));
}

/** Returns the properties that name a span as the origin of a message. */
export function propertiesFor(span: SpanContext): Record<string, string> {
  const properties = {};
  propagator().inject(trace.setSpanContext(ROOT_CONTEXT, span), properties, setter);
  return properties;
}

/** Returns the context in which a message was sent. */
export function sentContextOf(message: Message<unknown>): Context {
  return propagator().extract(context.active(), message.properties, getter);
}

/**
 * Returns the OpenTelemetry context for work on a message. Spans created in it are children of the message's `process`
 * span, which belongs to the trace of the sender. If the client has no `openTelemetry()`, returns the sender's context.
 *
 * The context is read from the message's properties by the registered propagator or, without one, as W3C trace context.
 *
 * @example
 * await context.with(contextOf(message), () => handle(message));
 */
export function contextOf(message: Message<unknown>): Context {
  const span = spanOf(message);
  const sent = sentContextOf(message);
  return span === undefined ? sent : trace.setSpan(sent, span);
}
