import { type AddressedMessage, ownPropertiesOf } from "@pulsewire/workbench/letters/letter";
import { withNamedSchema } from "@pulsewire/workbench/letters/letter-schemas";
import { groupOf } from "@pulsewire/workbench/letters/open-letters";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useSchemas } from "../cluster/topics/use-schema.ts";
import { Loaded } from "../ui/loaded.tsx";
import { MessageForm, type MessageFormProps, schemaFor } from "./message-form.tsx";

interface CorrectionFormProps extends Omit<MessageFormProps, "schema" | "copy" | "sendsOnce"> {
  /** The dead-letter topic. */
  topic: TopicRef;
  letter: AddressedMessage;
}

/** The fields of a dead letter, as its sender has written them. */
export function CorrectionForm({ topic, letter, ...rest }: CorrectionFormProps): ReactNode {
  // A letter without a schema must fit the schema of the topic that it returns to.
  const schemas = useSchemas(letter.schemaVersion === undefined ? groupOf(letter).source : topic);
  return (
    <Loaded answer={schemas} what="The schema of the topic">
      {(versions) => {
        const copy = { ...withNamedSchema(letter, versions), properties: ownPropertiesOf(letter) };
        return <MessageForm {...rest} schema={schemaFor(versions, copy)} copy={copy} sendsOnce />;
      }}
    </Loaded>
  );
}
