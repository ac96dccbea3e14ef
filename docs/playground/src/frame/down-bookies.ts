// Replaces the console's file of this name, which asks the control API. A cluster in a page has none.
import { useSyncExternalStore } from "react";
import type { LinkedFrame } from "../cluster-link.ts";

const REFRESH_MS = 500;

function poll(onChange: () => void): () => void {
  const timer = setInterval(onChange, REFRESH_MS);
  return () => clearInterval(timer);
}

export function useDownBookies(): ReadonlySet<string> {
  // React compares the snapshots, so they are text.
  const ids = useSyncExternalStore(poll, () => JSON.stringify((frameElement as LinkedFrame).cluster?.deadBookies()));
  return new Set(JSON.parse(ids));
}
