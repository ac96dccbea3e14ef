import { type Figure, median, percentile } from "../figures.ts";
import { summaryOf } from "../rounds.ts";
import { labelOf, type Series, type Side } from "./measure.ts";
import { MEASURES, type Measure, RATIOS, type Ratio } from "./ratios.ts";
import type { RowName } from "./rows.ts";

const isRate = (measure: Measure): boolean => measure.endsWith("rate");
const valuesOf = ({ samples }: Series, measure: Measure): number[] => samples.map(MEASURES[measure]);

/** Divides the values within each round. */
function quotient(above: Series, below: Series, measure: Measure): Omit<Figure, "what" | "who"> {
  const divisors = valuesOf(below, measure);
  const ratios = valuesOf(above, measure).map((value, round) => value / (divisors[round] as number));
  return { ...summaryOf(ratios), unit: "×", more: isRate(measure) };
}

function find(all: readonly Series[], name: RowName, side: Side): Series | undefined {
  return all.find((series) => series.name === name && (series.side === side || series.side === "peer"));
}

/** Returns nothing if one of the ratio's rows did not run. */
function ratioOf(all: readonly Series[], { row, to, measure }: Ratio, side: Side, otherSide: Side): Figure[] {
  const above = find(all, row, side);
  const others = to.flatMap((name) => find(all, name, otherSide) ?? []);
  if (above === undefined || others.length < to.length) return [];
  const [best] = others.sort((a, b) => median(valuesOf(a, measure)) - median(valuesOf(b, measure)));
  const what = `${row} : ${to.length > 1 ? `the better of ${to.join(" and ")}` : to[0]}; ${measure}`;
  return [{ what, who: side, ...quotient(above, best as Series, measure) }];
}

function ratios(all: readonly Series[]): Figure[] {
  const judged = (ratio: Ratio, otherSide: Side, section: string): Figure[] => {
    const { required, target } = ratio;
    const isAgainstJvm = ratio.to.some((name) => name.startsWith("Java"));
    return ratioOf(all, ratio, "now", otherSide).map((figure) => ({
      ...figure,
      section,
      required,
      target,
      isAgainstJvm,
    }));
  };
  const section = "Ratios of the CPU time for a message, and of rates";
  return [
    ...RATIOS.flatMap((ratio) => [
      ...judged(ratio, "now", section),
      ...ratioOf(all, ratio, "baseline", "baseline").map((figure) => ({ ...figure, section })),
    ]),
    ...RATIOS.filter(({ to }) => to.includes("bytes")).flatMap((ratio) =>
      judged(ratio, "baseline", "Ratios to the baseline's bytes"),
    ),
  ];
}

function changes(all: readonly Series[]): Figure[] {
  return all.flatMap((now) => {
    const baseline = now.side === "now" ? find(all, now.name, "baseline") : undefined;
    if (baseline === undefined) return [];
    return (Object.keys(MEASURES) as Measure[]).map((measure) => ({
      section: "Now : baseline",
      what: now.name,
      who: measure,
      ...quotient(now, baseline, measure),
    }));
  });
}

function medians(series: Series, section: string, unit: string, measures: readonly Measure[]): Figure[] {
  return measures.map((measure) => ({
    section,
    what: labelOf(series),
    who: measure,
    ...summaryOf(valuesOf(series, measure)),
    unit,
    more: isRate(measure),
  }));
}

function pauses(series: Series, phase: "send" | "receive"): Figure[] {
  const sorted = series.samples.flatMap((sample) => sample[phase].pausesMs).sort((a, b) => a - b);
  if (sorted.length === 0) return [];
  const common = { section: "Pauses of the event loop", what: labelOf(series), unit: "ms", more: false };
  return [
    { ...common, who: `${phase}, 99 %`, value: percentile(sorted, 99) },
    { ...common, who: `${phase}, longest`, value: sorted.at(-1) as number },
  ];
}

/** Returns the tables of a suite, with the ratios first. */
export function figuresOf(all: readonly Series[]): Figure[] {
  return [
    ...ratios(all),
    ...changes(all),
    ...all.flatMap((series) => medians(series, "CPU time", "µs/msg", ["send", "receive", "server"])),
    ...all.flatMap((series) => medians(series, "Rates", "msg/s", ["send rate", "receive rate"])),
    ...all.flatMap((series) => [...pauses(series, "send"), ...pauses(series, "receive")]),
  ];
}
