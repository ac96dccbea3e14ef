export type Verdict = "passed" | "failed" | "known" | "skipped";

/** Judges the lines that the Java runner prints. A failure, also of a set-up, only passes if it is listed. */
export class Verdicts {
  readonly counts: Record<Verdict, number> = { passed: 0, failed: 0, known: 0, skipped: 0 };
  hasEnded = false;
  /** The status of each listed class and test. */
  readonly #known: ReadonlyMap<string, string>;

  /** @param known Lines with `Class` or `Class#method`, a status and a reason. */
  constructor(known: string) {
    const rows = known.split("\n").map((line) => line.split("\t"));
    this.#known = new Map(rows.map(([name = "", status = ""]) => [name, status]));
  }

  /** Counts a line. Returns undefined if it is no result. */
  add(line: string): Verdict | "end" | undefined {
    if (/^\d+ passed, \d+ failed/.test(line)) {
      this.hasEnded = true;
      return "end";
    }
    const [path = "", method, , status] = line.split("\t");
    if (status === undefined) return undefined;
    const name = path.slice(path.lastIndexOf(".") + 1);
    const verdict = verdictOf(status, this.#known.get(`${name}#${method}`) ?? this.#known.get(name));
    this.counts[verdict]++;
    return verdict;
  }
}

function verdictOf(status: string, known: string | undefined): Verdict {
  if (status === "PASS") return "passed";
  if (status !== "FAIL" && status !== "SETUP") return "skipped";
  if (status !== known) return "failed";
  return status === "FAIL" ? "known" : "skipped";
}
