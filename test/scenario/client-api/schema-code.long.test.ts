import { build } from "esbuild";
import { expect, it } from "vitest";
import { root } from "../../support/bundle.ts";

/** Returns the files of schemas that a program loads, and those of which code remains in its bundle. */
async function schemaFiles(names: string, platform: "browser" | "node"): Promise<{ loaded: string[]; kept: string[] }> {
  const { metafile } = await build({
    stdin: { contents: `export { ${names} } from "@pulsewire/client";`, resolveDir: root },
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    platform,
    conditions: ["source"],
    logLevel: "silent",
  });
  const ofSchemas = (files: string[]): string[] =>
    files.flatMap((file) => /(?:client\/src\/(?:schema|avro|protobuf)|schemas\/src|avsc)\/.*/.exec(file) ?? []);
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  return {
    loaded: ofSchemas(Object.keys(metafile.inputs)),
    kept: ofSchemas(inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([file]) => file)).sort(),
  };
}

it.each(["browser", "node"] as const)("a client without schemas has no codec of values in %s", async (platform) => {
  const { loaded, kept } = await schemaFiles("PulsarClient", platform);
  expect(loaded.filter((file) => !/^(client\/src\/schema|schemas\/src)\//.test(file))).toEqual([]);
  expect(kept).toEqual([
    "client/src/schema/check-schema.ts",
    "client/src/schema/negotiator.ts",
    "client/src/schema/schema-info.ts",
  ]);
});

it("a client with only primitive schemas bundles no code for JSON", async () => {
  const { kept } = await schemaFiles("PulsarClient, stringSchema", "browser");
  expect(kept).toContain("client/src/schema/primitive-schemas.ts");
  expect(kept.filter((file) => /json|definition|parse/.test(file))).toEqual([]);
});
