import { UnavailableError } from "@pulsewire/client";
import { expect } from "vitest";
import { FAILURE, failIf, type Scenario } from "./scenario.ts";

export const OUTAGES: readonly Scenario[] = [
  {
    name: "uses no attempt for an UnavailableError, and keeps the order",
    applies: ({ has }) => has("pauses"),
    dependsOnOrder: true,
    async play(scene) {
      await scene.sendBatch("123");
      await scene.start({ maxRedeliverCount: 1 }, ({ text }) => {
        if (text === "2" && scene.attemptsOf("2").length < 5) throw new UnavailableError(FAILURE, { retryAfterMs: 10 });
      });
      await scene.untilDone("123");
      expect(scene.done.join("")).toBe("123");
    },
  },
  {
    name: "uses no attempt while the probe fails, and counts the failures after that",
    applies: ({ has }) => has("pauses"),
    async play(scene) {
      const dead = await scene.create("-s-DLQ");
      let probes = 0;
      // Each outage ends with its second probe, and three follow each other.
      const probe = () => ++probes > 6 || probes % 2 === 0;
      await scene.send("1");
      await scene.start({ type: "Shared", maxRedeliverCount: 1, circuitBreaker: { probe } }, () => failIf(true));
      await scene.until(async () => (await scene.backlog(dead)) > 0);
      expect(await scene.take(dead)).toHaveLength(1);
      expect([scene.attempts.length, probes]).toEqual([5, 8]);
    },
  },
  {
    name: "names a missing dead-letter topic, and goes on once it exists",
    namespace: "manual",
    applies: ({ has }) => has("holdsKey"),
    async play(scene) {
      const client = scene.connect();
      const stalls = () => client.health().stalls?.filter(({ kind }) => kind === "deadLetterTopic") ?? [];
      await scene.send("12");
      await scene.start({ client, maxRedeliverCount: 1 }, ({ text }) => failIf(text === "1"));
      await scene.until(() => stalls().length > 0);
      expect(stalls()).toMatchObject([{ topic: `${scene.topic}-s-DLQ` }]);
      const dead = await scene.create("-s-DLQ");
      await scene.untilDone("2");
      expect([(await scene.take(dead)).length, stalls()]).toEqual([1, []]);
    },
  },
];
