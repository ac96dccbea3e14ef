import { expect, it } from "vitest";
import { resolveOptions } from "./resolved-options.ts";

it.each([
  [2 ** 32, {}, [64, 128]],
  [2 ** 26, {}, [4, 8]],
  [2 ** 26, { managedLedgerCacheSizeMB: 20 }, [20, 8]],
])(
  "fits the buffers of a broker to a memory limit of %i bytes and the settings %j",
  (memoryLimitBytes, given, sizes) => {
    const { settings } = resolveOptions({ memoryLimitBytes, settings: given });
    expect([settings.managedLedgerCacheSizeMB, settings.maxMessagePublishBufferSizeInMB]).toEqual(sizes);
  },
);

it.each([
  [{ host: "[::1]" }, "::1", "[::1]"],
  [{ host: "::1" }, "::1", "[::1]"],
  [{ host: "[::0]" }, "::", "localhost"],
  [{ host: "0:0:0:0:0:0:0:0" }, "::", "localhost"],
  [{ host: "[::]", advertisedAddress: "[2001:db8::1]" }, "::", "[2001:db8::1]"],
  [{ host: "0.0.0.0" }, "0.0.0.0", "localhost"],
])("listens with %j on %s, and advertises %s", (options, host, advertisedAddress) => {
  expect(resolveOptions(options)).toMatchObject({ host, advertisedAddress });
});

const DEFAULTS = {
  clusterName: "standalone",
  brokers: 1,
  bookies: 3,
  zones: 1,
  host: "127.0.0.1",
  advertisedAddress: "127.0.0.1",
  port: 0,
  httpPort: 0,
  tlsPort: 0,
  httpsPort: 0,
  controlPort: undefined,
  dataDir: undefined,
  allowedHosts: [],
  allowedOrigins: [],
  memoryLimitBytes: 2 ** 30,
  pitfalls: false,
  consoleControl: false,
  ignoredPitfalls: [],
  balancesBrokers: true,
};

const integers = (min, max) => [
  [min, max],
  [min - 1, max + 1, min + 0.5, `${min}`],
  `an integer from ${min} to ${max}`,
];
const NAMES = [["a-1.b"], ["", "a b", "a/b", 1], "a non-empty string without spaces and slashes"];

it.each([
  ["brokers", ...integers(1, 64)],
  ["bookies", ...integers(1, 256)],
  ["zones", ...integers(1, 3)],
  ...["port", "httpPort", "tlsPort", "httpsPort", "controlPort"].map((option) => [option, ...integers(0, 65_535)]),
  ["memoryLimitBytes", ...integers(2 ** 26, Number.MAX_SAFE_INTEGER)],
  ["clusterName", ...NAMES],
  ["advertisedAddress", ...NAMES],
  ["dataDir", ["a b/c"], ["", 1, null], "the path of a folder"],
  ["pitfalls", [true, false], ["true", 0], "true or false"],
  [
    "allowedHosts",
    [["a.example", "b"]],
    ["a", ["a", "http://b"], [1]],
    'an array of host names such as "pulsar.example.com"',
  ],
  [
    "allowedOrigins",
    [["https://a.example", "http://b:81"]],
    ["https://a", ["https://a", "b"]],
    'an array of origins such as "https://app.example.com"',
  ],
])("the option %s changes nothing else, and rejects invalid values", (option, accepted, rejected, values) => {
  for (const value of accepted)
    expect(resolveOptions({ [option]: value })).toMatchObject({ ...DEFAULTS, [option]: value });
  for (const value of rejected)
    expect(() => resolveOptions({ [option]: value })).toThrow(
      new TypeError(`${option} must be ${values}, not ${JSON.stringify(value)}`),
    );
});

const quorums = (ensemble, write, ack) => ({
  managedLedgerDefaultEnsembleSize: ensemble,
  managedLedgerDefaultWriteQuorum: write,
  managedLedgerDefaultAckQuorum: ack,
});

// The result has the number of bookies, the ensemble size, the write quorum and the ack quorum.
it.each([
  [{}, 0, [3, 3, 3, 2]],
  [{ defaultBookies: 1 }, 0, [1, 1, 1, 1]],
  [{ bookies: 5 }, 2, [5, 3, 3, 2]],
  [{ bookies: 5, ensembleSize: 4 }, 0, [5, 4, 4, 2]],
  [{ writeQuorum: 1 }, 0, [3, 3, 1, 1]],
  [{ bookies: 5, ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, settings: quorums("5", 4, 3) }, 0, [5, 5, 4, 3]],
  [{ pulsarVersion: "4.2" }, 0, [3, 2, 2, 2]],
  [{}, 1, [1, 1, 1, 1]],
  [{ ensembleSize: 2 }, 5, [5, 2, 2, 2]],
  [{ zones: 3, ensembleSize: 2 }, 1, [3, 2, 2, 2]],
  [{ ensembleSize: 3, ackQuorum: 1 }, 1, [3, 3, 3, 1]],
  [{ writeQuorum: 2 }, 1, [2, 2, 2, 2]],
  [{ ackQuorum: 3 }, 2, [3, 3, 3, 3]],
  [{ settings: quorums("2", 1, 1) }, 1, [2, 2, 1, 1]],
  [{ ensembleSize: 4 }, 2, "ensembleSize must be an integer from 1 to 2, not 4"],
  [{ ensembleSize: 2, writeQuorum: 3 }, 0, "writeQuorum must be an integer from 1 to 2, not 3"],
  [{ settings: quorums(3, 1, 2) }, 0, "settings.managedLedgerDefaultAckQuorum must be an integer from 1 to 1, not 2"],
])("the options %j and %i stored bookies result in %j", (options, stored, result) => {
  const resolve = () => resolveOptions(options, stored);
  if (typeof result === "string") expect(resolve).toThrow(result);
  else expect(resolve()).toMatchObject({ bookies: result[0], settings: quorums(...result.slice(1)) });
});

it.each([
  [{ brokerServicePort: 1 }, 'settings has no setting "brokerServicePort"; use the option port'],
  [{ journalSyncDat: 1 }, 'settings has no setting "journalSyncDat"; did you mean journalSyncData?'],
  [{ constructor: 1 }, 'settings has no setting "constructor"'],
])("rejects the settings %j", (settings, message) => {
  expect(() => resolveOptions({ settings })).toThrow(new TypeError(message));
});
