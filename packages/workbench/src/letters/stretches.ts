import type { Addressing } from "@pulsewire/client/letters/letter";
import { lettersIn as readLetters, type Stretch } from "@pulsewire/client/letters/stretches";
import type { Cluster } from "../cluster.ts";
import type { SeenMessage } from "../messages/seen-message.ts";
import type { Letter } from "./letter.ts";
import { accessTo } from "./letter-access.ts";

export {
  type Openness,
  opennessIn,
  opennessOf,
  SAMPLE_MAX,
  type Stretch,
  stretchesOf,
  wholeStretch,
} from "@pulsewire/client/letters/stretches";

/** Reads and decodes the open letters of stretches, merged by their publish times. Changes nothing in the cluster. */
export function lettersIn(
  cluster: Cluster,
  stretches: readonly Stretch[],
  addressing: Addressing<SeenMessage>,
): AsyncGenerator<Letter> {
  return readLetters(accessTo(cluster), stretches, addressing);
}
