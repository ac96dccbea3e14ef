import { profileOf } from "../../broker/settings/profiles.ts";
import type { AdminCall } from "../admin-call.ts";
import type { Operation } from "../operation.ts";

const TOPIC = "/admin/v2/persistent/:tenant/:namespace/:topic";

/** The routes below a topic that every broker of Pulsar answers itself, as `METHOD /rest`. */
const ANY_BROKER = /^(GET|PUT|POST) .*[pP]artition|^\w+ \/(permissions|policies|internal-info|backlog$)/;

/** Returns whether only the owner of the topic in the path may answer a request. */
export function needsOwner({ method, path }: Operation, { context, c }: AdminCall): boolean {
  if (!profileOf(context.settings).redirectsToOwner || !c.env.reachesOtherBrokers) return false;
  return (
    context.brokers.length > 1 && path.startsWith(TOPIC) && !ANY_BROKER.test(`${method} ${path.slice(TOPIC.length)}`)
  );
}

/** Returns a redirect to the owner of the topic in the path, or undefined if no other broker owns it. */
export async function redirectToOwner({ context, c, topic }: AdminCall): Promise<Response | undefined> {
  // A partitioned topic has no owner, and only its partitions are stored.
  if (!(await context.resources.topics.exists(topic))) return undefined;
  const owner = await context.lookup(topic);
  const { protocol, pathname, search } = new URL(c.req.url);
  const base = protocol === "https:" ? owner.webServiceUrlTls : owner.webServiceUrl;
  if (owner.brokerId === c.env.brokerId || base === undefined) return undefined;
  return c.redirect(base + pathname + search, 307);
}
