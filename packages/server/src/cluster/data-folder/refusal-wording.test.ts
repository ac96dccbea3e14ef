import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isWindows } from "@pulsewire/runtime/node";
import { afterAll, describe, expect, it } from "vitest";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { withPath } from "./path-errors.ts";
import { refusalOf } from "./refusal.ts";

const path = mkdtempSync(join(tmpdir(), "pulsewire data "));
const file = join(path, "FORMAT");
writeFileSync(file, "");
afterAll(() => rmSync(path, { recursive: true }));

describe.skipIf(isWindows())("a refused start", () => {
  it("quotes the path of the check, and names the check before a remedy that gives up data", async () => {
    const error = new StorageError("Corrupt", "it is gone. Restore it from a backup, or use an empty data directory");
    expect(await refusalOf(error, path)).toHaveProperty(
      "detail",
      `it is gone. Before you delete or replace any file, run \`pulsewire check '${path}'\`. ` +
        "If no repair is possible, restore it from a backup, or use an empty data directory",
    );
  });

  it("names a denied file once, and the permission as the first remedy", async () => {
    const denied = Object.assign(new Error(`EACCES: permission denied, open '${file}'`), { path: file });
    const error = await withPath(path, () => Promise.reject(denied)).catch((cause) => refusalOf(cause, path));
    expect(error.detail.replaceAll(path, "DIR")).toMatch(
      /^EACCES: permission denied\. DIR\/FORMAT belongs to [^/]+ u\+rwX\. If the start still fails, run `pulsewire check 'DIR'`$/,
    );
  });
});
