import { createClient, table$ } from "@pulsewire/client/rxjs";
import { type Progress, progress } from "./progress.ts";

export const client = createClient({ serviceUrl: import.meta.env.PULSEWIRE_WEBSOCKET_URL });

function rowOf([id, { state, percent }]: [string, Progress]): HTMLElement {
  const row = document.createElement("li");
  row.append(`${id}: ${state}`, Object.assign(document.createElement("progress"), { max: 100, value: percent }));
  return row;
}

table$(client, { topic: progress }).subscribe({
  next: (jobs) => document.querySelector("ul")?.replaceChildren(...[...jobs].map(rowOf)),
  error: (error) => document.querySelector("[role=alert]")?.append(error.message),
});
