import { MessageId } from "@pulsewire/client";
import { status$, table$, watch$ } from "@pulsewire/client/rxjs";
import { Observable } from "rxjs";
import { client } from "./client.js";
import { chat, people } from "./topics.js";

const LINES_MAX = 200;
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });

export const connection$ = status$(client);

export const people$ = table$(client, { topic: people });

/** The latest lines of the chat. They are stored together with their position, so a reload misses and repeats none. */
export const lines$ = new Observable((subscriber) => {
  const stored = JSON.parse(sessionStorage.getItem("chat"));
  let lines = stored?.lines ?? [];
  const add = (line) => {
    // Each partition reports its own gap.
    if (line.notice && line.notice === lines.at(-1)?.notice) return;
    lines = [...lines, { ...line, id: (lines.at(-1)?.id ?? 0) + 1 }].slice(-LINES_MAX);
    subscriber.next(lines);
  };
  subscriber.next(lines);
  return watch$(client, {
    topic: chat,
    startMessageId: MessageId.earliest,
    startPosition: stored?.position,
    onPosition: (position) => sessionStorage.setItem("chat", JSON.stringify({ position, lines })),
    onGap: () => add({ notice: "Some messages may be missing here" }),
  }).subscribe({ next: (message) => add(lineOf(message)), error: (error) => subscriber.error(error) });
});

function lineOf(message) {
  try {
    return { ...message.value, time: clock.format(message.publishTime) };
  } catch {
    // The broker does not check that a payload fits the schema.
    return { notice: "A message could not be read" };
  }
}
