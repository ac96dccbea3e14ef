import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { SignJWT } from "jose";
import { expect, it } from "vitest";

const SECRET = new Uint8Array(32).fill(7);
const AUTHORIZATION = "org.apache.pulsar.broker.authorization";
const settings = {
  authenticationEnabled: true,
  authorizationEnabled: true,
  authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
  tokenSecretKey: `data:;base64,${Buffer.from(SECRET).toString("base64")}`,
  superUserRoles: "root",
};
const signed = (claims: Record<string, unknown>): Promise<string> =>
  new SignJWT(claims).setProtectedHeader({ alg: "HS256" }).sign(SECRET);

it.each([
  ["MultiRolesToken", "", { sub: "ann", roles: ["guest", "writer"] }, [true, false]],
  ["MultiRolesToken", "", { sub: "ann", roles: "root" }, [true, true]],
  ["MultiRolesToken", "", { sub: "root" }, [true, true]],
  ["MultiRolesToken", "", { sub: "writer", roles: ["guest"] }, [false, false]],
  ["MultiRolesToken", "sub", { sub: "ann", roles: ["root"] }, [false, false]],
  ["MultiRolesToken", "groups", { groups: ["guest", "root"] }, [true, true]],
  ["Pulsar", "groups", { groups: ["guest", "root"] }, [false, false]],
])(
  "%sAuthorizationProvider with the claim '%s' lets %j produce and list tenants: %j",
  async (name, claim, claims, can) => {
    const authorizationProvider = `${AUTHORIZATION}.${name}AuthorizationProvider`;
    const own = { ...settings, authorizationProvider, tokenAuthClaim: claim };
    await using cluster = await startCluster({ port: 0, httpPort: 0, settings: own });
    const adminWith = (token: string): PulsarAdmin =>
      new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication: tokenAuthentication(token) });
    const root = adminWith(await signed({ [claim || "sub"]: "root" }));
    await root.request("POST", "/admin/v2/namespaces/public/default/permissions/writer", { body: ["produce"] });
    const token = await signed(claims);
    await using client = new PulsarClient({
      serviceUrl: cluster.serviceUrl,
      authentication: tokenAuthentication(token),
    });
    const outcomes = await Promise.allSettled([client.createProducer({ topic: "t" }), adminWith(token).tenants.list()]);
    expect(outcomes.map(({ status }) => status === "fulfilled")).toEqual(can);
  },
);

it("another authorization provider prevents the start", async () => {
  const own = { ...settings, authorizationProvider: "com.example.Provider" };
  await expect(startCluster({ port: 0, httpPort: 0, settings: own })).rejects.toThrow("authorizationProvider must be");
});
