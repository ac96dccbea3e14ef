import { defineTopic, jsonSchema } from "@pulsewire/client";
import { messages$ } from "@pulsewire/client/rxjs";
import { bufferCount, concatMap, groupBy, mergeMap } from "rxjs";
import { z } from "zod";

const schema = jsonSchema(z.object({ sensor: z.string(), celsius: z.number() }));
export const measurements = defineTopic("measurements", { schema, key: ({ sensor }) => sensor });
export const averages = defineTopic("averages", { schema, key: ({ sensor }) => sensor });

/**
 * Emits the average of every `count` measurements of a sensor, once the average is stored in the topic `averages`.
 *
 * Measurements are acknowledged after that, so a crash loses none. While the averages cannot be stored, the stream stops
 * reading measurements.
 */
export function averages$(client, { count }) {
  return messages$(client, { topic: measurements, subscription: "averages", type: "Key_Shared" }).pipe(
    groupBy((delivery) => delivery.message.key),
    mergeMap((sensor) =>
      sensor.pipe(
        bufferCount(count),
        concatMap(async (deliveries) => {
          const sum = deliveries.reduce((total, { message }) => total + message.value.celsius, 0);
          const average = { sensor: sensor.key, celsius: sum / count };
          await client.send(averages, average);
          await Promise.all(deliveries.map((delivery) => delivery.acknowledge()));
          return average;
        }),
      ),
    ),
  );
}
