import type { Bundles } from "./bundle.ts";
import type { Findings } from "./figures.ts";

/** The environment of a suite. */
export interface Context {
  /** Fewer and shorter measurements, with less reliable results. */
  quick: boolean;
  bundles: Bundles;
  /** Where the suite draws its graph, as SVG. Default: nowhere. */
  graphFile: string | undefined;
  /** Prints the current measurement. */
  progress(text: string): void;
}

export interface Suite {
  name: string;
  title: string;
  run(context: Context): Promise<Findings>;
}

/** Measured message sizes, in bytes. */
export const SIZES: readonly { bytes: number; text: string }[] = [
  { bytes: 1024, text: "1 KiB" },
  { bytes: 100, text: "100 B" },
];
