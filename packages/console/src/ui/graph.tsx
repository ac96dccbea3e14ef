import { type ReactNode, useEffect, useRef } from "react";
import UPlot from "uplot";
import "uplot/dist/uPlot.min.css";

export interface GraphLine {
  readonly title: string;
  /** The variable with the colour, such as `--c1`. */
  readonly color: string;
  readonly values: readonly number[];
}

interface GraphProps {
  title: string;
  /** Times in seconds since 1970. */
  times: readonly number[];
  lines: readonly GraphLine[];
}

const HEIGHT_PX = 170;

/** Converts times since the page was opened to seconds since 1970. */
export const secondsOf = ({ atMs }: { atMs: number }): number => (performance.timeOrigin + atMs) / 1000;

/** A graph over time. The table below it shows the values at the pointer. */
export function Graph({ title, times, lines }: GraphProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const plot = useRef<UPlot>(undefined);
  const shape = lines.map((line) => `${line.title}\n${line.color}`).join("\n\n");
  useEffect(() => {
    const parent = frame.current as HTMLDivElement;
    const created = new UPlot(optionsOf(parent, shape), [[]], parent);
    plot.current = created;
    const observer = new ResizeObserver(() => created.setSize({ width: parent.clientWidth, height: HEIGHT_PX }));
    observer.observe(parent);
    return () => {
      observer.disconnect();
      created.destroy();
    };
  }, [shape]);
  useEffect(() => plot.current?.setData([[...times], ...lines.map(({ values }) => [...values])]), [times, lines]);
  const latest = lines.map(({ title: name, values }) => `${name}: ${Math.round(values.at(-1) ?? 0)}`).join(", ");
  return (
    <section className="card graph">
      <header>
        <h2>{title}</h2>
        <span className="hidden">{latest}</span>
      </header>
      <div ref={frame} aria-hidden="true" />
    </section>
  );
}

function optionsOf(parent: HTMLElement, shape: string): UPlot.Options {
  const colour = (name: string) => (): string => resolved(parent, name);
  const axis = { stroke: colour("--soft"), grid: { stroke: colour("--line"), width: 1 }, ticks: { show: false } };
  return {
    width: parent.clientWidth,
    height: HEIGHT_PX,
    cursor: { points: { size: 6 } },
    axes: [
      { ...axis, values: (_, times) => times.map(timeOfDay) },
      { ...axis, size: 56 },
    ],
    // Show at least a minute, so that the first points do not jump.
    scales: {
      x: { range: ({ data: [times] }) => rangeOf(times) },
      y: { range: (_, __, max) => [0, Math.max(1, max * 1.1)] },
    },
    series: [
      {},
      ...shape.split("\n\n").map((line) => {
        const [label = "", color = ""] = line.split("\n");
        return { label, stroke: colour(color), width: 1.5, points: { show: false } };
      }),
    ],
  };
}

/** The library's own limits span days if there is only one time. */
function rangeOf(times: ArrayLike<number>): [number, number] {
  const last = times[times.length - 1] ?? Date.now() / 1000;
  return [Math.min(times[0] ?? last, last - 60), last];
}

/** Returns a time such as `14:05`, or `14:05:30` between full minutes. */
function timeOfDay(seconds: number): string {
  return new Date(seconds * 1000).toTimeString().slice(0, seconds % 60 === 0 ? 5 : 8);
}

/** Returns the current value of a colour, which depends on the theme. A canvas cannot use variables. */
function resolved(parent: HTMLElement, name: string): string {
  const probe = document.createElement("i");
  probe.style.color = `var(${name})`;
  parent.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}
