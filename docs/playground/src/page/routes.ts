import { byId, placeOf } from "./elements.ts";

type Point = readonly [x: number, y: number];

const CORNER_PX = 10;
/** The distance between a node and a wire that passes it. */
const CLEARANCE_PX = 16;
const CIRCLE_PX = 16;

/** Returns the SVG path from one place of the diagram to another, wherever the style sheet has put them. */
export function pathBetween(from: string, to: string): string {
  if (from === to) return circleAt(from);
  // A failed order returns on the wire on which it came.
  const isBack = to === "subscription" && placeOf(from).matches(".worker");
  return rounded(isBack ? corners(to, from).reverse() : corners(from, to));
}

/** Returns a circle that starts and ends where the wire from the subscription meets a worker. */
function circleAt(worker: string): string {
  const [x, y] = corners("subscription", worker).at(-1) as Point;
  const half = (dx: number): string => `a${CIRCLE_PX} ${CIRCLE_PX} 0 0 1 ${dx} 0`;
  return `M${x} ${y}${half(-2 * CIRCLE_PX)}${half(2 * CIRCLE_PX)}`;
}

function corners(from: string, to: string): Point[] {
  const a = boxOf(placeOf(from));
  const b = boxOf(placeOf(to));
  const isBookie = placeOf(to).matches(".bookie");
  const isWide = boxOf(placeOf("shop")).right < boxOf(byId("brokers")).left;
  if (isWide && isBookie) {
    const x = a.right + CLEARANCE_PX;
    const y = b.top - CLEARANCE_PX * 1.5;
    return [
      [a.right, a.y + CLEARANCE_PX],
      [x, a.y + CLEARANCE_PX],
      [x, y],
      [b.x, y],
      [b.x, b.top],
    ];
  }
  if (isWide) {
    const x = (a.right + b.left) / 2;
    return [
      [a.right, a.y],
      [x, a.y],
      [x, b.y],
      [b.left, b.y],
    ];
  }
  if (to === "subscription") {
    // The bookies are in the way, so the wire passes them at the edge.
    const side = a.x < b.x ? -1 : 1;
    const start = side < 0 ? a.left : a.right;
    const x = start + side * CLEARANCE_PX * 0.7;
    return [
      [start, a.y],
      [x, a.y],
      [x, b.y],
      [side < 0 ? b.left : b.right, b.y],
    ];
  }
  const y = (a.bottom + b.top) / 2;
  return [
    [a.x, a.bottom],
    [a.x, y],
    [b.x, y],
    [b.x, b.top],
  ];
}

/** Returns the edges and the centre of an element, relative to the diagram. */
function boxOf(place: HTMLElement): Record<"left" | "right" | "top" | "bottom" | "x" | "y", number> {
  const origin = byId("wires").getBoundingClientRect();
  const { x, y, width, height } = place.getBoundingClientRect();
  const left = x - origin.x;
  const top = y - origin.y;
  return { left, top, right: left + width, bottom: top + height, x: left + width / 2, y: top + height / 2 };
}

function rounded(points: readonly Point[]): string {
  const text = ([x, y]: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
  const towards = ([x, y]: Point, [toX, toY]: Point): string => {
    const share = Math.min(0.5, CORNER_PX / Math.hypot(toX - x, toY - y));
    return text([x + (toX - x) * share, y + (toY - y) * share]);
  };
  const parts = points.map((point, i) => {
    const before = points[i - 1];
    const after = points[i + 1];
    if (before === undefined) return `M${text(point)}`;
    if (after === undefined) return `L${text(point)}`;
    return `L${towards(point, before)}Q${text(point)} ${towards(point, after)}`;
  });
  return parts.join("");
}
