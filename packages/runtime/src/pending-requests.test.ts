import { describe, expect, it, onTestFinished } from "vitest";
import { createMemoryNetwork } from "./memory/memory-network.ts";
import { createNodeRuntime } from "./node/index.ts";

describe.each([
  ["in memory", createMemoryNetwork],
  ["on a port", () => createNodeRuntime().network],
])("a request %s that has no response yet", (_, createNetwork) => {
  async function pending(signal) {
    const network = createNetwork();
    const arrived = Promise.withResolvers();
    const fetch = () => {
      arrived.resolve();
      return Promise.withResolvers().promise;
    };
    const listener = await network.listenHttp({ host: "127.0.0.1", port: 0 }, { fetch });
    onTestFinished(() => listener.close());
    const failure = network
      .fetch(new Request(`http://127.0.0.1:${listener.port}/`, { signal }))
      .catch((error) => error);
    await arrived.promise;
    return { listener, failure };
  }

  it("fails when the listener closes", async () => {
    const { listener, failure } = await pending();
    await listener.close();
    expect(await failure).toMatchObject({ code: "ConnectFailed" });
  });

  it("fails when its signal is aborted", async () => {
    const controller = new AbortController();
    const { failure } = await pending(controller.signal);
    controller.abort();
    expect(await failure).toMatchObject({ code: "Aborted" });
  });
});
