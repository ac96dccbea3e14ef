/** Returns the shortest name of a topic that commands and clients accept. */
export function shownTopic(name: string): string {
  return name.replace(/^persistent:\/\/(public\/default\/(?!.*\/))?/, "");
}
