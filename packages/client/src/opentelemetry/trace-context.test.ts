import { createTraceState, defaultTextMapGetter, defaultTextMapSetter, ROOT_CONTEXT, trace } from "@opentelemetry/api";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { traceContext } from "./trace-context.ts";

it("writes a span's context as W3C's properties, and reads it back", async () => {
  const id = (length: number) =>
    fc.uint8Array({ minLength: length, maxLength: length }).map((b) => b.with(-1, 1).toHex());
  const flags = fc.constantFrom("00", "01", "0a", "10", "ff");
  const states = fc.constantFrom(undefined, "a=1", "ab=0,a=1");
  const property = fc.property(id(16), id(8), flags, states, (traceId, spanId, flags, tracestate) => {
    const span = { traceId, spanId, traceFlags: Number(`0x${flags}`) };
    const context = trace.setSpanContext(ROOT_CONTEXT, { ...span, traceState: createTraceState(tracestate) });
    const properties = {};
    traceContext.inject(context, properties, defaultTextMapSetter);
    expect(properties).toEqual({ traceparent: `00-${traceId}-${spanId}-${flags}`, tracestate });
    const { traceState, ...read } = trace.getSpanContext(
      traceContext.extract(ROOT_CONTEXT, properties, defaultTextMapGetter),
    );
    expect([read, traceState?.serialize()]).toEqual([{ ...span, isRemote: true }, tracestate]);
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
