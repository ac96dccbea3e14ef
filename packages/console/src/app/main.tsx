import "./async-dispose.ts";
import { createRootRoute, createRoute, createRouter, RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { ClusterProvider } from "../cluster/access/cluster-context.tsx";
import { clusterUrl } from "../cluster/access/cluster-url.ts";
import "../ui/styles.css";
import { FeaturesContext } from "../views/page.ts";
import { settingOf } from "../views/settings.ts";
import { parseSearch, stringifySearch } from "../views/view-state.tsx";
import { FEATURES } from "./features.ts";
import { NoPage, PageFrame, Shell } from "./shell.tsx";
import { applyTheme } from "./theme.ts";

applyTheme(settingOf("theme"));

const root = createRootRoute({ component: Shell, notFoundComponent: NoPage });
const routes = FEATURES.pages.map((page) =>
  createRoute({ getParentRoute: () => root, path: page.path, component: () => <PageFrame {...page} /> }),
);
const router = createRouter({
  routeTree: root.addChildren(routes),
  basepath: new URL(`${clusterUrl()}/console`).pathname,
  parseSearch,
  stringifySearch,
});

createRoot(document.getElementById("app") as HTMLElement).render(
  <StrictMode>
    <FeaturesContext value={FEATURES}>
      <ClusterProvider>
        <RouterProvider router={router} />
      </ClusterProvider>
    </FeaturesContext>
  </StrictMode>,
);
