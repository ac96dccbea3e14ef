import { loadConsole } from "../cluster/access/load-console.ts";
import { onDemand, type Page } from "../views/page.ts";

export const faultsPage: Page = {
  path: "/faults",
  title: "Faults",
  needsControl: true,
  Content: onDemand(async () => (await loadConsole().then(() => import("./faults-page.tsx"))).FaultsPage),
};
