import { expect, test } from "vitest";
import { bytesOf, connect, hear, simulate, textOf } from "./simulation-fixture.ts";

test("a node that blocks its event loop continues after the block, before its overdue timers and its input", async () => {
  const simulation = simulate({ network: { delayMsMin: 5, delayMsMax: 5 } });
  const { client, server } = await connect(simulation);
  const { clock } = simulation.runtimeFor("client");
  const startMs = clock.monotonicMs();
  const dateMs = clock.now();
  const seen: string[] = [];
  const see = (what: string): void => void seen.push(`${what} ${clock.monotonicMs() - startMs}`);
  client.setSink({ onData: (chunk) => see(textOf(chunk)), onDrain: () => undefined, onClose: () => see("close") });
  clock.setTimer(10, () => see("overdue"));
  simulation.clock.setTimer(100, () => server.write(bytesOf("ping")));
  simulation.clock.setTimer(995, () => server.close());

  simulation.blockLoop("client", 1000);
  see("return");
  expect(clock.now() - dateMs).toBe(1000);
  clock.setTimer(20, () => see("later"));
  clock.soon(() => see("soon"));
  await simulation.run(2000);
  expect(seen).toEqual(["return 1000", "soon 1000", "overdue 1000", "ping 1000", "close 1000", "later 1020"]);
});

test("the data and the connections of a blocked node leave it when the last block has ended", async () => {
  const simulation = simulate({ network: { delayMsMin: 5, delayMsMax: 5 } });
  const { client, server } = await connect(simulation);
  const heard = hear(server);
  simulation.blockLoop("client", 40_000);
  simulation.blockLoop("client", 20_000);
  client.write(bytesOf("done"));
  const connecting = simulation.runtimeFor("client").network.connect({ transport: "tcp", host: "server", port: 1 });
  await simulation.run(60_004);
  expect([heard.texts, simulation.network.openConnections]).toEqual([[], 1]);
  await simulation.finish(connecting);
  expect([heard.texts, simulation.network.openConnections]).toEqual([["done"], 2]);
});

test("a pause outlasts the block of an event loop, and a crash ends the block", async () => {
  const simulation = simulate();
  const seen: string[] = [];
  const setTimer = (node: string): void => {
    const { clock } = simulation.runtimeFor(node);
    clock.setTimer(10, () => seen.push(`${node} ${clock.monotonicMs()}`));
  };
  for (const node of ["paused", "crashed"]) {
    setTimer(node);
    simulation.blockLoop(node, 100);
  }
  await simulation.run(50);
  simulation.pause("paused");
  simulation.crash("crashed");
  simulation.restart("crashed");
  setTimer("crashed");
  await simulation.run(100);
  simulation.resume("paused");
  await simulation.run(100);
  expect(seen).toEqual(["crashed 60", "paused 150"]);
});
