import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { bundle, root } from "../../support/bundle.ts";
import { must } from "../../support/process.ts";
import type { Context, Suite } from "../context.ts";
import { type Findings, OURS } from "../figures.ts";
import { orderOf, summaryOf } from "../rounds.ts";
import { startOurs } from "../servers.ts";

/** How much longer the check of 100 topics may take than that of 10. */
const RATIO_MAX = 12;
const SIZES = [1, 10, 100];

/** Returns a module whose topics have partitions, a policy, a schema and a subscription. */
function moduleOf(count: number): string {
  return `import { defineSubscription, defineTopic, jsonSchema, z } from "./kit.mjs";
    export default Array.from({ length: ${count} }, (_, i) => {
      const setup = { partitions: 2, policies: { deduplicationEnabled: true } };
      const topic = defineTopic("public/of-${count}/t" + i, { schema: jsonSchema(z.object({ id: z.number() })), setup });
      return defineSubscription({ topic, subscription: "billing" });
    });`;
}

async function run({ bundles, quick }: Context): Promise<Findings> {
  await mkdir(join(root, ".cache"), { recursive: true });
  const folder = await mkdtemp(join(root, ".cache", "bench-apply-"));
  const server = await startOurs(bundles.cli);
  const applyMs = async (count: number, ...flags: string[]): Promise<number> => {
    const args = [bundles.cli, "apply", join(folder, `${count}.mjs`), "--admin-url", server.adminUrl, ...flags];
    const startMs = performance.now();
    await must(process.execPath, args, { onLine: () => undefined });
    return performance.now() - startMs;
  };
  try {
    await bundle({ entry: "test/commands/tools/apply/module-kit.ts", outfile: join(folder, "kit.mjs") });
    for (const count of SIZES) {
      await writeFile(join(folder, `${count}.mjs`), moduleOf(count));
      await applyMs(count);
    }
    const rounds: Record<number, number>[] = [];
    for (let round = 0; round < (quick ? 3 : 12); round++) {
      const times: Record<number, number> = {};
      for (const count of orderOf(SIZES, round)) times[count] = await applyMs(count, "--check");
      rounds.push(times);
    }
    const ours = { who: OURS, more: false };
    const figures = [
      ...SIZES.map((count) => ({
        ...ours,
        what: `apply --check, topics: ${count}`,
        unit: "ms",
        ...summaryOf(rounds.map((times) => times[count])),
      })),
      {
        ...ours,
        what: "100 topics against 10",
        unit: "×",
        target: RATIO_MAX,
        ...summaryOf(rounds.map((times) => times[100] / times[10])),
      },
    ];
    return { figures, notes: ["The times include the start of the command and of the module."] };
  } finally {
    await server.stop();
    await rm(folder, { recursive: true });
  }
}

export const apply: Suite = { name: "apply", title: "The check of the command apply", run };
