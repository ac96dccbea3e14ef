import { encodeEntry, SOURCE_POSITION } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { ManagedLedger } from "../../../managed-ledger/index.ts";
import { StorageFixture } from "../../../managed-ledger/storage-fixture.ts";
import { Deduplication } from "./deduplication.ts";
import { orderOf } from "./deduplication-ids.ts";
import { replicatorProducerName } from "./remote-producer.ts";

const open = (ledger: ManagedLedger) =>
  Deduplication.open({
    ledger,
    clusterName: "east",
    entriesInterval: 1000,
    producersMax: 10,
    isConnected: () => false,
  });

it("recognizes the very first message of another cluster after the topic was loaded again", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  await open(ledger);
  const properties = [{ key: SOURCE_POSITION, value: "0:0" }];
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 1, replicatedFrom: "west", properties };
  const entry = encodeEntry(metadata, new Uint8Array(1));
  await new Promise((onAppended, onAppendFailed) => ledger.append(entry, { onAppended, onAppendFailed }));
  const deduplication = await open(await fixture.open());
  const order = orderOf(0, 0);
  expect(deduplication.check(replicatorProducerName("west", "east"), order, order)).toBe("duplicate");
});
