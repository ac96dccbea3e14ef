import { onDemand, type Page, type TopicPanel } from "../views/page.ts";

export const settingsPanel: TopicPanel = {
  id: "settings",
  title: "Settings",
  Content: onDemand(async () => (await import("./settings-panel.tsx")).SettingsPanel),
};

export const tenantsPage: Page = {
  path: "/tenants",
  title: "Tenants",
  Content: onDemand(async () => (await import("./tenants-page.tsx")).TenantsPage),
};

export const namespacePage: Page = {
  path: "/namespace",
  Content: onDemand(async () => (await import("./namespace-page.tsx")).NamespacePage),
};
