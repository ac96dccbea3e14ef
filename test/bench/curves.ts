/** One line of a panel. */
export interface Curve {
  readonly name: string;
  readonly color: string;
  /** One value for each size of the panel. */
  readonly values: readonly number[];
}

/** A small diagram of how a value changes with a size. */
export interface Panel {
  readonly title: string;
  readonly sizes: readonly number[];
  readonly curves: readonly Curve[];
}

const PANEL_WIDTH = 360;
const PANEL_HEIGHT = 200;
const COLUMNS = 2;
const [LEFT, RIGHT, TOP, BOTTOM] = [48, 24, 44, 36];
const GRAY = "#808080";

function text(x: number, y: number, anchor: string, content: string, color = GRAY): string {
  const style = `font-family="sans-serif" font-size="12" fill="${color}"`;
  return `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" text-anchor="${anchor}" ${style}>${content}</text>`;
}

/** Draws a panel whose values start at 0. Its sizes have equal distances. */
function drawn({ title, sizes, curves }: Panel, index: number): string[] {
  const [left, top] = [(index % COLUMNS) * PANEL_WIDTH + LEFT, Math.floor(index / COLUMNS) * PANEL_HEIGHT + TOP];
  const [width, height] = [PANEL_WIDTH - LEFT - RIGHT, PANEL_HEIGHT - TOP - BOTTOM];
  const max = Math.max(...curves.flatMap(({ values }) => values));
  const x = (i: number): number => left + (width * i) / Math.max(1, sizes.length - 1);
  const y = (value: number): number => top + height - (height * value) / max;
  const lines = curves.map(({ values, color }) => {
    const points = values.map((value, i) => `${x(i).toFixed(1)},${y(value).toFixed(1)}`).join(" ");
    return `<polyline points="${points}" fill="none" stroke="${color}" stroke-width="2"/>`;
  });
  return [
    `<path d="M${left} ${top}V${top + height}H${left + width}" fill="none" stroke="${GRAY}"/>`,
    ...lines,
    ...sizes.map((size, i) => text(x(i), top + height + 16, "middle", size.toLocaleString("en"))),
    text(left - 6, top + 10, "end", max.toFixed(max < 10 ? 1 : 0)),
    text(left, top - 10, "start", title),
  ];
}

/** Draws panels with the same curves, as SVG. */
export function curvesOf(title: string, panels: readonly Panel[]): string {
  const names = panels[0]?.curves ?? [];
  const height = Math.ceil(panels.length / COLUMNS) * PANEL_HEIGHT;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${COLUMNS * PANEL_WIDTH + RIGHT} ${height}" role="img" aria-label="${title}">`,
    ...names.map(({ name, color }, i) => text(LEFT + i * 100, 14, "start", name, color)),
    ...panels.flatMap(drawn),
    "</svg>\n",
  ].join("\n");
}
