import { type AdminHttp, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { segment } from "../http/paths.ts";
import { type Check, choice, listOf } from "./value-checks.ts";

/** An action that a role can be allowed to perform. */
export type AuthAction = "produce" | "consume" | "functions" | "sources" | "sinks" | "packages";

const checkActions: Check = listOf(
  choice<AuthAction>("produce", "consume", "functions", "sources", "sinks", "packages"),
);

/** Allows a role to perform actions on the namespace or topic at a path. */
export function grantAt(
  http: AdminHttp,
  path: string,
  role: string,
  actions: readonly AuthAction[],
  options: RequestOptions | undefined,
): Promise<void> {
  checkActions("actions", actions);
  return http.done("POST", `${path}/permissions/${segment("role", role)}`, { ...optionsOf(options), body: actions });
}
