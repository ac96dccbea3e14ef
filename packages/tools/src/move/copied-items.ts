import { ifExists } from "@pulsewire/workbench/admin/requests";
import type { Changes } from "./changes.ts";
import { type CopiedItem, type CreatedTenant, describeItem, removeItem } from "./copied-item.ts";
import { type MovedNamespace, storedTopics } from "./inventory.ts";
import { writeState } from "./move-state.ts";
import type { Sides } from "./sides.ts";
import { isUnusedCopy } from "./unused-copy.ts";

const PARTS_OF_TOPICS: readonly CopiedItem[0][] = ["schema", "property", "policy", "subscription"];

/**
 * Remembers what the runs of a move have copied from a namespace. If something is deleted in the source, the next run also
 * removes it from the target. What the target had before the move stays.
 */
export class CopiedItems {
  readonly #sides: Sides;
  readonly #namespace: string;
  readonly #owners: ReadonlySet<string>;
  /** The items that earlier runs have copied, as JSON. */
  readonly #before: Set<string>;
  readonly #now = new Set<string>();

  constructor(sides: Sides, { name, state, topics }: MovedNamespace) {
    this.#sides = sides;
    this.#namespace = name;
    this.#owners = new Set([name, ...topics.map((topic) => topic.name), ...storedTopics(topics)]);
    const items = state?.stage === "copying" ? state.items : [];
    this.#before = new Set(items.map((item) => JSON.stringify(item)));
    // Earlier versions stored all properties as one item. Its removal would also remove those of the target.
    this.#before.delete(JSON.stringify(["policy", name, "properties"]));
  }

  /** Whether an earlier run has copied an item. */
  has(item: CopiedItem | CreatedTenant): boolean {
    return this.#before.has(JSON.stringify(item));
  }

  /** Notes that the source has an item. Set `isNew` if the target lacked the item before this run. */
  note(item: CopiedItem | CreatedTenant, isNew: boolean): void {
    if (isNew || this.has(item)) this.#now.add(JSON.stringify(item));
  }

  /**
   * Such an item is deleted with the copy of its topic, or stays with it. A copy that is in use needs its subscriptions
   * and policies to keep its messages.
   */
  #belongsToDeletedTopic([kind, owner]: CopiedItem): boolean {
    return PARTS_OF_TOPICS.includes(kind) && !this.#owners.has(owner);
  }

  /** Removes the items of some kinds that the source no longer has from the target, and stores the others. */
  async removeMissing(changes: Changes, kinds: readonly CopiedItem[0][]): Promise<void> {
    const { source, target, targetAlias } = this.#sides;
    for (const text of [...this.#before]) {
      const item = JSON.parse(text) as CopiedItem;
      if (this.#now.has(text) || !kinds.includes(item[0])) continue;
      if (item[0] === "topic" && !(await isUnusedCopy(this.#sides, item[1]))) {
        changes.report.say(`  keep ${describeItem(item)} in the target, where it is in use`);
      } else if (!this.#belongsToDeletedTopic(item)) {
        await changes.attempt(`remove ${describeItem(item)}, which was deleted in the source`, () =>
          ifExists(removeItem(target, this.#namespace, item)),
        );
      }
      this.#before.delete(text);
    }
    if (changes.isDryRun) return;
    const items = [...this.#before.union(this.#now)].map((text) => JSON.parse(text) as CopiedItem);
    await writeState(source, this.#namespace, { stage: "copying", target: targetAlias, items });
  }
}
