import { Outlet, useLocation } from "@tanstack/react-router";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { useConnected } from "../cluster/access/cluster-context.tsx";
import { useControl } from "../cluster/access/control.ts";
import { problemOf } from "../cluster/access/problem.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useLinkedNamespace } from "../topics/own-tenants.tsx";
import { TopicTree } from "../topics/topic-tree.tsx";
import { Select } from "../ui/fields.tsx";
import { returnFocus } from "../ui/focus.tsx";
import { Loading, Notice } from "../ui/notice.tsx";
import { useTitle } from "../ui/use-title.ts";
import { type Page, useFeatures } from "../views/page.ts";
import { useSetting } from "../views/settings.ts";
import { ViewLink } from "../views/view-state.tsx";
import { ErrorBoundary } from "./error-boundary.tsx";
import { Reports } from "./reports.tsx";
import { applyTheme } from "./theme.ts";

/** The frame around all pages: the menu, the tree of topics, and the page itself. */
export function Shell(): ReactNode {
  const { pathname, searchStr } = useLocation();
  const [isMenuOpen, setMenuOpen] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another view closes the menu.
  useEffect(() => setMenuOpen(false), [pathname, searchStr]);
  useLinkedNamespace();
  const { widgets } = useFeatures();
  const { cluster, signIn } = useConnected();
  return (
    <div className="shell" data-menu={isMenuOpen ? "open" : "closed"}>
      <a className="skip" href="#main">
        Skip to the page
      </a>
      <header className="top">
        <Brand />
        <button type="button" aria-expanded={isMenuOpen} onClick={() => setMenuOpen(!isMenuOpen)}>
          {isMenuOpen ? "Close" : "Menu"}
        </button>
      </header>
      <Reports>
        <aside className="side" aria-label="Menu">
          <Brand />
          <Menu />
          <TopicTree />
          <Suspense>
            {widgets.map(({ id, Content }) => (
              <Content key={id} />
            ))}
          </Suspense>
          {"authorization" in cluster.headers && (
            <button type="button" onClick={() => signIn(undefined)}>
              Use another token
            </button>
          )}
          <ThemeSwitch />
        </aside>
        <main id="main" tabIndex={-1}>
          <Connection />
          <Outlet />
        </main>
      </Reports>
    </div>
  );
}

/** Surrounds the content of one route. A boundary around the outlet would catch the error of the page before. */
export function PageFrame({ title, Content }: Page): ReactNode {
  const { pathname } = useLocation();
  // biome-ignore lint/correctness/useExhaustiveDependencies: A link to another path disappears with its page.
  useEffect(() => returnFocus, [pathname]);
  return (
    <ErrorBoundary key={pathname}>
      <Suspense fallback={<Loading />}>
        {title !== undefined && <Title text={title} />}
        <Content />
      </Suspense>
    </ErrorBoundary>
  );
}

function Title({ text }: { text: string }): ReactNode {
  useTitle(text);
  return null;
}

function Brand(): ReactNode {
  return (
    <ViewLink view={{ path: "/" }} className="brand">
      <i />
      Pulsewire
    </ViewLink>
  );
}

function Menu(): ReactNode {
  const { pages } = useFeatures();
  const { pathname } = useLocation();
  const hasControl = (useControl(2000).data ?? null) !== null;
  const current = pathname.replace(/\/$/, "") || "/";
  return (
    <nav className="menu" aria-label="Pages">
      {pages.map(({ path, title, needsControl = false }) =>
        title === undefined || (needsControl && !hasControl) ? null : (
          <ViewLink key={path} view={{ path }} isCurrent={current === path}>
            {title}
          </ViewLink>
        ),
      )}
    </nav>
  );
}

/** Says that the cluster does not respond, until it does. */
function Connection(): ReactNode {
  const { error } = useAnswer(["alive"], async ({ admin }, signal) => (await admin.clusters.list({ signal })).length, {
    everyMs: 2000,
  });
  if (error === null || problemOf(error).kind !== "gone") return null;
  return (
    <p className="banner" role="status">
      <b>The cluster does not respond.</b> This page shows its last state and continues as soon as the cluster is back.
    </p>
  );
}

const THEMES = ["system", "light", "dark"];

function ThemeSwitch(): ReactNode {
  const [theme, setTheme] = useSetting("theme", "system");
  useEffect(() => applyTheme(theme), [theme]);
  return (
    <div className="theme">
      Theme
      <Select label="Theme" value={theme} onChange={setTheme} choices={THEMES} />
    </div>
  );
}

/** Shown for a path that no page has. */
export function NoPage(): ReactNode {
  return (
    <Notice title="This page does not exist">
      <ViewLink view={{ path: "/" }}>Show all topics</ViewLink>
    </Notice>
  );
}
