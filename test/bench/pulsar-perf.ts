import { join } from "node:path";
import { realPulsarHome } from "../support/real-broker.ts";
import { median } from "./figures.ts";
import { output } from "./program.ts";

const tool = join(realPulsarHome, "bin/pulsar-perf");

export interface PerfRun {
  perSecond: number;
  /** CPU time of the tool, in seconds. */
  cpuSeconds: number;
  messages: number;
}

const RATE = /--- +([\d.]+) msg\/s/;
const P99 = /99pct: +([\d.]+)/;
const P50 = /med: +([\d.]+)/;
const MAX = /Max: +([\d.]+)/;
const TOTAL = /Aggregated throughput stats --- +(\d+) records|Throughput (?:produced|received): +(\d+) msg/;

interface Report {
  reports: string[];
  /** Aggregated results, which the tool does not always print. */
  aggregated: string[];
  lines: string[];
  cpuSeconds: number;
}

async function perf(command: readonly string[], serviceUrl: string): Promise<Report> {
  const { lines, errors, cpuSeconds } = await output([tool, "--service-url", serviceUrl, ...command, "-u", serviceUrl]);
  const all = [...lines, ...errors];
  const reports = all.filter((text) => /Throughput (produced|received)/.test(text));
  return { reports, aggregated: all.filter((text) => text.includes("Aggregated")), lines: all, cpuSeconds };
}

/**
 * Returns the median of the rates reported every ten seconds, without the first one, when Java is still warming up.
 */
function rateOf(report: Report): number {
  const used = report.reports.length > 1 ? report.reports.slice(1) : report.reports;
  const numbers = used.flatMap((text) => Number(RATE.exec(text)?.[1] ?? []));
  if (numbers.length === 0) throw new Error(`pulsar-perf printed no result: ${report.lines.slice(-3).join(" | ")}`);
  return median(numbers);
}

function totalOf({ aggregated, reports }: Report): number {
  const total = TOTAL.exec(aggregated.find((text) => TOTAL.test(text)) ?? reports.at(-1) ?? "");
  return Number(total?.[1] ?? total?.[2] ?? Number.NaN);
}

function timeOf({ lines }: Report, what: string): number {
  const [time = ""] = lines.find((text) => text.includes(what))?.split(" ") ?? [];
  return Date.parse(time.replace(",", "."));
}

export interface PerfTopic {
  serviceUrl: string;
  topic: string;
}

interface Load {
  bytes: number;
  seconds: number;
  perSecond: number;
  /** The first part of `seconds`, whose latencies do not count. */
  warmUpSeconds: number;
}

function produce(at: PerfTopic, { bytes, seconds, perSecond, warmUpSeconds }: Load): Promise<Report> {
  const size = ["-s", String(bytes), "-r", String(perSecond), "-time", String(seconds), "-o", "50000"];
  return perf(["produce", at.topic, ...size, "--warmup-time", String(warmUpSeconds)], at.serviceUrl);
}

/** Produces for some seconds at full speed. */
export async function perfProduce(at: PerfTopic, load: Pick<Load, "bytes" | "seconds">): Promise<PerfRun> {
  const report = await produce(at, { ...load, perSecond: 100_000_000, warmUpSeconds: 1 });
  const { cpuSeconds } = report;
  return { perSecond: rateOf(report), cpuSeconds, messages: totalOf(report) };
}

export interface Latencies {
  p50Ms: number;
  p99Ms: number;
  maxMs: number;
}

/** Produces at a fixed rate. Returns the latencies of all messages after the warm-up. */
export async function perfLatency(at: PerfTopic, load: Load): Promise<Latencies> {
  const { aggregated, lines } = await produce(at, load);
  const text = aggregated.find((line) => P99.test(line));
  if (text === undefined) throw new Error(`pulsar-perf printed no latency: ${lines.slice(-3).join(" | ")}`);
  const ms = (pattern: RegExp): number => Number(pattern.exec(text)?.[1]);
  return { p50Ms: ms(P50), p99Ms: ms(P99), maxMs: ms(MAX) };
}

/**
 * Consumes messages of a subscription, which is created at the start of the topic if necessary. The result is the
 * average rate, including the time in which Java warms up.
 */
export async function perfConsume(at: PerfTopic, subscription: string, messages: number): Promise<PerfRun> {
  const options = ["-ss", subscription, "-sp", "Earliest", "-q", "10000", "-m", String(messages)];
  const report = await perf(["consume", at.topic, ...options], at.serviceUrl);
  const seconds = (timeOf(report, "- DONE -") - timeOf(report, "Start receiving")) / 1000;
  if (Number.isNaN(seconds)) throw new Error(`pulsar-perf did not finish: ${report.lines.slice(-3).join(" | ")}`);
  return { perSecond: messages / seconds, cpuSeconds: report.cpuSeconds, messages };
}
