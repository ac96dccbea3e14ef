import type { Operation } from "../../packages/server/src/admin/operation.ts";

const HEAD = `# Admin REST API

The server answers the admin requests of Apache Pulsar 4.2, so \`pulsar-admin\` and the admin clients of other languages work
with it. [Administration](../guides/admin.md) introduces the client of this project.

Errors have the status codes of Pulsar and the body \`{"reason": "…"}\`. As in Pulsar, some errors for a missing or malformed
body are plain text, and a wrong method gets status 405 without a body. An operation or option that the server does not support
has status 501 and says why. A body that is nested more than 1,000 levels deep gets status 400.

The column *permission* shows what \`authorizationEnabled\` requires: an action on the topic, namespace or tenant in the path. Only
administrators of the cluster can use operations for a *super user*. *anyone* means that the path requires no
permission. Some requests need more than the column shows:

| request | also requires |
|---|---|
| grantPermissionsOnTopics, revokePermissionsOnTopics, getAntiAffinityNamespaces | ADMINISTER on the tenant in the body or the query |
| getTransactionMetadata for a transaction of another role | super user |
| Offload policies with a folder or an endpoint other than those of the server's settings | super user |
| Creating a shadow topic | CONSUME on its source |

A \`+\` in the name of a topic in a path is a space, as in Pulsar. Write \`%2B\` for a plus sign.

A stored message is returned with its key, properties and producer name in headers. A key or name with characters outside
Latin-1 is percent-encoded there. With \`textsInBody=true\` (Pulsewire only), the body contains these three unchanged as JSON and
then the payload, each after its length as a big-endian 32-bit integer. The admin client uses this form.

Paths that begin with \`/admin/v2/persistent\` also exist for \`/admin/v2/non-persistent\`. Only the latter has
\`GET /{tenant}/{namespace}/{bundle}\` (getListFromBundle, namespace GET_BUNDLE). The requests below \`/api/v1\` are in
[Storage](storage.md) and [Stuck subscriptions](../guides/troubleshooting.md#stuck-subscriptions).
`;

/** Returns the documentation of all operations as Markdown. */
export function operationPage(operations: readonly Operation[]): string {
  const shown = operations.filter(({ path }) => !path.startsWith("/admin/v2/non-persistent/"));
  const supported = shown.filter(({ action }) => typeof action !== "string");
  const others = shown.filter(({ action }) => typeof action === "string");
  const sections = [...grouped(supported, resourceOf)].map(
    ([resource, rows]) =>
      `\n## \`${shorten(resource)}\`\n\n| path | method | operation | permission |\n|---|---|---|---|\n${rows.map(rowOf).join("")}`,
  );
  const reasons = [...grouped(others, ({ action }) => String(action))].map(
    ([reason, rows]) =>
      `| ${reason} | ${[...new Set(rows.map((row) => `\`${placeOf(row, supported)}\``))].join(", ")} |\n`,
  );
  return `${HEAD}${sections.join("")}\n## Not supported\n\n| reason | paths |\n|---|---|\n${reasons.join("")}`;
}

/** Returns the beginning of a path up to the resource, such as `/admin/v2/tenants`. */
function resourceOf({ path }: Operation): string {
  return path.split("/").slice(0, 4).join("/");
}

/** Returns the path of an unsupported operation, or of its whole resource if none of the operations are supported. */
function placeOf(operation: Operation, supported: readonly Operation[]): string {
  const resource = resourceOf(operation);
  return supported.some((other) => resourceOf(other) === resource) ? shorten(operation.path) : `${resource}/*`;
}

function shorten(path: string): string {
  return path.replaceAll(/:(\w+)/g, "{$1}");
}

function rowOf(operation: Operation): string {
  const path = shorten(operation.path.slice(resourceOf(operation).length)) || "/";
  return `| \`${path}\` | ${operation.method} | ${operation.name} | ${operation.permission} |\n`;
}

function grouped<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}
