import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, vi } from "vitest";
import { collectPitfalls } from "./watched-clusters.ts";

const root = join(import.meta.dirname, "..", "..");

/**
 * Returns the code blocks of a page that are vitest tests. Importing such a block registers its tests. Ignores copies of
 * files in `examples`, which run there.
 */
function testsOf(page: string): string[] {
  const blocks = [
    ...readFileSync(join(root, page), "utf8").matchAll(/(?<!<!-- examples\S+ -->\n)```[jt]s\n([\s\S]*?)```/g),
  ];
  const tests = blocks.flatMap(([, code = ""]) =>
    /from "(vitest|@pulsewire\/server\/vitest)"/.test(code) ? [code] : [],
  );
  if (tests.length === 0) throw new Error(`${page} has no vitest test`);
  return tests;
}

/** Its test shows a pitfall on purpose. */
const PITFALLS_PAGE = "docs/guides/pitfalls.md";
const PAGES = [
  "packages/server/README.md",
  "docs/guides/testing.md",
  "docs/guides/test-setups.md",
  "docs/guides/job-queues.md",
  PITFALLS_PAGE,
];
const BLOCKS = [
  ...PAGES.flatMap((page) => testsOf(page).map((code, i) => ({ page, block: i + 1, code }))),
  // The README and the start page show a copy of this test.
  { page: "README.md", block: 1, code: 'import "../../examples/start/src/billing.test.ts";' },
];

vi.setConfig({ testTimeout: 30_000 });

describe.each(BLOCKS)("the tests in $page, block $block", async ({ page, block, code }) => {
  // The hooks of the block run between these two.
  let pitfalls: readonly unknown[] = [];
  beforeAll(() => {
    pitfalls = collectPitfalls();
  });
  afterAll(() => {
    vi.restoreAllMocks();
    expect(pitfalls).toMatchObject(page === PITFALLS_PAGE ? [{ code: "missed-before-subscription" }] : []);
  });
  const file = join(import.meta.dirname, `.${page.replaceAll("/", "-")}-${block}.ts`);
  writeFileSync(file, code);
  try {
    await import(/* @vite-ignore */ pathToFileURL(file).href);
  } finally {
    rmSync(file);
  }
});
