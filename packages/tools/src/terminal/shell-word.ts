/** Returns a name for a command that the user can copy, or the placeholder if a shell would change the name. */
export function shellWord(name: string, placeholder: string): string {
  return /^[\w/][\w.:/-]*$/.test(name) ? name : placeholder;
}

/** Returns the shortest name of a topic that commands and clients accept. */
export function shownTopic(name: string): string {
  return name.replace(/^persistent:\/\/(public\/default\/(?!.*\/))?/, "");
}

/** Returns the shortest name of a topic as `shellWord` does. */
export function topicWord(name: string, placeholder = "TOPIC"): string {
  return shellWord(shownTopic(name), placeholder);
}
