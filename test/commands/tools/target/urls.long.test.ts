import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, onTestFinished, vi } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { killAll, spawnCli } from "../../../support/spawn-cli.ts";

const { network } = createNodeRuntime();

/** Starts a web server until the test ends. Returns its URL, and the path and credentials of each request. */
async function serve(answer: (url: URL) => Response): Promise<{ url: string; asked: string[] }> {
  const asked: string[] = [];
  const fetch = async (request: Request): Promise<Response> => {
    const url = new URL(request.url);
    asked.push(`${url.pathname} ${request.headers.get("authorization")}`);
    return answer(url);
  };
  const listener = await network.listenHttp({ host: "127.0.0.1", port: 0 }, { fetch });
  onTestFinished(() => listener.close());
  return { url: `http://127.0.0.1:${listener.port}`, asked };
}

const COMMANDS = [
  "health --admin-url URL",
  "health --url URL",
  "topics --admin-url URL",
  "admin --admin-url URL tenants delete acme",
  "send orders x --url URL",
  "tail orders --until-end --url URL",
  "explain orders billing --admin-url URL",
  "move --cancel --admin-url URL",
];

it.each(COMMANDS)("%s stays below the path of the URL", async (command) => {
  const { url, asked } = await serve(() => Response.json({ reason: "no" }, { status: 403 }));
  await runCli(...command.replace("URL", `${url}/staging/`).split(" "));
  expect(new Set(asked.map((path) => path.split("/")[1]))).toEqual(new Set(["staging"]));
});

it.each(COMMANDS)("%s does not follow a redirect to a sign-in page", async (command) => {
  const signIn = await serve(() => new Response("<html>"));
  const { url } = await serve(() => Response.redirect(`${signIn.url}/login`, 307));
  const result = await runCli(...command.replace("URL", `${url} --token a.b.c`).split(" "));
  expect(result).toEqual([1, expect.stringContaining("may be a sign-in page")]);
  expect(signIn.asked).toEqual([]);
});

it("the gateway stays below the path of the admin URL", async () => {
  const { url } = await serve(({ pathname }) => new Response(pathname));
  onTestFinished(killAll);
  const gateway = spawnCli(
    ...`gateway --json --port 0 --http-port 0 --url ${url.replace("http", "pulsar")} --admin-url ${url}/staging`.split(
      " ",
    ),
  );
  const { adminUrl } = JSON.parse(await gateway.line());
  const answer = await fetch(`${adminUrl}/admin/v2/tenants/acme`, { method: "DELETE" });
  expect(await answer.text()).toBe("/staging/admin/v2/tenants/acme");
  expect((await fetch(`${adminUrl}/admin/..%2F..%2Fadmin/v2/tenants`)).status).toBe(400);
});

it("keeps the token of one path from the cluster at another", async () => {
  const { url, asked } = await serve(() => new Response("ok"));
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("PULSEWIRE_ADMIN_URL", `${url}/prod`);
  vi.stubEnv("PULSEWIRE_TOKEN", "a.b.c");
  for (const path of ["/prod/", "/staging", ""]) await runCli("health", "--admin-url", url + path);
  expect(asked.map((line) => line.endsWith("a.b.c"))).toEqual([true, false, false]);
});

it.each([
  ["AuthenticationOAuth2StandardAuthzServer", undefined, "/.well-known/oauth-authorization-server/realm"],
  ["AuthenticationOAuth2", "/.well-known/own", "/.well-known/own/realm"],
])("%s with the metadata path %s asks %s", async (plugin, wellKnownMetadataPath, expected) => {
  const { url, asked } = await serve(({ origin }) => Response.json({ token_endpoint: origin, access_token: "t" }));
  const privateKey = 'data:,{"client_id":"a","client_secret":"b"}';
  const parameters = JSON.stringify({ issuerUrl: `${url}/realm`, privateKey, wellKnownMetadataPath });
  await runCli("health", "--admin-url", url, "--auth-plugin", plugin, "--auth-params", parameters);
  expect(asked).toEqual([`${expected} null`, "/ null", "/admin/v2/brokers/health Bearer t"]);
});

it("derives the admin URL only from a WebSocket URL with the path of a server", async () => {
  await using root = await startRunningCluster();
  const host = root.adminUrl.replace("http", "ws");
  expect(await runCli("health", "--url", `${host}/ws/binary`)).toEqual([0, "ok"]);
  expect(await runCli("health", "--url", `${host}/staging/ws/binary`)).toEqual([
    1,
    expect.stringContaining("Add --admin-url"),
  ]);
});
