// Runs the test programs of the official Python and Java clients and of our client against our server, and those of our
// client against a real Apache Pulsar broker.

import { chosenArgument, exitCodeOf, readArguments, wholeArgument, wrongUsage } from "../run-arguments.ts";
import { type CaseResult, judge, loadNotYet, parseLine, type Verdict } from "./expectations.ts";
import { run, type ServerAddress, startGateway, startOurServer } from "./process.ts";
import {
  client,
  exchange,
  go,
  java,
  javaV5,
  mixed,
  moving,
  offload,
  type Program,
  python,
  replication,
  root,
} from "./programs.ts";
import { startRealBroker, VERSIONS, type Version } from "./real-broker.ts";
import { besideBroker } from "./versions/beside-broker.ts";

/** Settings of the reference broker (real-pulsar/conf/standalone.conf), so that both behave the same, and a shorter wait. */
const SETTINGS = [
  // The default is a minute.
  "scalableTopicConsumerSessionGracePeriodSeconds=15",
  "schemaCompatibilityStrategy=FULL",
  "forceDeleteNamespaceAllowed=true",
  "forceDeleteTenantAllowed=true",
];

const USAGE = `npm run test:interop -- [options] [CASE...]

  --only WHICH       python, go, java, java-v5, client, exchange, mixed: our client and that of Pulsar 5 on the same
                     scalable topics, real: our client against a real broker of Pulsar 4.2.4, or older:
                     our client against 3.2.3, and a sample against 2.10.2. These only run if named:
                     versions: our client against each version of Pulsar, with its default settings
                     mixed-real: as mixed, on a real broker of Pulsar 5.0.1; needs Java 21
                     offload: exchanges offloaded ledgers with a real broker; needs MinIO
  --version VERSION  limits "versions" to one of ${VERSIONS.join(", ")}; can be repeated
  --proxy            connects through Pulsar's proxy in "versions"
  --timeout SECONDS  of a case (default 90)
  --all              also all cases over WebSocket and on 2.10.2, instead of a sample
  CASE               parts of the names of the cases to run
`;
const PARTS = [
  "python",
  "go",
  "java",
  "java-v5",
  "client",
  "exchange",
  "mixed",
  "real",
  "older",
  "versions",
  "mixed-real",
  "offload",
] as const;

const { values, positionals: cases } = readArguments(USAGE, {
  allowPositionals: true,
  options: {
    only: { type: "string" },
    timeout: { type: "string", default: "90" },
    all: { type: "boolean" },
    version: { type: "string", multiple: true },
    proxy: { type: "boolean" },
  },
});

/** Parts of the names of the cases that run over WebSocket by default. All cases already run over TCP. */
const WEB_SOCKET_SAMPLE = ["transaction", "chunk", "reader", "seek"];

/** Parts of the names of the cases that run on Pulsar 2.10 by default: those in which it differs from later versions. */
const PULSAR_2_SAMPLE = [
  "transaction",
  "access modes",
  "deduplication",
  "missing topic",
  "pattern",
  "of a batch",
  "brokers",
];

const only = values.only === undefined ? undefined : chosenArgument("--only", values.only, PARTS, USAGE);
const versions = values.version?.map((text) => chosenArgument("--version", text, VERSIONS, USAGE)) ?? VERSIONS;
if (only !== "versions" && (values.version !== undefined || values.proxy)) {
  wrongUsage("--version and --proxy need --only versions", USAGE);
}
const timeoutSeconds = wholeArgument("--timeout", values.timeout, USAGE, 1);

async function runProgram(
  program: Program,
  label: string,
  server?: ServerAddress,
  chosen: readonly string[] = cases,
  brokerEnv: Readonly<Record<string, string>> = {},
): Promise<Verdict> {
  const results: CaseResult[] = [];
  const { command, args, options } = program.command(chosen);
  const env = {
    ...options.env,
    ...(server === undefined ? {} : { PULSAR_URL: server.serviceUrl, PULSAR_ADMIN_URL: server.adminUrl }),
    CASE_TIMEOUT: `${timeoutSeconds}`,
    IS_APACHE: `${server?.isApache ?? false}`,
    ...brokerEnv,
  };
  const onLine = (line: string): void => {
    console.log(`${label}: ${line}`);
    const result = parseLine(line);
    if (result !== undefined) results.push(result);
  };
  await run(command, args, { ...options, env, onLine, timeoutMs: 15 * 60_000 });
  return judge(label, results, loadNotYet(), chosen.length === 0);
}

