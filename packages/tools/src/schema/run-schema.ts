import type { ServerRuntime } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { loadClient } from "../load-client.ts";
import { printable } from "../printable.ts";
import { checkSchema, uploadSchema } from "./cluster/change.ts";
import type { Registry } from "./cluster/registry.ts";
import { getSchema, listSchemas } from "./cluster/show.ts";
import { definedTopics } from "./modules/defined-topics.ts";
import { checkDefinitions, uploadDefinitions } from "./modules/module-actions.ts";
import { moduleArguments } from "./modules/module-arguments.ts";
import type { SchemaOptions } from "./schema-options.ts";
import type { SchemaRules } from "./schema-rules.ts";
import { writeTypes } from "./types/write-types.ts";

/** Runs an action of `pulsewire schema`. Returns its exit code, or `undefined` after it has reported a failure. */
export async function runSchema(
  action: string,
  args: readonly string[],
  options: SchemaOptions,
  runtime: ServerRuntime,
  loadRules: () => Promise<SchemaRules>,
): Promise<number | undefined> {
  let connected: Promise<Registry> | undefined;
  const connect = (): Promise<Registry> => {
    connected ??= loadClient("The command schema", () => import("./cluster/registry.ts")).then(({ connectRegistry }) =>
      connectRegistry(options, runtime),
    );
    return connected;
  };
  const [name, file = ""] = args;
  try {
    if (action === "types") {
      return await writeTypes(args, options, async (topic) => (await connect()).exactSchema(topic, options.version));
    }
    if (action === "list") return await listSchemas(await connect(), name ?? "public/default", options);
    if (action === "get") return await getSchema(await connect(), name ?? "", options);
    const modules = moduleArguments(args, options);
    if (modules !== undefined) {
      const defined = await definedTopics(await connect(), await loadRules(), modules, options, runtime.clock);
      return await (action === "check" ? checkDefinitions : uploadDefinitions)(defined, options);
    }
    return await (action === "check" ? checkSchema : uploadSchema)(
      await connect(),
      await loadRules(),
      name ?? "",
      file,
      options,
    );
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(printable(error.message));
    return undefined;
  }
}
