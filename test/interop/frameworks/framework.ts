import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { outputOf, type RunningServer } from "../../support/process.ts";
import { useOurServer } from "../set-up.ts";

/** These programs are too short to gain from the optimizing compiler. */
const QUICK_JVM: readonly string[] = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
const OPENED: readonly string[] = [
  "java.lang",
  "java.util",
  "java.io",
  "java.nio",
  "java.util.zip",
  "sun.net",
  "jdk.internal.misc",
];

/** Downloads the libraries of a program from Maven Central, and compiles it into a folder. Returns its class path. */
async function compile(name: string, folder: string): Promise<string> {
  const here = import.meta.dirname;
  const list = join(folder, "libraries");
  const goal = ["dependency:build-classpath", `-Dmdep.outputFile=${list}`];
  await outputOf("mvn", ["-B", "-q", "-s", "../real-pulsar/central-only.xml", "-f", `${name}/pom.xml`, ...goal], here, {
    MAVEN_OPTS: [process.env.MAVEN_OPTS ?? "", ...QUICK_JVM].join(" "),
  });
  const classPath = folder + delimiter + readFileSync(list, "utf8");
  const flags = [...QUICK_JVM.map((flag) => `-J${flag}`), "-proc:none", "-parameters", "-d", folder, "-cp", classPath];
  await outputOf("javac", [...flags, "Trial.java", `${name}/Main.java`], here);
  return classPath;
}

/** Declares a test that runs the program in a folder beside this file against our server. Returns that server. */
export function testFramework(name: string, checks: number): () => RunningServer {
  const server = useOurServer();
  it(`${name} passes its ${checks} checks`, async ({ signal }) => {
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-framework-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const flags = [
      ...QUICK_JVM,
      ...OPENED.map((opened) => `--add-opens=java.base/${opened}=ALL-UNNAMED`),
      "-Xmx1g",
      "-Djava.net.preferIPv4Stack=true",
      `-Djava.io.tmpdir=${folder}`,
      "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
    ];
    const env = { PULSAR_URL: server().serviceUrl, PULSAR_ADMIN_URL: server().adminUrl };
    const output = await outputOf(
      "java",
      [...flags, "-cp", await compile(name, folder), "trial.Main"],
      folder,
      env,
      signal,
    );
    // Shown only if the test fails.
    console.log(output);
    expect(output.match(/^FAIL .*/gm) ?? []).toEqual([]);
    expect(output.match(/^PASS /gm)).toHaveLength(checks);
  });
  return server;
}
