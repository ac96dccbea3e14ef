// Generates the grants, properties and policies of a move, and a target that rejects or ignores some of them.
import * as fc from "fast-check";
import { expect } from "vitest";
import { full, NAMESPACE, oneIn, oneOf, several, TOPICS } from "./uneven-cluster.ts";

const resourceOf = (admin, owner) => (owner === NAMESPACE ? admin.namespaces : admin.topics);
const pathOf = (owner) => `/admin/v2/${owner === NAMESPACE ? `namespaces/${owner}` : owner.replace("://", "/")}`;

const grant = (role) => ({
  route: `permissions/${role}`,
  words: `allow ${role} to [a-z, ]+ on`,
  set: (admin, owner, value) => resourceOf(admin, owner).grant(owner, role, ["consume", "produce"].slice(value)),
  remove: (admin, owner) => resourceOf(admin, owner).revoke(owner, role),
  async get(admin, owner) {
    const { namespace_auth, destination_auth } = (await admin.namespaces.get(NAMESPACE)).auth_policies;
    return (owner === NAMESPACE ? namespace_auth : destination_auth[owner])?.[role]?.toSorted();
  },
});

const policy = (name) => ({
  route: name,
  words: `set the policy ${name} of`,
  set: (admin, owner, value) => resourceOf(admin, owner).setPolicy(owner, name, [100, 1000][value]),
  remove: (admin, owner) => resourceOf(admin, owner).removePolicy(owner, name),
  get: (admin, owner) => resourceOf(admin, owner).getPolicy(owner, name),
});

/** `route` follows the owner in a request, and `words` precede it in the output. */
const KINDS = [
  grant("app"),
  grant("app-eu"),
  {
    route: "properties",
    words: "set the properties of",
    set: (admin, owner, value) => admin.request("PUT", `${pathOf(owner)}/properties`, { body: { team: `t${value}` } }),
    remove: (admin, owner) =>
      owner === NAMESPACE
        ? admin.request("DELETE", `${pathOf(owner)}/property/team`)
        : admin.request("DELETE", `${pathOf(owner)}/properties`, { query: { key: "team" } }),
    get: async (admin, owner) => (await admin.request("GET", `${pathOf(owner)}/properties`))?.team,
  },
  policy("maxConsumersPerSubscription"),
  { ...policy("maxSubscriptionsPerTopic"), waitsForSwitch: true },
];

const setting = fc.record({
  value: oneOf(0, 0, 0, 1, undefined),
  answer: oneOf("accepted", "accepted", "accepted", "rejected", "rejected", "ignored"),
  isRemoved: oneIn(3),
});
/** A setting of each kind for each owner. The owners get them in any order. */
export const movedSettings = fc.record({
  owners: fc.shuffledSubarray([NAMESPACE, ...TOPICS.map(full)], { minLength: TOPICS.length + 1 }),
  rows: several(several(setting, KINDS.length, KINDS.length), TOPICS.length + 1, TOPICS.length + 1),
  ignoresSome: oneIn(3),
});

const labelsOf = (settings) => settings.map(({ owner, route }) => `${owner} ${route}`).sort();

/** The settings of the source, and what must have become of them. */
export class MovedSettings {
  /** Whether the target gives the generated answers, or accepts everything. */
  isPicky = true;

  constructor(source, target, { owners, rows, ignoresSome }) {
    const exists = (owner) => owner === NAMESPACE || source.topics.some(({ name }) => name === owner);
    const all = owners.filter(exists).flatMap((owner, row) =>
      rows[row].map(({ answer, ...own }, index) => ({
        ...{ ...KINDS[index], ...own, owner },
        answer: answer === "ignored" && !ignoresSome ? "accepted" : answer,
      })),
    );
    Object.assign(this, { source, target, all });
  }

  async set() {
    for (const { set, owner, value } of this.all) if (value !== undefined) await set(this.source.admin, owner, value);
  }

  /** Removes some settings from the source, which an earlier run has copied. */
  async removeSome() {
    for (const own of this.all.filter(({ isRemoved, value }) => isRemoved && value !== undefined)) {
      await own.remove(this.source.admin, own.owner);
      own.value = undefined;
      const isTopicGrant = own.route.startsWith("perm") && own.owner !== NAMESPACE;
      const hasCopy = isTopicGrant && (await own.get(this.target.admin, own.owner)) !== undefined;
      this.source.acted("a revoked grant on a topic", hasCopy);
    }
  }

  /** Returns the settings to which the target gives an answer, before or after the clients move. */
  answered(answer, hasSwitched) {
    const isDue = (own) => this.isPicky && own.value !== undefined && (hasSwitched || !own.waitsForSwitch);
    return this.all.filter((own) => isDue(own) && own.answer === answer);
  }

  intercept = ({ url, method }, pass) => {
    const { origin, pathname } = new URL(url);
    const isChange = this.isPicky && origin === this.target.adminUrl && ["PUT", "POST"].includes(method);
    const { answer } = this.all.find(({ owner, route }) => isChange && pathname === `${pathOf(owner)}/${route}`) ?? {};
    if (answer === "rejected") return Promise.resolve(Response.json({ reason: "on purpose" }, { status: 412 }));
    return answer === "ignored" ? Promise.resolve(new Response(null, { status: 204 })) : pass();
  };

  /** Compares what a run has reported with what differs between the clusters. */
  async expectFindings({ rejected, differences }, hasSwitched) {
    const { source, target } = this;
    const differing = [];
    for (const own of this.all.filter(({ waitsForSwitch }) => hasSwitched || !waitsForSwitch)) {
      const [wanted, copy] = await Promise.all([source, target].map(({ admin }) => own.get(admin, own.owner)));
      if (`${wanted}` !== `${copy}`) differing.push(own);
    }
    const named = (lines) =>
      lines.flatMap((line) => {
        const isNamed = ({ words, owner }) => new RegExp(`${words} ${RegExp.escape(owner)}(: | to |$)`).test(line);
        return this.all.some(isNamed) ? labelsOf(this.all.filter(isNamed)) : line;
      });
    const [refused, ignored] = ["rejected", "ignored"].map((answer) => this.answered(answer, hasSwitched));
    expect({
      differing: labelsOf(differing),
      rejected: named(rejected).sort(),
      differences: named(differences).sort(),
    }).toEqual({
      differing: labelsOf([...refused, ...ignored]),
      rejected: labelsOf(refused),
      differences: labelsOf(ignored),
    });
    const accepted = this.answered("accepted", hasSwitched);
    const precedes = (own) => (other) =>
      own.owner.startsWith(other.owner) &&
      own.route === other.route &&
      own.value === other.value &&
      this.all.indexOf(own) < this.all.indexOf(other);
    const grants = refused.filter(({ route }) => route.startsWith("perm"));
    source.acted(
      "a rejected grant before that of a shorter name",
      grants.some((own) => accepted.some(precedes(own))),
    );
    source.acted(
      "a rejection after the switch",
      refused.some(({ waitsForSwitch }) => waitsForSwitch),
    );
    source.acted("a change without an effect", ignored.length > 0);
  }
}
