import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { Crew } from "./crew.ts";

/** Lets a job of the worker `jobs` run alone for 10 s, while `mails` and `videos` have work and `idle` has none. */
async function startRest() {
  const clock = new ManualClock();
  const crew = new Crew(clock);
  let needsAlone = true;
  const join = () => {
    const member = { limitMs: 0, isIdle: () => true, needsAlone: () => needsAlone, wake: () => undefined };
    crew.members.add(member);
    return member;
  };
  const workers = { jobs: join(), mails: join(), videos: join(), idle: join() };
  expect(crew.claim(workers.jobs)).toBe(true);
  crew.onWork(workers.mails);
  crew.onWork(workers.videos);
  await clock.advance(10_000);
  needsAlone = false;
  crew.review();
  needsAlone = true;
  return { clock, crew, ...workers };
}

describe("the rest of two delayed workers", () => {
  it.each([
    ["one of them closes", ({ crew, mails }) => crew.leave(mails)],
    ["one of them meets a suspect", ({ crew, mails }) => crew.claim(mails)],
    ["a worker closes that was not delayed", ({ crew, idle }) => crew.leave(idle)],
  ])("lasts as long as the claim if %s", async (_, disturb) => {
    const scene = await startRest();
    const { clock, crew, jobs, videos } = scene;
    disturb(scene);
    await clock.advance(9999);
    expect([crew.claim(jobs), crew.holdsBack(videos)]).toEqual([false, false]);
    await clock.advance(1);
    expect([crew.claim(jobs), crew.holdsBack(videos)]).toEqual([true, true]);
  });

  it("ends once both have closed", async () => {
    const { crew, jobs, mails, videos } = await startRest();
    crew.leave(mails);
    crew.leave(videos);
    expect(crew.claim(jobs)).toBe(true);
  });
});
