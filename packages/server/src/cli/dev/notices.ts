import { type Clock, LogLimiter } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import { loggerOf } from "../../log/levels.ts";
import { deadLetterNotices } from "./dead-letter-notices.ts";
import { LetterTopics } from "./letter-topics.ts";
import type { PrintNotice } from "./print-notice.ts";
import { RefusalNotices } from "./refusal-notices.ts";

/** Number of notices of one series in quick succession that are printed in full. */
const BURST = 10;

/** Prints the dead letters and the refused schemas of clusters. It only observes, so the clients notice nothing. */
export class Notices {
  readonly #clock: Clock;
  readonly #limiter: LogLimiter;
  readonly #following: { cluster: RunningCluster; refusals: RefusalNotices }[] = [];

  constructor(clock: Clock, print: (text: string) => void) {
    this.#clock = clock;
    this.#limiter = new LogLimiter(
      clock,
      loggerOf((_level, text) => print(text)),
    );
  }

  /** Starts to observe a cluster that watches for pitfalls. `modules` have its definitions. */
  follow(cluster: RunningCluster, modules: readonly string[]): void {
    const letterTopics = new LetterTopics(cluster.admin.resources);
    const refusals = new RefusalNotices({ cluster, letterTopics, modules, clock: this.#clock, print: this.#print });
    cluster.pitfallWatch?.addRule(({ sampler, loaded }) =>
      deadLetterNotices({ sampler, loaded, letterTopics, adminUrl: cluster.adminUrl, print: this.#print }),
    );
    cluster.pitfallWatch?.addRule(() => refusals);
    this.#following.push({ cluster, refusals });
  }

  /** Prints what is still due. Call it just before the clusters close. */
  async flush(): Promise<void> {
    for (const { cluster, refusals } of this.#following) {
      // Waits for the entries that are being decompressed.
      await cluster.pitfalls();
      await refusals.flush(true);
    }
    this.#limiter.flush();
  }

  readonly #print: PrintNotice = (series, lines, link) => {
    const text = [...lines.map(printable), ...(link === undefined ? [] : [link])].join("\n  ");
    this.#limiter.write({ level: "warn", series, burst: BURST, variant: lines[0] ?? "", text });
  };
}
