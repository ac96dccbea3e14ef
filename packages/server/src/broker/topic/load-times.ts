/** Number of recent loads whose times are kept. */
const RECENT_MAX = 1000;

/** How long the topics of a broker took to load. */
export class LoadTimes {
  /** The times of the last loads in ms, in no order. */
  readonly recentMs: number[] = [];
  count = 0;
  totalMs = 0;
  failures = 0;

  add(ms: number): void {
    this.recentMs[this.count++ % RECENT_MAX] = ms;
    this.totalMs += ms;
  }
}
