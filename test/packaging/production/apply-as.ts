import { root } from "../../support/bundle.ts";
import { outputOf } from "../../support/process.ts";
import type { LockedCluster } from "./locked-cluster.ts";
import { FROM_SOURCES } from "./supervised-recipe.ts";

/** Runs `pulsewire apply` with the token of a role, for modules of this repository. Resolves with its output. */
export async function applyAs(cluster: LockedCluster, role: string, ...args: string[]): Promise<string> {
  return outputOf(process.execPath, ["packages/server/src/cli.ts", "apply", ...args], root, {
    ...FROM_SOURCES,
    PULSEWIRE_ADMIN_URL: cluster.adminUrl,
    PULSEWIRE_TLS_TRUST_CERT_PATH: cluster.caFile,
    PULSEWIRE_TOKEN_FILE: await cluster.issueToken(role),
  });
}
