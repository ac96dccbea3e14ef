import { join } from "node:path";
import { must } from "../../support/process.ts";
import { realPulsarHome, type Version } from "../../support/real-broker.ts";

/** What the classes of a real broker declare. */
export interface Facts {
  readonly settings: Readonly<Record<string, string>>;
  readonly commands: readonly string[];
  /** As `METHOD path`. */
  readonly routes: readonly string[];
}

/** Reads the facts of a broker that has been downloaded. */
export async function factsOf(version: Version): Promise<Facts> {
  const script = '. "$0/env.sh"; use_version "$1"; exec "$JAVA" -XX:TieredStopAtLevel=1 -cp "$LIB/*" "$2"';
  let last = "";
  await must("bash", ["-c", script, realPulsarHome, version, join(import.meta.dirname, "Facts.java")], {
    onLine: (line) => {
      last = line;
    },
  });
  return JSON.parse(last);
}
