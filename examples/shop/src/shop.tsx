import { send$ } from "@pulsewire/client/rxjs";
import { useEffect, useState } from "react";
import type { ObservedValueOf } from "rxjs";
import { client, lines$ } from "./streams.ts";
import { orders } from "./topics.ts";

export function Shop() {
  const [lines, setLines] = useState<ObservedValueOf<typeof lines$>>([]);
  const [error, setError] = useState<Error>();
  useEffect(() => {
    const subscription = lines$.subscribe({ next: setLines, error: setError });
    return () => subscription.unsubscribe();
  }, []);

  function order(item: string) {
    send$(client, orders, { id: crypto.randomUUID(), item }).subscribe({ error: setError });
  }

  return (
    <main>
      <h1>Fruit shop</h1>
      {["apples", "pears", "durians"].map((item) => (
        <button key={item} type="button" onClick={() => order(item)}>
          Order {item}
        </button>
      ))}
      {error && <p role="alert">{error.message}</p>}
      <ul>
        {lines.map(({ id, item, status }) => (
          <li key={id}>
            <b>{item}</b> {status}
          </li>
        ))}
      </ul>
    </main>
  );
}
