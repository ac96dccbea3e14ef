import { TopicName } from "@pulsewire/protocol";
import { AUTH_ACTIONS, type AuthPolicies } from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { requireAccess } from "../admin-permission.ts";
import { topicExists } from "../targets/existing-topic.ts";
import { omit, withPermissions } from "./permissions.ts";
import { choice, listOf, object, text } from "./values.ts";

interface TopicPermission {
  topic: string;
  role: string;
  actions: AuthPolicies["namespace_auth"][string];
}

const permission = listOf(object({ topic: [text], role: [text], actions: [listOf(choice(AUTH_ACTIONS)), []] }));

/** Grants permissions on several topics of a namespace. The client must administer the tenant. */
export function grantOnTopics(call: AdminCall): Promise<void> {
  return change(call, (roles, { role, actions }) => ({ ...roles, [role]: actions }));
}

export function revokeOnTopics(call: AdminCall): Promise<void> {
  return change(call, (roles, { role }) => omit(roles, role));
}

type Roles = AuthPolicies["namespace_auth"];

async function change(call: AdminCall, update: (roles: Roles, permission: TopicPermission) => Roles): Promise<void> {
  const { context, server, c } = call;
  const given = permission((await call.json()) ?? [], "The body") as unknown as TopicPermission[];
  if (given.some(({ topic, role }) => topic === undefined || role === undefined)) {
    throw new AdminError(400, "Each permission needs a topic and a role");
  }
  const topics = given.map(({ topic }) => TopicName.parse(topic));
  const [first] = topics;
  if (first === undefined || topics.some(({ namespace }) => namespace !== first.namespace)) {
    throw new AdminError(400, "The namespace should be the same");
  }
  const [tenant = ""] = first.namespace.split("/");
  await requireAccess(server.authorizer, c.env, "ADMINISTER", { type: "tenant", name: tenant });
  for (const topic of context.settings.allowAclChangesOnNonExistentTopics ? [] : topics) {
    if (!(await topicExists(context, topic))) throw new AdminError(404, `Topic ${topic} not found`);
  }
  await context.resources.namespaces.update(first.namespace, (policies) =>
    withPermissions(policies, ({ destination_auth }) => {
      const all = { ...destination_auth };
      given.forEach((item, i) => {
        const name = String(topics[i]);
        all[name] = update(all[name] ?? {}, item);
      });
      return { destination_auth: all };
    }),
  );
}
