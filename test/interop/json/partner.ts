import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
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

/** Starts a partner. It ends with its input, and so with this process. */
export async function startPartner(language: "java" | "python", serviceUrl: string): Promise<Partner> {
  const { program, command, args } = PARTNERS[language];
  await program.prepare();
  const child = spawn(command, [...args, serviceUrl], { stdio: ["pipe", "pipe", "inherit"] });
  const ended = once(child, "close");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async ask(command, type, topic = "-") {
      child.stdin.write(`${command} ${type} ${topic}\n`);
      const { value: line = "the program has ended" } = await lines.next();
      if (!line.startsWith("ok ")) throw new Error(`${language} cannot ${command}: ${line}`);
      return line.slice(3);
    },
    async stop() {
      child.stdin.end();
      await ended;
    },
  };
}
