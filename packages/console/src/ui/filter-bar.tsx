import { FilterError } from "@pulsewire/workbench/filter/tokens";
import { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useId, useMemo } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { Notice } from "./notice.tsx";

/** Parses a filter. An invalid one matches everything, and `problem` says what is wrong. */
export function useFilter(
  text: string,
  { name }: TopicRef,
): { filter: WatchedFilter; problem: FilterError | undefined } {
  const cluster = useCluster();
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another topic has other fields.
  return useMemo(() => {
    try {
      return { filter: new WatchedFilter(text, cluster.earlierNow()), problem: undefined };
    } catch (error) {
      if (!(error instanceof FilterError)) throw error;
      return { filter: new WatchedFilter(""), problem: error };
    }
  }, [text, name, cluster]);
}

interface FilterBarProps {
  text: string;
  onChange: (text: string) => void;
  problem: FilterError | undefined;
  children?: ReactNode;
}

export function FilterBar({ text, onChange, problem, children }: FilterBarProps): ReactNode {
  const id = useId();
  return (
    <>
      <header>
        <input
          className="filter mono"
          type="search"
          aria-label="Filter"
          aria-describedby={id}
          aria-invalid={problem !== undefined}
          placeholder="Filter, such as: value.quantity > 10 and key = customer-7"
          spellCheck={false}
          value={text}
          onChange={(event) => onChange(event.target.value)}
        />
        {children}
      </header>
      <p id={id} className={problem === undefined ? "hidden" : "bad filter-help"}>
        {problem === undefined
          ? "Words that messages contain, or comparisons of key, text, size, time, producer, properties.… and value.…"
          : `${problem.message}.`}
      </p>
    </>
  );
}

interface AllHiddenProps {
  /** What the list has without the filter, such as `200 dead letters`. */
  hidden: string;
  warning: string | undefined;
  onClear: () => void;
}

/** Stands for a list in which nothing matches the filter. */
export function AllHidden({ hidden, warning, onClear }: AllHiddenProps): ReactNode {
  const clear = (): void => {
    // The button disappears with the filter.
    document.querySelector<HTMLElement>("input.filter")?.focus();
    onClear();
  };
  return (
    <Notice title={`Nothing matches the filter, which hides ${hidden}`}>
      {warning !== undefined && <p className="warn">{warning}</p>}
      <button type="button" onClick={clear}>
        Remove the filter
      </button>
    </Notice>
  );
}
