import type { Bundles } from "./bundle.ts";
import type { Figure, Findings } from "./figures.ts";

/** Options of the suites `everyday` and `everyday-real`. */
export interface EverydayOptions {
  /** Chooses rows by their names. Default: all. */
  rows: RegExp | undefined;
  /** A checkout with built packages, whose client and server run too. */
  baseline: string | undefined;
  /** Whether a row and its baseline take turns. Otherwise, they run at the same time. */
  inTurns: boolean;
  /** Messages in a round. Default: that of the suite. */
  messages: number | undefined;
  /** Default: that of the suite. */
  rounds: number | undefined;
}

/** The environment of a suite. */
export interface Context {
  /** Fewer and shorter measurements, with less reliable results. */
  quick: boolean;
  bundles: Bundles;
  everyday: EverydayOptions;
  /** Builds the client and the server as they ship, unless the run uses the existing files. */
  buildPackages(): void;
  /** Prints the current measurement. */
  progress(text: string): void;
  /** Prints figures that are final before the suite ends, and returns them. The suite's findings must still have them. */
  show(figures: readonly Figure[]): readonly Figure[];
  /** Reports a peer that cannot run, which fails `--check`. */
  skip(what: string, reason: string): void;
}

export interface Suite {
  name: string;
  title: string;
  /** Whether the suite needs no `bundles`, which take several seconds to make. Default: false. */
  needsNoBundles?: boolean;
  run(context: Context): Promise<Findings>;
}

/** Measured message sizes, in bytes. */
export const SIZES: readonly { bytes: number; text: string }[] = [
  { bytes: 1024, text: "1 KiB" },
  { bytes: 100, text: "100 B" },
];
