import { startJavaApp } from "../../interop/beside-java/apps.ts";
import { NEW_MESSAGES, refusedLookups, unloadUnderDispatchRate } from "../../interop/beside-java/days.ts";
import { play, startBroker } from "../../interop/beside-java/play.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";

const DAYS = { "after an unload": unloadUnderDispatchRate, "under refused lookups": refusedLookups };

async function measure({ progress }: Context): Promise<Findings> {
  await using javaApp = await startJavaApp();
  const broker = await startBroker();
  const figures: Figure[] = [];
  try {
    for (const [when, day] of Object.entries(DAYS)) {
      progress(when);
      const { java, ours } = await play(day, broker, javaApp);
      if (java.missing + ours.missing > 0) throw new Error(`a consumer misses messages ${when}`);
      const requests = { what: `${when}: requests`, unit: "", more: false };
      const own = { who: OURS, more: false };
      figures.push(
        { ...requests, who: OURS, value: ours.requests },
        { ...requests, who: "Java", value: java.requests },
        {
          ...own,
          what: `${when}: requests against Java`,
          value: ours.requests / java.requests,
          unit: "×",
          target: 1.5,
        },
        { ...own, what: `${when}: old entries fetched`, value: ours.entries - NEW_MESSAGES, unit: "", target: 0 },
      );
    }
  } finally {
    await broker.stop();
  }
  return { figures, notes: ["A durable consumer on Apache Pulsar 4.2.4. The suite `outages` measures waiting sends."] };
}

export const besideJava: Suite = {
  name: "beside-java",
  title: "Requests of a durable consumer, beside Java",
  needsNoBundles: true,
  run: measure,
};
