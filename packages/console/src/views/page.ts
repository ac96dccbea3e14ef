import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import {
  type ComponentType,
  createContext,
  type FunctionComponent,
  type LazyExoticComponent,
  lazy,
  useContext,
} from "react";

/** A component, which can be loaded on demand. */
type Content<P = object> = FunctionComponent<P> | LazyExoticComponent<ComponentType<P>>;

/** A page with a path of its own. */
export interface Page {
  /** The path below `/console`, such as `/brokers`. */
  readonly path: string;
  /** The title in the menu and in the browser's tab. Undefined for a page that other pages link to. */
  readonly title?: string;
  /** Whether the page needs what only clusters of Pulsewire have: faults and time. Default false. */
  readonly needsControl?: boolean;
  readonly Content: Content;
}

/** A tab on the page of a topic. */
export interface TopicPanel {
  /** The part of the URL that selects the tab. */
  readonly id: string;
  readonly title: string;
  /** Whether the panel makes sense for a topic. Default: for all topics. */
  readonly isFor?: (topic: TopicRef, isLetterTopic: boolean) => boolean;
  readonly Content: Content<{ topic: TopicRef }>;
}

/** A part of the card of each subscription. */
export interface SubscriptionSection {
  readonly id: string;
  readonly Content: Content<{ topic: TopicRef; subscription: string }>;
}

/** Something that is always visible, below the tree of topics. */
export interface Widget {
  readonly id: string;
  readonly Content: Content;
}

/** Everything that features add to the console. */
export interface Features {
  readonly pages: readonly Page[];
  readonly topicPanels: readonly TopicPanel[];
  readonly subscriptionSections: readonly SubscriptionSection[];
  readonly widgets: readonly Widget[];
}

/** Returns a component that the browser loads when it is shown for the first time. */
export function onDemand<P>(load: () => Promise<ComponentType<P>>): LazyExoticComponent<ComponentType<P>> {
  return lazy(async () => ({ default: await load() }));
}

export const FeaturesContext: React.Context<Features> = createContext<Features>({
  pages: [],
  topicPanels: [],
  subscriptionSections: [],
  widgets: [],
});

export function useFeatures(): Features {
  return useContext(FeaturesContext);
}
