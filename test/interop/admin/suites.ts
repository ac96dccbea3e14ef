import type { Exchange } from "./exchange.ts";

type Request = Omit<Exchange, "status">;

/** A file of recorded exchanges, and what must exist before they are repeated. */
export interface Suite {
  /** The name of the file, without its extension. */
  name: string;
  before: readonly Request[];
  /** Topics that contain ten messages. */
  filled?: readonly string[];
}

const put = (path: string, body?: unknown): Request => ({
  method: "PUT",
  path: `/admin/v2/${path}`,
  ...(body === undefined ? {} : { body: JSON.stringify(body) }),
});

const ACME = [put("tenants/acme", { adminRoles: [], allowedClusters: ["standalone"] }), put("namespaces/acme/app")];
const APP = "persistent/acme/app";

/** The suites, in the order in which they run on one cluster. */
export const SUITES: readonly Suite[] = [
  {
    name: "fresh-cluster",
    before: [
      ...ACME,
      put(`${APP}/parts/partitions`, 2),
      put(`${APP}/plain`),
      put(`${APP}/plain/subscription/sub`, "latest"),
      put(`${APP}/parts/subscription/sub`, "latest"),
    ],
  },
  { name: "policies", before: [...ACME, put("namespaces/acme/pol"), put("persistent/acme/pol/t")] },
  {
    name: "operations",
    before: [...ACME, put("persistent/acme/app/full"), put("persistent/acme/app/full/subscription/s", "earliest")],
    filled: ["persistent://acme/app/full"],
  },
  {
    name: "values",
    before: [
      ...ACME,
      put("namespaces/acme/values"),
      // The first topic of a cluster gets the ledger 0, which the requests take for that of another topic.
      ...["first", "t", "full"].map((topic) => put(`persistent/acme/values/${topic}`)),
      put("persistent/acme/values/full/subscription/s", "earliest"),
    ],
    filled: ["persistent://acme/values/full"],
  },
  { name: "shadow-topics", before: ACME },
  {
    name: "publishing",
    before: [
      put("persistent/public/default/parts/partitions", 2),
      ...["text", "json", "number"].map((topic) => put(`persistent/public/default/${topic}`)),
    ],
  },
];
