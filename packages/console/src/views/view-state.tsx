import { isLetterTopic, shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { Link, useNavigate, useSearch } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";

/** The state of a view, as the URL contains it. */
export type ViewState = Readonly<Record<string, string | undefined>>;

/** Parses the query of a URL. All values are texts. */
export function parseSearch(text: string): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(text));
}

/** Returns the query of a URL. Leaves characters as they are that a query may contain, so that people can read it. */
export function stringifySearch(state: Readonly<Record<string, unknown>>): string {
  const pairs = Object.entries(state).flatMap(([name, value]) =>
    value === undefined || value === "" ? [] : [`${encodeURIComponent(name)}=${readable(String(value))}`],
  );
  return pairs.length === 0 ? "" : `?${pairs.join("&")}`;
}

function readable(value: string): string {
  // Half of a surrogate pair cannot be encoded.
  return encodeURIComponent(value.replaceAll(/\p{Surrogate}/gu, "\uFFFD")).replaceAll(
    /%(2F|3A|2C|40|3D)/g,
    decodeURIComponent,
  );
}

/**
 * Returns a part of the view's state and the function that changes it. The state is in the URL, so that a link shows the
 * same view.
 */
export function useViewState(name: string, byDefault = ""): [value: string, change: (value: string) => void] {
  const state = useWholeViewState();
  const navigate = useNavigate();
  // The URL changes later than the keystroke. A field that got its old text back meanwhile would lose its caret.
  const [pending, setPending] = useState<{ value: string }>();
  const change = async (value: string): Promise<void> => {
    const own = { value };
    setPending(own);
    const search = (before: ViewState): ViewState => ({ ...before, [name]: value === byDefault ? undefined : value });
    await navigate({ to: ".", search: search as never, replace: true });
    setPending((latest) => (latest === own ? undefined : latest));
  };
  return [pending?.value ?? state[name] ?? byDefault, (value) => void change(value)];
}

export function useWholeViewState(): ViewState {
  return useSearch({ strict: false }) as ViewState;
}

/** Where a link leads: a path below `/console`, and the state of the view. */
export interface View {
  readonly path: string;
  readonly state?: ViewState;
}

/** Returns the view of a topic. By default, it shows the subscriptions, or the letters of a dead-letter topic. */
export function topicView(topic: TopicRef, panel?: string, state: ViewState = {}): View {
  const shown = panel ?? (isLetterTopic(topic) ? "letters" : "subscriptions");
  return { path: `/topic/${shown}`, state: { topic: shortName(topic), ...state } };
}

/** Returns the path of a queue's page. In its state, `state` selects a tab, and `job` opens the job with that id. */
export function queuePath({ namespace, localName }: TopicRef): string {
  return `/queues/${[...namespace.split("/"), localName].map(encodeURIComponent).join("/")}`;
}

/** Returns the view of a namespace's settings. */
export function namespaceView(namespace: string): View {
  return { path: "/namespace", state: { namespace } };
}

interface ViewLinkProps {
  view: View;
  children: ReactNode;
  id?: string;
  className?: string;
  title?: string;
  isCurrent?: boolean;
  onClick?: () => void;
}

/** A link to a view of the console. */
export function ViewLink({ view, isCurrent = false, ...rest }: ViewLinkProps): ReactNode {
  const current = isCurrent ? ({ "aria-current": "page" } as const) : { "aria-current": undefined };
  return <Link to={view.path} search={(view.state ?? {}) as never} activeProps={{}} {...rest} {...current} />;
}

/** Returns the function that opens a view. */
export function useOpenView(): (view: View) => void {
  const navigate = useNavigate();
  return ({ path, state = {} }) => void navigate({ to: path, search: state as never });
}
