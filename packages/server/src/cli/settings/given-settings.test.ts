import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { BROKER_SETTINGS, parseSettings } from "../../broker/settings/broker-settings.ts";
import { parseStorageSettings, STORAGE_SETTINGS } from "../../cluster/options/storage-settings.ts";
import { optional } from "../../edges-fixture.ts";
import { parseCommandLine } from "../options.ts";
import { applyEnvironment } from "../standalone/apply-environment.ts";

const folder = mkdtempSync(join(tmpdir(), "pulsewire-settings-"));
const file = join(folder, "broker.conf");
afterAll(() => rmSync(folder, { recursive: true }));

function valuesOf({ kind, min, max, of }) {
  const words = of?.filter((word) => word !== "");
  if (kind === "boolean") return fc.boolean();
  if (kind === "choice") return fc.constantFrom(...words);
  if (kind === "text") return fc.constantFrom("0", "false", "a=b", "a: b #c", "é,😀");
  if (kind === "list") return fc.subarray(words ?? ["a", "ab", "a=b", "é"], { minLength: 1 });
  const between = kind === "number" ? [min + 1e-7, min + 0.5] : [min + 1, 0];
  return fc.constantFrom(...[min, max, ...between].filter((value) => value >= min && value <= max));
}

/** The journal settings name folders that must exist. */
const ROWS = Object.entries({ ...BROKER_SETTINGS, ...STORAGE_SETTINGS }).filter(
  ([name]) => !/^journalDirector/.test(name),
);

/** For each setting, its values in the sources, by rising precedence. */
const settings = fc.tuple(
  ...ROWS.map(([, [spec]]) => {
    const value = optional(valuesOf(spec));
    return fc.tuple(value, value, value, value);
  }),
);

it("gives each setting the value of --set, or else of a variable, of the file, or its default", async () => {
  const layout = fc.record({ separator: fc.constantFrom("=", " = "), newLine: fc.constantFrom("\n", "\r\n") });
  const property = fc.property(settings, layout, async (values, { separator, newLine }) => {
    const [inFile, applied, inVariables, inFlags] = [0, 1, 2, 3].map((source) =>
      ROWS.flatMap(([name], row) => (values[row][source] === undefined ? [] : [[name, String(values[row][source])]])),
    );
    const variables = (pairs) => Object.fromEntries(pairs.map(([name, value]) => [`PULSAR_PREFIX_${name}`, value]));
    const lines = inFile.map((pair) => pair.join(separator)).join(newLine);
    writeFileSync(file, applyEnvironment(lines, variables(applied), "PULSAR_PREFIX_").text);
    const flags = inFlags.flatMap((pair) => ["--set", pair.join("=")]);
    const { cluster } = await parseCommandLine(["--config", file, ...flags], variables(inVariables));
    const { bookie, client, recovery } = parseStorageSettings(cluster.settings);
    const read = { ...parseSettings(cluster.settings), ...bookie, ...client, ...recovery };
    expect(ROWS.map(([name]) => [name, read[name]])).toEqual(
      ROWS.map(([name, [, byDefault]], row) => [
        name,
        values[row].findLast((value) => value !== undefined) ?? byDefault,
      ]),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 4, endOnFailure: true });
});

it("gives each option the value of its flag, or else of its setting, or its default", async () => {
  const port = optional(fc.constantFrom(0, 1, 65_535));
  const count = optional(fc.constantFrom(1, 2, 64));
  const flags = fc.record({
    ...{ port, "http-port": port, "control-port": port, brokers: count, bookies: count, zones: count },
    memory: optional(fc.constantFrom(64, 4096)),
    "data-dir": optional(fc.constantFrom("a b", "0")),
  });
  const given = fc.record({
    ...{ brokerServicePort: port, webServicePort: port },
    clusterName: optional(fc.constant("east")),
    advertisedAddress: optional(fc.constant("pulsar.test")),
    allowedHosts: fc.subarray(["a.test", "b.test"]),
    allowedOrigins: fc.subarray(["https://a.test", "https://c.test"]),
  });
  const property = fc.property(flags, given, async (flag, setting) => {
    const defined = (record) => Object.entries(record).filter(([, value]) => value !== undefined);
    const args = [
      ...defined(flag).flatMap(([name, value]) => [`--${name}`, String(value)]),
      ...defined(setting).flatMap(([name, value]) => ["--set", `${name}=${value}`]),
    ];
    const { brokerServicePort = 6650, webServicePort = 8080, ...names } = setting;
    expect((await parseCommandLine(args, {})).cluster).toEqual({
      ...{ ...names, host: "127.0.0.1", settings: {}, defaultBookies: 3 },
      port: flag.port ?? brokerServicePort,
      httpPort: flag["http-port"] ?? webServicePort,
      controlPort: flag["control-port"],
      brokers: flag.brokers ?? 1,
      bookies: flag.bookies,
      zones: flag.zones ?? 1,
      memoryLimitBytes: flag.memory && flag.memory * 2 ** 20,
      dataDir: flag["data-dir"],
    });
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
