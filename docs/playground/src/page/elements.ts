/** Returns an element of `index.html`. */
export function byId<T extends HTMLElement = HTMLElement>(id: string): T {
  const found = document.getElementById(id);
  if (found === null) throw new TypeError(`The page has no element with the id ${id}`);
  return found as T;
}

/** Returns the element of a place in the diagram, such as `shop` or the id of a broker. */
export function placeOf(id: string): HTMLElement {
  return byId(`at-${id}`);
}

/** Creates an element. Strings become text, never markup. */
export function element(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...children);
  return created;
}

/** Replaces the children only if they differ, so that a selection stays and a screen reader does not repeat them. */
export function fill(id: string, ...children: (Node | string)[]): void {
  const parent = byId(id);
  const wanted = parent.cloneNode() as HTMLElement;
  wanted.append(...children);
  if (!wanted.isEqualNode(parent)) parent.replaceChildren(...wanted.childNodes);
}
