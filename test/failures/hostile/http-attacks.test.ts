import { connect } from "node:net";
import { deflateSync } from "node:zlib";
import { CommandType, CompressionType, encodeEntry, encodeFrame } from "@pulsewire/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AttackedServer } from "./attacked-server.ts";
import { expectHarmless } from "./expect-harmless.ts";
import { isFull } from "./full-size.ts";
import { RawConnection } from "./raw-connection.ts";

/** With `TEST_FULL_SIZE=1`, as many topics as in a large cluster. */
const TOPICS = isFull ? 20_000 : 2000;

let server: AttackedServer;
beforeAll(async () => {
  server = await AttackedServer.start({ settings: { maxNumPartitionsPerPartitionedTopic: TOPICS } });
});
afterAll(() => server[Symbol.asyncDispose]());

const admin = (path: string, init?: RequestInit): Promise<Response> =>
  fetch(`${server.adminUrl}/admin/v2${path}`, init);

/** Sends an endless chunked body. Returns the number of bytes that the server received, and its response. */
function sendWithoutEnd(path: string, bytesMax: number): Promise<{ sentBytes: number; answer: string }> {
  const { port, hostname } = new URL(server.adminUrl);
  const chunk = Buffer.concat([Buffer.from("10000\r\n"), Buffer.alloc(0x10000, " "), Buffer.from("\r\n")]);
  return new Promise((resolve) => {
    const socket = connect(Number(port), hostname);
    let [sentBytes, answer] = [0, ""];
    const send = (): void => {
      while (!socket.destroyed && sentBytes < bytesMax) {
        sentBytes += chunk.length;
        if (!socket.write(chunk)) return;
      }
      socket.end();
    };
    socket.on("data", (data) => {
      answer += data;
    });
    socket.on("drain", send);
    socket.on("error", () => undefined); // the server need not read what it rejected
    socket.on("close", () => resolve({ sentBytes, answer }));
    socket.write(`PUT /admin/v2${path} HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n`);
    send();
  });
}

/** Counts lines of the metrics while they arrive, because the innocent client shares this process. */
async function countLines(pattern: RegExp): Promise<number> {
  const { body } = await fetch(`${server.adminUrl}/metrics/`);
  const decoder = new TextDecoder();
  let [count, rest] = [0, ""];
  for await (const chunk of body as ReadableStream<Uint8Array>) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) if (pattern.test(line)) count++;
  }
  return count;
}

describe("an HTTP listener keeps serving other clients while it", () => {
  it("receives an endless body, which it rejects at the size limit", async () => {
    const bytesMax = 200_000_000;
    const harm = await server.during(async () => {
      const paths = { "/tenants/t": 413, "/persistent/public/default/t": 413, "/no/such/path": 404 };
      const attacks = Object.entries(paths).map(async ([path, status]) => {
        const { sentBytes, answer } = await sendWithoutEnd(path, bytesMax);
        expect(answer).toMatch(new RegExp(`^HTTP/1.1 ${status} `));
        expect(sentBytes).toBeLessThan(bytesMax / 4);
      });
      await Promise.all(attacks);
    });
    expectHarmless(harm);
  });

  it("returns the beginning of a message that decompresses to more than a gigabyte", async () => {
    const topic = "persistent://public/default/bomb";
    await admin("/persistent/public/default/bomb", { method: "PUT" });
    await fetch(`${server.adminUrl}/lookup/v2/topic/persistent/public/default/bomb`);
    const uncompressedSize = 1_400_000_000;
    const piece = deflateSync(Buffer.alloc(200_000_000));
    const metadata = { producerName: "p", sequenceId: 0, publishTime: 1, compression: CompressionType.ZLIB };
    const attacker = await RawConnection.greeted(server.serviceUrl);
    attacker.send(CommandType.PRODUCER, { topic, producerId: 1, requestId: 1 });
    await attacker.until((c) => c.type === CommandType.PRODUCER_SUCCESS);
    // One message with the correct uncompressed size, and one with a wrong size.
    for (const [sequenceId, claimed] of [uncompressedSize, 1000].entries()) {
      const entry = encodeEntry({ ...metadata, sequenceId, uncompressedSize: claimed }, piece);
      const send = encodeFrame({ type: CommandType.SEND, body: { producerId: 1, sequenceId } }, entry.length);
      attacker.bytes(Buffer.concat([send, entry]));
      await attacker.until((c) => c.type === CommandType.SEND_RECEIPT && Number(c.body.sequenceId) === sequenceId);
    }
    attacker.destroy();
    const harm = await server.during(async () => {
      for (const position of [1, 2]) {
        const path = `/persistent/public/default/bomb/examinemessage?initialPosition=earliest&messagePosition=${position}`;
        const answer = await admin(path);
        expect(answer.status).toBe(422);
        expect(await answer.json()).toMatchObject({ reason: expect.any(String) });
      }
    });
    expectHarmless(harm);
  });

  it("prepares responses for a client that never reads them", async () => {
    const path = "/schemas/public/default/large/schema";
    for (const letter of "abc") {
      const schema = { type: "NONE", schema: letter.repeat(900_000), properties: {} };
      expect((await admin(path, { method: "POST", body: JSON.stringify(schema) })).status).toBe(200);
    }
    const { port, hostname } = new URL(server.adminUrl);
    const request = `GET /admin/v2${path.replace(/schema$/, "schemas")} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
    const attackers = Array.from({ length: 10 }, () => connect(Number(port), hostname).pause());
    const harm = await server.during(async () => {
      for (const attacker of attackers) attacker.write(request.repeat(20));
      // A response to a later request shows that the earlier ones were processed.
      for (let i = 0; i < 20; i++) expect((await admin("/clusters")).status).toBe(200);
    });
    for (const attacker of attackers) attacker.destroy();
    expectHarmless(harm);
  });

  it(`writes the metrics of ${TOPICS} topics`, { timeout: 300_000 }, async () => {
    const created = await admin("/persistent/public/default/many/partitions", { method: "PUT", body: String(TOPICS) });
    expect(created.status).toBe(204);
    // The topics need memory as well.
    const { memoryBytes } = await server.during(async () => undefined);
    const harm = await server.during(async () => {
      for (let i = 0; i < 3; i++) expect(await countLines(/^pulsar_storage_size\{.*many-partition-/)).toBe(TOPICS);
    });
    expectHarmless({ ...harm, memoryBytes: harm.memoryBytes - memoryBytes });
  });
});
