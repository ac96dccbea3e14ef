import type { Page } from "../runtime.ts";

/** Returns the page, or the part of it that a worker sees. Returns `undefined` on a server. */
export function webPage(): Page | undefined {
  const scope = globalThis as Partial<EventTarget> & {
    document?: EventTarget & { hidden: boolean };
    navigator?: object;
  };
  const { document, navigator } = scope;
  if (navigator === undefined || !("onLine" in navigator)) return undefined;
  // Some browsers fire `pagehide` while the document is still visible.
  let isLeft = false;
  return {
    get isHidden() {
      return isLeft || document?.hidden === true;
    },
    get isOffline() {
      return navigator.onLine === false;
    },
    observe(onHidden, onChanged) {
      const listener = ({ type }: Event): void => {
        if (type === "pagehide" || type === "pageshow") isLeft = type === "pagehide";
        if (type === "pagehide" || type === "freeze" || (type === "visibilitychange" && document?.hidden)) onHidden();
        else onChanged();
      };
      const each = (method: "addEventListener" | "removeEventListener"): void => {
        for (const type of ["online", "offline", "pagehide", "pageshow"]) scope[method]?.(type, listener);
        for (const type of ["visibilitychange", "freeze", "resume"]) document?.[method](type, listener);
      };
      each("addEventListener");
      return () => each("removeEventListener");
    },
  };
}
