import { useRef, useState } from "react";

/** Keeps each send until the broker has confirmed it. A failed one stays, with its error. */
export function useOutbox() {
  const [entries, setEntries] = useState([]);
  const lastId = useRef(0);

  function add(text, sending$) {
    const id = ++lastId.current;
    const remove = () => setEntries((all) => all.filter((entry) => entry.id !== id));
    const fail = (error) => setEntries((all) => all.map((entry) => (entry.id === id ? { ...entry, error } : entry)));
    const retry = () => {
      remove();
      add(text, sending$);
    };
    setEntries((all) => [...all, { id, text, remove, retry }]);
    // Each subscription sends the message once.
    sending$.subscribe({ complete: remove, error: fail });
  }

  return [entries, add];
}
