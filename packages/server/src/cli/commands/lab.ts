import { nearestName } from "@pulsewire/runtime";
import { CliParser, examples } from "@pulsewire/tools/cli-parser";
import { type CliCommand, failure } from "@pulsewire/tools/command";
import { writeUserFiles } from "@pulsewire/tools/files/write-user-files";
import { loadClient } from "@pulsewire/tools/load-client";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Command } from "commander";
import type { Lab, LabReport } from "../../labs/index.ts";

const DESCRIPTION = `Shows a failure of a Pulsar cluster step by step, with the metrics that an operator would see.

Each lab starts a cluster of its own in virtual time, lets it fail, and checks the outcome. Without a name, lists all labs.
Needs the package @pulsewire/client.`;

interface Options {
  json?: true;
  graph?: string;
}

/** Runs a lab, or lists them. */
export const lab: CliCommand = {
  parser,
  async run(args) {
    const command = parser().parse([...args], { from: "user" });
    const { json, graph } = command.opts<Options>();
    const { describeStep, drawGraph, LABS } = await loadClient("The command lab", () => import("../../labs/index.ts"));
    const [name] = command.args;
    if (name === undefined) {
      console.log(json === true ? JSON.stringify(LABS.map(summaryOf), undefined, 2) : listOf(LABS));
      return 0;
    }
    const chosen = labNamed(LABS, name);
    if (json !== true) console.log(`${chosen.title}\n${chosen.summary}`);
    let number = 0;
    const report = await chosen.run((step) => {
      if (json !== true) console.log(`\n${++number}. ${describeStep(step, chosen.metrics)}`);
    });
    if (json === true) console.log(JSON.stringify(report, undefined, 2));
    if (graph !== undefined) write(graph, drawGraph(report));
    return json === true ? Number(!report.passed) : conclude(report);
  },
};

function parser(): Command {
  return new CliParser("pulsewire lab")
    .description(DESCRIPTION)
    .argument("[name]", "name of the lab")
    .option("--json", "print the result, with all samples of the metrics, as JSON")
    .option("--graph <file>", "draw the metrics to an SVG file")
    .addHelpText("after", examples("pulsewire lab", "pulsewire lab zombie-broker --graph zombie.svg"));
}

function summaryOf({ name, title, summary }: Lab): Pick<Lab, "name" | "title" | "summary"> {
  return { name, title, summary };
}

function listOf(labs: readonly Lab[]): string {
  const width = Math.max(...labs.map(({ name }) => name.length));
  return labs.map(({ name, summary }) => `${name.padEnd(width)}  ${summary}`).join("\n");
}

function labNamed(labs: readonly Lab[], name: string): Lab {
  const found = labs.find((candidate) => candidate.name === name);
  if (found !== undefined) return found;
  const names = labs.map((candidate) => candidate.name);
  const nearest = nearestName(name, names);
  const advice = nearest === undefined ? `The labs are ${names.join(", ")}` : `Did you mean ${nearest}?`;
  throw new UsageError(`Unknown lab ${JSON.stringify(name)}. ${advice}`);
}

function write(path: string, content: string): void {
  try {
    writeUserFiles([{ path, content }]);
  } catch (error) {
    throw new UsageError(`cannot write the graph: ${(error as Error).message}`);
  }
}

function conclude({ title, passed }: LabReport): number {
  if (!passed) return failure("\nThe outcome is not as expected.");
  const section = title.toLowerCase().replaceAll(" ", "-");
  console.log(`\nWhat to do in production: see docs/labs/overview.md#${section} in Pulsewire's repository.`);
  return 0;
}
