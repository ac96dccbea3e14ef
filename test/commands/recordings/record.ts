// Runs the commands of runs.jsonl with the real pulsar-admin on a real broker, and stores what happened in that file.
// To add a command, add a line with only its `args`. Needs Java 21.
// npm run record:pulsar-admin

import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { startProgram } from "../../support/program.ts";
import { realPulsarHome, startRealBroker } from "../../support/real-broker.ts";
import { type Exchange, type Outcome, type Run, readRuns, writeRuns } from "./recorded.ts";

/** Keeps only two of a broker's settings. The others would fill the record, and contain local paths. */
function shortened(path: string, answer: string): string {
  if (!path.endsWith("/configuration/runtime")) return answer;
  return JSON.stringify(JSON.parse(answer), ["clusterName", "maxMessageSize"]);
}

/** Starts a proxy that adds each request and its answer to `exchanges`. */
async function startProxy(adminUrl: string, exchanges: Exchange[]): Promise<Server> {
  const proxy = createServer(async (request, response) => {
    const { method = "GET", url: path = "/" } = request;
    const body = await text(request);
    const headers = { "content-type": request.headers["content-type"] ?? "application/json" };
    const signal = AbortSignal.timeout(30_000);
    const result = await fetch(adminUrl + path, { method, headers, signal, body: body || null });
    const [status, answer] = [result.status, shortened(path, await result.text())];
    exchanges.push({ method, path, ...(body === "" ? {} : { body }), status, ...(answer === "" ? {} : { answer }) });
    response.writeHead(status, { "content-type": result.headers.get("content-type") ?? "application/json" });
    response.end(answer);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return proxy;
}

/** Removes the stack trace of an exception, and the help text that follows a wrong use. */
function withoutDetails(err: string): string {
  return err.replaceAll(process.cwd(), ".").replace(/^(\tat |Usage: |Possible solutions: |Did you mean: )[\s\S]*/m, "");
}

async function record(proxyUrl: string, exchanges: Exchange[]): Promise<Run[]> {
  const script = '. "$0/env.sh"; exec "$(pick_java 21)" -cp "$LIBT/*" "$@"';
  const flags = ["-XX:TieredStopAtLevel=1", "-Dpulsar.log.level=off"];
  const logs = `-Dlog4j.configurationFile=${realPulsarHome}/conf/log4j2-tools.xml`;
  const quiet = ["--enable-native-access=ALL-UNNAMED", "-XX:+IgnoreUnrecognizedVMOptions"];
  const program = [...quiet, ...flags, logs, join(import.meta.dirname, "AdminTool.java"), proxyUrl];
  const tool = startProgram("bash", ["-c", script, realPulsarHome, ...program], { input: "pipe" });
  const runs: Run[] = [];
  for (const { args } of readRuns()) {
    tool.say(JSON.stringify(args));
    const { code, out, err } = JSON.parse(await tool.line()) as Outcome;
    runs.push({ args, code, out, err: withoutDetails(err), exchanges: exchanges.splice(0) });
  }
  await tool.endInput();
  return runs;
}

await startProgram("bash", [join(realPulsarHome, "setup.sh")], { output: "inherit" }).result();
const broker = await startRealBroker();
const exchanges: Exchange[] = [];
const proxy = await startProxy(broker.adminUrl, exchanges);
try {
  writeRuns(await record(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, exchanges));
} finally {
  proxy.close();
  await broker.stop();
}
