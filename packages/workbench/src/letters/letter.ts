import type * as letters from "@pulsewire/client/letters/letter";
import type { SeenMessage } from "../messages/seen-message.ts";

export {
  type Failure,
  isFromHere,
  isLetter,
  type Marked,
  originalIdOf,
  ownPropertiesOf,
  sourceOf,
} from "@pulsewire/client/letters/letter";

/** A decoded message in a dead-letter topic. */
export type AddressedMessage = letters.AddressedMessage<SeenMessage>;

/** A decoded letter that can be acknowledged. */
export type Letter = letters.Letter<SeenMessage>;
