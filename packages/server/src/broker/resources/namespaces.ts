import type { TopicName } from "@pulsewire/protocol";
import type { MetadataEvent, MetadataStore } from "../../metadata/metadata-store.ts";
import type { Policies } from "../policies/policies.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";

const PREFIX = "/admin/policies/";

/** The policies of a namespace as JSON, without its permissions. */
interface KnownPolicies {
  version: number;
  text: string;
}

/**
 * Namespaces and their policies, stored in `/admin/policies/<tenant>/<namespace>`. All methods reject with a
 * `ResourceError`.
 */
export class Namespaces {
  readonly #json: JsonResource<Policies>;

  constructor(store: MetadataStore) {
    this.#json = new JsonResource(store);
  }

  /** Returns the full names of a tenant's namespaces, such as `public/default`. */
  async list(tenant: string): Promise<string[]> {
    return (await this.#json.children(paths.tenant(tenant))).map((name) => `${tenant}/${name}`);
  }

  get(namespace: string): Promise<Policies | undefined> {
    return this.#json.get(paths.namespace(namespace));
  }

  exists(namespace: string): Promise<boolean> {
    return this.#json.exists(paths.namespace(namespace));
  }

  create(namespace: string, policies: Policies): Promise<void> {
    return this.#json.create(paths.namespace(namespace), policies);
  }

  /**
   * Replaces the policies with the result of `change`, which can be called more than once. Returns the new policies.
   */
  update(namespace: string, change: (policies: Policies) => Policies): Promise<Policies> {
    return this.#json.update(paths.namespace(namespace), change);
  }

  /** Removes the permissions on a single topic, so that a new topic with the same name does not have them. */
  async removeTopicPermissions(topic: TopicName): Promise<void> {
    const name = topic.toString();
    const before = await this.get(topic.namespace);
    if (!Object.hasOwn(before?.auth_policies?.destination_auth ?? {}, name)) return;
    await this.update(topic.namespace, (policies) => {
      const { auth_policies: permissions } = policies;
      if (permissions === undefined) return policies;
      const { [name]: _removed, ...others } = permissions.destination_auth;
      return { ...policies, auth_policies: { ...permissions, destination_auth: others } };
    });
  }

  delete(namespace: string): Promise<void> {
    return this.#json.delete(paths.namespace(namespace));
  }

  /** Calls `listener` with the full name of each namespace that is created, changed or deleted. */
  watch(listener: (namespace: string, event: MetadataEvent) => void): Disposable {
    return this.#json.watch(PREFIX, (event) => {
      const name = event.key.slice(PREFIX.length);
      if (name.includes("/")) listener(name, event);
    });
  }

  /** Like `watch`, but leaves out changes of permissions. A namespace also stores those of all its topics. */
  watchWithoutPermissions(listener: (namespace: string) => void): Disposable {
    const known = new Map<string, KnownPolicies>();
    return this.watch(async (namespace, { type, key }) => {
      if (type !== "modified") {
        known.delete(namespace);
        return listener(namespace);
      }
      const last = known.getOrInsertComputed(namespace, () => ({ version: Number.NaN, text: "" }));
      // After a failure, the listener reads the policies itself, and reports the error.
      const { value, version = Number.NaN } = (await this.#json.read(key).catch(() => undefined)) ?? {};
      const text = JSON.stringify({ ...value, auth_policies: undefined });
      // If this read has missed a version, a policy can have changed and changed back, and a topic can have loaded between.
      const isSame = text === last.text && (version === last.version || version === last.version + 1);
      Object.assign(last, { version, text });
      if (!isSame) listener(namespace);
    });
  }
}
