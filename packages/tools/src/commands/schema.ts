import type { ServerRuntime } from "@pulsewire/runtime";
import { type Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { collected } from "../repeated-option.ts";
import type { SchemaOptions } from "../schema/schema-options.ts";
import type { SchemaRules } from "../schema/schema-rules.ts";
import { withTargetOptions } from "../target/target-options.ts";

const DESCRIPTION = "Reads, registers and checks the schemas of any Pulsar cluster, and writes their TypeScript types.";
const TOPIC = "name of the topic, such as orders or persistent://public/default/orders";
const FILE = "an .avsc or .proto file, or a JSON file from `pulsewire schema get` or for pulsar-admin";
const MODULE = "JavaScript or TypeScript modules that export results of defineTopic, for which the topic is optional";
const EXISTING = "fail if the topic has no schema yet, as with a misspelt name";
const EXAMPLES: Readonly<Record<string, string>> = {
  get: "orders --definition > order.avsc",
  list: "acme/shop",
  upload: "orders order.avsc",
  check: "orders order.avsc --require-existing",
  types: "orders --out src/orders.ts",
};

/** Returns the command that reads, registers and checks schemas, and generates types. */
export function schemaCommand(loadRules: () => Promise<SchemaRules>): CliCommand {
  return {
    parser,
    async run(args, runtime) {
      // A check exits with 1 only for its verdict, so that a script can tell the verdict from a failure.
      const failureCode = args[0] === "check" || (args[0] === "types" && args.includes("--check")) ? 2 : 1;
      try {
        return await parseAndRun(args, runtime, loadRules, failureCode);
      } catch (error) {
        if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : failureCode;
        console.error(error);
        return failureCode;
      }
    },
  };
}

function parser(): Command {
  const program = new CliParser("pulsewire schema").description(DESCRIPTION);
  program
    .command("get")
    .description("print the schema of a topic, in a form that can be uploaded again")
    .argument("<topic>", TOPIC)
    .option("--version <number>", "version to print (default: the latest)", versionOf)
    .option("--json", "print JSON, which is the default")
    .option("--definition", "print only the definition, such as the content of an .avsc file");
  program
    .command("list")
    .description("list the existing topics of a namespace that have a schema, or the versions of a topic")
    .argument("[name]", "a namespace such as acme/orders, or a topic (default: public/default)")
    .option("--json", "print the list as JSON");
  takingSchemas(program.command("upload"))
    .description("register a schema with a topic, or the schemas of the topics that modules define")
    .option("--require-existing", EXISTING)
    .option("--json", "print the version as JSON");
  takingSchemas(program.command("check"))
    .description("check a schema, or the topics that modules define, and say which fields break which readers")
    .option("--require-existing", EXISTING)
    .option("--json", "print the verdict and the report as JSON")
    .addHelpText(
      "after",
      "\nExits with 0 if the schema is compatible, with 1 if it is not or readers would get wrong values, and with 2 after a failure.",
    );
  readingFiles(program.command("types"))
    .description("write TypeScript types and a Schema for topics or files")
    .argument("<sources...>", "topics, folders such as ./schemas, or files that end with .avsc, .proto or .json")
    .option("--out <file>", "TypeScript file to write (default: standard output)")
    .option("--check", "write nothing, and exit with 1 if the file is outdated, or with 2 after a failure")
    .option("--version <number>", "version of the only topic (default: the latest)", versionOf)
    .option("--proto <file>", "the .proto file with the messages of PROTOBUF topics; can be repeated", collected)
    .option("--logical-types", "use dates and exact strings for the logical types of AVRO schemas")
    .option("--define-topics", "also write a definition of each topic, for client.send and client.subscribe")
    .option("--key <field>", "the field with the key of the defined topics, or TOPIC=FIELD; can be repeated", collected)
    .option("--client <package>", "where to import the client from (default: as in the nearest package.json)");
  const example = (action: string): string => `pulsewire schema ${action} ${EXAMPLES[action]}`;
  for (const command of program.commands) {
    const name = command.name();
    const ofModule = name === "check" || name === "upload" ? [`pulsewire schema ${name} src/topics.ts`] : [];
    withTargetOptions(command).addHelpText("after", examples(example(name), ...ofModule));
  }
  return program.addHelpText("after", examples(...["upload", "get", "types"].map(example)));
}

async function parseAndRun(
  args: readonly string[],
  runtime: ServerRuntime,
  loadRules: () => Promise<SchemaRules>,
  failureCode: number,
): Promise<number> {
  const program = parser();
  let code = 0;
  for (const command of program.commands) {
    command.action(async () => {
      const { runSchema } = await import("../schema/run-schema.ts");
      code =
        (await runSchema(command.name(), command.args, command.opts<SchemaOptions>(), runtime, loadRules)) ??
        failureCode;
    });
  }
  await program.parseAsync([...args], { from: "user" });
  return code;
}

function takingSchemas(command: Command): Command {
  return readingFiles(command)
    .usage("[options] <topic> <file> | [topics...] <modules...>")
    .argument("<topic>", TOPIC)
    .argument("[file...]", `${FILE}; or ${MODULE}`);
}

function readingFiles(command: Command): Command {
  const types = ["AVRO", "JSON", "PROTOBUF", "PROTOBUF_NATIVE"];
  return command
    .addOption(
      new Option("--type <type>", `schema type of an .avsc or .proto file: ${types.join(", ")}`).argParser((given) => {
        if (types.includes(given.toUpperCase())) return given.toUpperCase();
        throw new InvalidArgumentError(`Use one of ${types.join(", ")}.`);
      }),
    )
    .option("--root <name>", "the message or record to use, if a file has several")
    .option("-I, --include <folder>", "folder with the files that a file refers to; can be repeated", collected);
}

function versionOf(given: string): number {
  if (/^\d{1,15}$/.test(given)) return Number(given);
  throw new InvalidArgumentError("A version is a whole number from 0.");
}
