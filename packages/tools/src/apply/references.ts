import { type WantedTopic, wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { fullNameOf, type Reference, type Wanted } from "./wanted-modules.ts";

export function referenceTo({ references }: Wanted, topic: string): Reference | undefined {
  return references.find((reference) => fullNameOf(reference.definition) === topic);
}

/** Returns what the owner of a reference wants. Throws a `UsageError` if its `setup` is invalid. */
export function wantedByOwner({ definition, module, exportName }: Reference): WantedTopic {
  return wantedTopics([{ module, exports: { [exportName]: definition } }])[0] as WantedTopic;
}

/** Returns the sentences that say why a `setup` does not count, and how it would. */
export function ownersAdvice({ file }: Reference): string {
  return file === undefined
    ? "Its setup does not count, because it is part of a copy of a definition. Export the result of defineTopic."
    : `Its setup belongs to another package, whose owner applies it. If you are that owner, also name ${shellQuoted(file)}.`;
}
