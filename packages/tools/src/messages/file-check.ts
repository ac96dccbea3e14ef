import { stat } from "node:fs/promises";
import type { Readable } from "node:stream";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { LineEncoder } from "@pulsewire/workbench/messages/line-encoder";
import { parseLine } from "@pulsewire/workbench/messages/line-parser";
import { isBlank } from "@pulsewire/workbench/messages/text-lines";
import type { SendFailure, TopicSender } from "@pulsewire/workbench/messages/topic-sender";
import { openInput } from "./send-input.ts";

/**
 * Reads a file with JSON lines in advance, and resolves with an invalid line that comes after a schema which is new to the
 * topic. That schema would stay after the failure, and lock out other producers. A pipe can be read only once.
 */
export async function failureAfterNewSchema(
  cluster: Cluster,
  sender: TopicSender,
  file: string,
  stdin: () => Readable,
): Promise<SendFailure | undefined> {
  if (file === "-" || !(await stat(file)).isFile()) return undefined;
  const encoder = await LineEncoder.open(cluster, sender, () => undefined);
  encoder.wouldRegister = [];
  const input = await openInput([], { file }, stdin);
  let number = 1;
  try {
    for await (const texts of input.read()) {
      for (const text of texts as readonly string[]) {
        const matters = encoder.wouldRegister.length > 0 ? !isBlank(text) : text.includes('"schema"');
        if (matters) for (const line of parseLine(text)) await encoder.encode(line);
        number++;
      }
    }
    return undefined;
  } catch (error) {
    return encoder.wouldRegister.length > 0 ? { number, error } : undefined;
  } finally {
    input.close();
  }
}