/** Programs that run against our server. */
const OURS = [python, go, java, javaV5, client, exchange, mixed];
/** Programs that run against the real broker. */
const REAL = [client, exchange, replication, moving];

async function againstOurs(): Promise<Verdict[]> {
  const wanted = OURS.filter((p) => only === undefined || only === p.name);
  const verdicts: Verdict[] = [];
  for (const program of wanted) {
    const settings = SETTINGS.flatMap((s) => ["--set", s]);
    const server = await startOurServer(root, [...settings, ...(program.server ?? [])]);
    try {
      verdicts.push(await runProgram(program, program.name, server));
      if (program === client) {
        const webSocket = { ...server, serviceUrl: server.webSocketUrl };
        const chosen = cases.length > 0 || values.all ? cases : WEB_SOCKET_SAMPLE;
        verdicts.push(await runProgram(program, "client-websocket", webSocket, chosen));
      }
    } finally {
      await server.stop();
    }
  }
  return verdicts;
}

async function againstReal(): Promise<Verdict[]> {
  if (only !== undefined && only !== "real") return [];
  const server = await startRealBroker();
  try {
    const verdicts = [await runProgram(client, "client-on-real-broker", server)];
    verdicts.push(await runProgram(exchange, "exchange-on-real-broker", server));
    // Before the replication, which registers other clusters.
    const gateway = await startGateway(root, server);
    try {
      const address = { ...server, serviceUrl: gateway.webSocketUrl, adminUrl: gateway.adminUrl };
      const chosen = cases.length > 0 || values.all ? cases : WEB_SOCKET_SAMPLE;
      verdicts.push(await runProgram(client, "client-through-gateway", address, chosen));
    } finally {
      await gateway.stop();
    }
    verdicts.push(await runProgram(replication, "replication-with-real-broker", server));
    verdicts.push(await runProgram(moving, "moving-to-real-broker", server));
    return verdicts;
  } finally {
    await server.stop();
  }
}

/** Runs our client's cases on a version of Pulsar with its default settings. */
function onVersion(version: Version, chosen: readonly string[]): Promise<Verdict> {
  const label = `client-on-${version}${values.proxy ? "-through-proxy" : ""}`;
  return besideBroker({ version, isProxied: values.proxy }, (env) => runProgram(client, label, undefined, chosen, env));
}

async function againstVersions(): Promise<Verdict[]> {
  if (only === undefined || only === "older") {
    const sample = cases.length > 0 || values.all ? cases : PULSAR_2_SAMPLE;
    return [await onVersion("3.2.3", cases), await onVersion("2.10.2", sample)];
  }
  const verdicts: Verdict[] = [];
  for (const version of only === "versions" ? versions : []) verdicts.push(await onVersion(version, cases));
  return verdicts;
}

/** Tests scalable topics on a real broker of Pulsar 5. */
async function againstReal5(): Promise<Verdict[]> {
  if (only !== "mixed-real") return [];
  await mixed.prepare();
  const server = await startRealBroker([], { version: "5.0.1" });
  try {
    return [await runProgram(mixed, "mixed-on-real-broker", server)];
  } finally {
    await server.stop();
  }
}

const offloading = only === "offload" ? [await runProgram(offload, "offload-with-real-broker")] : [];
// The programs share downloads and compiled classes.
for (const program of new Set([...OURS, ...REAL])) {
  if (only === undefined || only === program.name || (only === "real" && REAL.includes(program)))
    await program.prepare();
}
// The cases mostly wait, so both servers are tested at the same time.
const real = async (): Promise<Verdict[]> => [...(await againstReal()), ...(await againstVersions())];
const verdicts = [...(await Promise.all([againstOurs(), real(), againstReal5()])).flat(), ...offloading];
const total = (pick: (v: Verdict) => number): number => verdicts.reduce((sum, v) => sum + pick(v), 0);
const problems = verdicts.flatMap((v) => v.problems);
for (const problem of problems) console.error(problem);
const expected = total((v) => v.expected);
if (expected > 0) console.log(`${expected} cases do not pass yet, as listed in test/interop/not-yet.json`);
const [passed, failed] = [total((v) => v.passed), total((v) => v.failed)];
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = problems.length > 0 ? 1 : exitCodeOf(passed + expected, failed);
