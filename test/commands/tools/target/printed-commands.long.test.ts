import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { runSync } from "../../../support/program.ts";
import { type Side, startSide } from "../move/move-fixture.ts";

const ODD = "it's $HOME; a b";
let folder: string;
let staging: Side;
let production: Side;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire printed "));
  vi.stubEnv("PULSEWIRE_CONFIG_DIR", folder);
  [staging, production] = await Promise.all([startSide("staging"), startSide("production")]);
  for (const { cluster, admin } of [staging, production]) {
    await runCli("context", "add", cluster.options.clusterName, "--admin-url", cluster.adminUrl, "--use");
    await admin.topics.createPartitioned("orders", 3);
  }
  await production.admin.subscriptions.create("orders", ODD);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await staging[Symbol.asyncDispose]();
  await production[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

/** The ways to choose the cluster. Each resolves with the flags. */
const WAYS: Readonly<Record<string, () => Promise<string[]>>> = {
  "URLs in flags": async () => ["--url", staging.cluster.serviceUrl, "--admin-url", staging.cluster.adminUrl],
  "a context in a flag": async () => ["--context", "staging"],
  async "a client.conf"() {
    writeFileSync(join(folder, "client.conf"), `webServiceUrl=${staging.cluster.adminUrl}`);
    return ["--client-conf", join(folder, "client.conf")];
  },
  async "a variable"() {
    vi.stubEnv("PULSEWIRE_ADMIN_URL", staging.cluster.adminUrl);
    return [];
  },
  async "the current context"() {
    await runCli("context", "use", "staging");
    return [];
  },
};

/** Returns the words of the command in an output, as a shell reads them. */
function commandIn(output: string): string[] {
  const [, command] = /`pulsewire ([^`]+)`/.exec(output) ?? [];
  expect(command, output).toBeDefined();
  return runSync("bash", ["-c", `printf '%s\\0' ${command}`])
    .split("\0")
    .slice(0, -1);
}

it.each(Object.entries(WAYS))(
  "reaches the cluster that %s chose, after the current context changed",
  async (_, way) => {
    const flags = await way();
    const outputs = [
      await runCli("topics", "create", "acme/shop/orders", ...flags),
      await runCli("topics", "create", "public/shop/orders", ...flags),
      await runCli("tail", ODD, "--until-end", ...flags),
      await runCli("tail", "orders", "--subscription", ODD, "--acknowledge", "--until-end", ...flags),
    ];
    vi.stubEnv("PULSEWIRE_ADMIN_URL", "");
    await runCli("context", "use", "production");
    for (const [, output] of outputs) expect(await runCli(...commandIn(output))).toEqual([0, expect.any(String)]);
    const contentOf = async ({ admin }: Side): Promise<boolean[]> => [
      (await admin.tenants.list()).includes("acme"),
      (await admin.namespaces.list("public")).includes("public/shop"),
      (await admin.topics.list("public/default")).includes(`persistent://public/default/${ODD}`),
      (await admin.subscriptions.list("orders")).length === 0,
    ];
    expect(await contentOf(staging)).toEqual([true, true, true, true]);
    expect(await contentOf(production)).toEqual([false, false, false, false]);
  },
);
