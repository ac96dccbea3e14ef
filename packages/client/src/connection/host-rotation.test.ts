import { createMemoryNetwork, NetworkError } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { PulsarAdmin } from "../admin/index.ts";
import { FullClient } from "../client.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { startFixture } from "../testing/fixture.ts";

type Behaviour = "pulsar" | "web site" | "silent" | "bad certificate";

/** Returns an admin client whose hosts behave as given, and its requests. Nothing listens at other hosts. */
function adminOf(serviceUrl: string, hosts: Record<string, Behaviour>): { admin: PulsarAdmin; asked: string[] } {
  const asked: string[] = [];
  const fetch = async ({ method, url }: Request): Promise<Response> => {
    const { host } = new URL(url);
    asked.push(`${method} ${host}`);
    if (hosts[host] === "pulsar") return Response.json([host]);
    if (hosts[host] === "web site") return new Response("<h1>Not found</h1>", { status: 404 });
    if (hosts[host] === "silent") throw new NetworkError("ConnectTimeout", host);
    throw new NetworkError(hosts[host] === undefined ? "ConnectFailed" : "TlsFailed", host);
  };
  return { admin: new PulsarAdmin({ serviceUrl, runtime: { network: { ...createMemoryNetwork(), fetch } } }), asked };
}

describe("a URL with several hosts", () => {
  it("serves concurrent requests while one host is down", async () => {
    const { admin } = adminOf("http://a:1,b:1", { "b:1": "pulsar" });
    const answers = await Promise.all(Array.from({ length: 10 }, () => admin.clusters.list()));
    expect(answers.flat()).toEqual(Array(10).fill("b:1"));
  });

  it("repeats a read at the next host if one is silent, and stays there", async () => {
    const { admin, asked } = adminOf("http://a:1,b:1", { "a:1": "silent", "b:1": "pulsar" });
    await admin.clusters.list();
    await admin.clusters.list();
    expect(asked).toEqual(["GET a:1", "GET b:1", "GET b:1"]);
  });

  it("does not repeat a change after a timeout, but sends the next one elsewhere", async () => {
    const { admin, asked } = adminOf("http://a:1,b:1", { "a:1": "silent", "b:1": "pulsar" });
    await expect(admin.subscriptions.skip("t", "s", 1)).rejects.toMatchObject({ code: "ConnectTimeout" });
    await admin.subscriptions.skip("t", "s", 1);
    expect(asked).toEqual(["POST a:1", "POST b:1"]);
  });

  it("connects concurrent lookups to the host that is up, without a retry", async () => {
    const { network, clock, runtime } = await startFixture();
    const broker = await FakeBroker.start(network, "up");
    const serviceUrl = broker.url.replace("//", "//down:1,");
    await using client = new FullClient({ serviceUrl }, { ...runtime, clock });
    const answers = await Promise.all(Array.from({ length: 10 }, () => client.getPartitionsForTopic("t")));
    expect(answers.flat()).toHaveLength(10);
  });
});

describe("a host without a port", () => {
  it.each<[string, Record<string, Behaviour>, string]>([
    ["https://h", { h: "pulsar", "h:8443": "pulsar" }, "h"],
    ["http://h", { h: "pulsar" }, "h"],
    ["http://h", { "h:8080": "pulsar" }, "h:8080"],
    ["http://h", { h: "web site", "h:8080": "pulsar" }, "h:8080"],
    ["https://h", { h: "silent", "h:8443": "pulsar" }, "h:8443"],
    ["https://h", { h: "bad certificate", "h:8443": "pulsar" }, "h:8443"],
  ])("in %s with %j gets a change once, at %s", async (url, hosts, host) => {
    const { admin, asked } = adminOf(url, hosts);
    await admin.subscriptions.skip("t", "s", 1);
    expect(asked.filter((line) => line.startsWith("POST"))).toEqual([`POST ${host}`]);
    expect(await admin.clusters.list()).toEqual([host]);
  });

  it("keeps the port that has responded, also during an outage", async () => {
    const hosts: Record<string, Behaviour> = { h: "pulsar" };
    const { admin, asked } = adminOf("https://h", hosts);
    await admin.clusters.list();
    hosts.h = "silent";
    await expect(admin.clusters.list()).rejects.toMatchObject({ code: "ConnectTimeout" });
    expect(asked).toEqual(["GET h", "GET h"]);
  });

  it("reports a bad certificate instead of the port at which nothing listens", async () => {
    const { admin } = adminOf("https://h", { "h:8443": "bad certificate" });
    await expect(admin.clusters.list()).rejects.toMatchObject({ code: "TlsFailed" });
  });
});
