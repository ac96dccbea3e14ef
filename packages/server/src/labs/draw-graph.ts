import { shortNumber, shortTime } from "./numbers.ts";
import type { LabReport } from "./run-lab.ts";

const WIDTH = 720;
const LEFT = 64;
const RIGHT = 12;
const TOP = 26;
const PLOT_HEIGHT = 64;
const PANEL_HEIGHT = 104;
const FONT = 'font-family="sans-serif" font-size="12"';
const GREY = "#808080";
const BLUE = "#3b82f6";

/**
 * Draws the metrics of a lab, one below the other, as SVG. Each step gets the same width, because one can take a second and
 * the next one hours. Dashed lines separate the steps, and their durations stand below them.
 */
export function drawGraph({ title, metrics, steps, samples }: LabReport): string {
  const x = (step: number): number => round(LEFT + ((WIDTH - LEFT - RIGHT) * step) / steps.length);
  const height = TOP + metrics.length * PANEL_HEIGHT;
  const borders = steps.slice(1).map((_, i) => x(i + 1));
  const labels = steps.flatMap(({ fromMs, toMs }, i) => [
    text(x(i + 0.5), 14, `${i + 1}`, "middle"),
    text(x(i + 0.5), height, shortTime(toMs - fromMs), "middle"),
  ]);
  // A later sample of the same moment ends a step, so it is that step's `after`.
  const moments = samples.filter(({ atMs }, i) => atMs !== samples[i - 1]?.atMs);
  const places = steps.flatMap(({ fromMs, toMs, before, after }, i) => [
    { at: x(i), values: before },
    ...moments
      .filter(({ atMs }) => atMs > fromMs && atMs <= toMs)
      .map(({ atMs, values }) => ({ at: x(i + (atMs - fromMs) / (toMs - fromMs)), values })),
    { at: x(i + 1), values: after },
  ]);
  const panels = metrics.flatMap(({ name, meaning }, i) => {
    const top = TOP + i * PANEL_HEIGHT + 18;
    const max = Math.max(1, ...places.map(({ values }) => values[i] ?? 0));
    const bottom = top + PLOT_HEIGHT;
    const y = (value: number): number => round(bottom - (PLOT_HEIGHT * value) / max);
    const points = places.map(({ at, values }) => `${at},${y(values[i] ?? 0)}`);
    return [
      text(LEFT, top - 6, `${name}: ${meaning}`, "start", BLUE),
      text(LEFT - 6, top + 10, shortNumber(max), "end"),
      text(LEFT - 6, bottom, "0", "end"),
      ...borders.map((at) => `<path d="M${at} ${top}V${bottom}" stroke="${GREY}" stroke-dasharray="3 3"/>`),
      `<path d="M${LEFT} ${top}V${bottom}H${WIDTH - RIGHT}" fill="none" stroke="${GREY}"/>`,
      `<polyline points="${points.join(" ")}" fill="none" stroke="${BLUE}" stroke-width="2"/>`,
    ];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height + 8}" role="img" aria-label="${escaped(title)}">`,
    text(LEFT - 6, 14, "step", "end"),
    text(LEFT - 6, height, "takes", "end"),
    ...labels,
    ...panels,
    "</svg>\n",
  ].join("\n");
}

function text(x: number, y: number, content: string, anchor: "start" | "middle" | "end", color: string = GREY): string {
  return `<text x="${round(x)}" y="${y}" text-anchor="${anchor}" ${FONT} fill="${color}">${escaped(content)}</text>`;
}

function escaped(content: string): string {
  return content.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
