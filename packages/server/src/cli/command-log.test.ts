import { afterEach, expect, it, vi } from "vitest";
import { runCli, runCliUntil } from "./cli-fixture.ts";

const PORTS = ["--port", "0", "--http-port", "0"];

afterEach(() => void vi.unstubAllEnvs());

/** Returns what the server prints after its addresses while a bookie restarts. */
async function logOfRestart(...flags: string[]): Promise<string[]> {
  const [, output] = await runCliUntil(
    async (cluster) => {
      await cluster.faults.bookie(0).restart();
      process.emit("SIGINT");
    },
    "--json",
    "--bookies=4",
    ...PORTS,
    ...flags,
  );
  return output.split("\n").slice(1);
}

it("logs with times and levels", async () => {
  expect(await logOfRestart()).toEqual([
    expect.stringMatching(/^\d{4}-\S+Z WARN {2}Bookie \S+ is lost/),
    expect.stringMatching(/^\d{4}-\S+Z INFO {2}Ended after/),
  ]);
});

it("reads the environment, and prefers flags", async () => {
  vi.stubEnv("PULSEWIRE_LOG_FORMAT", "json");
  vi.stubEnv("PULSEWIRE_LOG_LEVEL", "error");
  expect((await logOfRestart("--log-level", "WARN")).map((line) => JSON.parse(line))).toEqual([
    { time: expect.any(String), level: "warn", message: expect.stringContaining("is lost") },
  ]);
});

it.each([
  ["serve", "--replicate=a/b"],
  ["standalone", "--only-broker"],
  ["gateway", "--cluster=ftp://"],
])("%s rejects an unknown level, and reports a failed start as JSON", async (command, wrong) => {
  const message = '--log-level must be one of debug, info, warn, error, not "loud"';
  expect(await runCli(command, wrong, ...PORTS, "--log-level=loud")).toEqual([1, message]);
  const [code, output] = await runCli(command, wrong, ...PORTS, "--log-format=json");
  expect([code, JSON.parse(output).level]).toEqual([1, "error"]);
});
