import { type ReactNode, useEffect, useEffectEvent, useRef } from "react";

interface OpenedHeadingProps {
  /** The id of the element that gets the focus back. Default: the element that had it before. */
  homeId?: string;
  children: ReactNode;
}

/** The heading of a part that the user has opened. It gets the focus, and gives it back when the part closes. */
export function OpenedHeading({ homeId = "", children }: OpenedHeadingProps): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null);
  // The id can change while the part is open, which must not move the focus.
  const home = useEffectEvent(() => document.getElementById(homeId));
  useEffect(() => {
    const opener = document.activeElement;
    heading.current?.focus();
    return () => returnFocus(home() ?? opener);
  }, []);
  return (
    <h2 ref={heading} tabIndex={-1}>
      {children}
    </h2>
  );
}

/**
 * Gives the focus to `opener` if a part that has closed took it along. The page's content gets it if there is no opener, or
 * once an action removes or disables the opener.
 */
export function returnFocus(opener: Element | null = null): void {
  if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
  const check = (): void => {
    const { activeElement, body } = document;
    if (activeElement === opener && !opener?.matches("body, :disabled")) return;
    observer.disconnect();
    if (document.hasFocus() && [body, opener].includes(activeElement))
      document.getElementById("main")?.focus({ preventScroll: true });
  };
  const observer = new MutationObserver(check);
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["disabled"] });
  check();
}
