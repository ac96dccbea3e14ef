import { from, lastValueFrom, Subject, toArray } from "rxjs";
import { describe, expect, it } from "vitest";
import { open } from "../testing/rxjs-fixture.ts";
import { mergeMapByKey } from "./index.ts";

describe("mergeMapByKey", () => {
  it("processes a long queue of synchronous work without a stack overflow", async () => {
    await open();
    const values = Array.from({ length: 20_000 }, (_, i) => i);
    const out = await lastValueFrom(
      from(values).pipe(
        mergeMapByKey((n) => [n], { keyOf: () => "one" }),
        toArray(),
      ),
    );
    expect(out.join()).toBe(values.join());
  });

  it("passes errors on to the subscriber", async () => {
    await open();
    const failing = from([1]).pipe(
      mergeMapByKey(() => Promise.reject(new Error("no")), { keyOf: (n) => n, concurrency: 1 }),
    );
    await expect(lastValueFrom(failing)).rejects.toThrow("no");
    const inner = new Subject<number>();
    const subscription = from([1])
      .pipe(mergeMapByKey(() => inner, { keyOf: (n) => n }))
      .subscribe();
    expect(inner.observed).toBe(true);
    subscription.unsubscribe();
    expect(inner.observed).toBe(false);
  });
});
