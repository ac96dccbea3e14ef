import { join } from "node:path";
import { startProgram } from "../../support/program.ts";
import { java, javaLibraries, python, pythonCommand } from "../programs.ts";

/** An official client with some classes, and samples of each. */
export interface Partner {
  /**
   * `samples` returns the JSON of the samples, and `receive` that of as many received values, encoded again.
   * Rejects with the client's error.
   */
  ask(
    command: "definition" | "samples" | "send" | "subscribe" | "receive",
    type: string,
    topic?: string,
  ): Promise<string>;
  stop(): Promise<void>;
}

const here = import.meta.dirname;
const JAVA_FLAGS = ["-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"];
const PARTNERS = {
  java: { program: java, command: "java", args: [...JAVA_FLAGS, "-cp", javaLibraries, join(here, "JsonPartner.java")] },
  python: { program: python, command: pythonCommand, args: [join(here, "json_partner.py")] },
};

export async function startPartner(language: "java" | "python", serviceUrl: string): Promise<Partner> {
  const { program, command, args } = PARTNERS[language];
  await program.prepare();
  const partner = startProgram(command, [...args, serviceUrl], { input: "pipe" });
  return {
    async ask(command, type, topic = "-") {
      partner.say(`${command} ${type} ${topic}`);
      const line = await partner.line();
      if (!line.startsWith("ok ")) throw new Error(`${language} cannot ${command}: ${line}`);
      return line.slice(3);
    },
    async stop() {
      await partner.endInput();
    },
  };
}
