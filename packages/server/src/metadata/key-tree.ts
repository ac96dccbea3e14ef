import type { MetadataStat } from "./metadata-store.ts";

/** The value of a key. */
export interface StoredValue {
  value: Uint8Array;
  stat: MetadataStat;
  /** The session that owns an ephemeral key. */
  owner: number | undefined;
}

interface TreeNode {
  stored: StoredValue | undefined;
  children: Map<string, TreeNode>;
  /** The tree that may change this node. All other trees copy the node first. */
  owner: symbol;
}

/** Returns the parts of a key: `a` and `b` for `/a/b`. */
function namesOf(key: string): string[] {
  return key.split("/").filter((name) => name !== "");
}

/** Stores values by keys such as `/a/b`. A parent key such as `/a` then exists too, as a folder without a value. */
export class KeyTree {
  #root: TreeNode;
  #owner = Symbol("key tree");

  constructor() {
    this.#root = { stored: undefined, children: new Map(), owner: this.#owner };
  }

  /** Returns an independent copy. Both trees share all nodes, and copy a node only before they change it. */
  fork(): KeyTree {
    const copy = new KeyTree();
    copy.#root = this.#root;
    // Give up the nodes, because the copy uses them too.
    this.#owner = Symbol("key tree");
    return copy;
  }

  /** Returns an independent tree with the same keys, and a replacement for each value. */
  map(replace: (stored: StoredValue) => StoredValue): KeyTree {
    const tree = new KeyTree();
    const copy = ({ stored, children }: TreeNode): TreeNode => {
      const node: TreeNode = { stored: stored && replace(stored), children: new Map(), owner: tree.#owner };
      children.forEach((child, name) => void node.children.set(name, copy(child)));
      return node;
    };
    tree.#root = copy(this.#root);
    return tree;
  }

  get(key: string): StoredValue | undefined {
    return this.#find(key)?.stored;
  }

  set(key: string, stored: StoredValue): void {
    let node = this.#ownRoot();
    for (const name of namesOf(key)) node = this.#ownChild(node, name);
    node.stored = stored;
  }

  /** Deletes a value, and any parent folders that become empty. */
  delete(key: string): void {
    if (this.#find(key) === undefined) return;
    const names = namesOf(key);
    const path: TreeNode[] = [this.#ownRoot()];
    for (const name of names) path.push(this.#ownChild(path.at(-1) as TreeNode, name));
    (path.at(-1) as TreeNode).stored = undefined;
    for (let i = path.length - 1; i > 0; i--) {
      const node = path[i] as TreeNode;
      if (node.stored !== undefined || node.children.size > 0) return;
      (path[i - 1] as TreeNode).children.delete(names[i - 1] as string);
    }
  }

  /** Returns the sorted names directly below a key. */
  children(key: string): string[] {
    return [...(this.#find(key)?.children.keys() ?? [])].sort();
  }

  /** Returns all values with their keys. */
  *entries(): Iterable<[key: string, stored: StoredValue]> {
    const nodes: [string, TreeNode][] = [["", this.#root]];
    for (let next = nodes.pop(); next !== undefined; next = nodes.pop()) {
      const [key, { stored, children }] = next;
      if (stored !== undefined) yield [key, stored];
      for (const [name, child] of children) nodes.push([`${key}/${name}`, child]);
    }
  }

  #find(key: string): TreeNode | undefined {
    let node: TreeNode | undefined = this.#root;
    // Splitting the key would cost more than the search, which often ends early.
    for (let start = 0, end = 0; node !== undefined && start < key.length; start = end + 1) {
      end = key.indexOf("/", start);
      if (end < 0) end = key.length;
      if (end > start) node = node.children.get(key.slice(start, end));
    }
    return node;
  }

  #ownRoot(): TreeNode {
    this.#root = this.#own(this.#root);
    return this.#root;
  }

  /** Returns the child of a node that this tree owns. Creates the child if it does not exist. */
  #ownChild(node: TreeNode, name: string): TreeNode {
    const before = node.children.get(name);
    const child = before === undefined ? this.#newNode() : this.#own(before);
    if (child !== before) node.children.set(name, child);
    return child;
  }

  #own(node: TreeNode): TreeNode {
    if (node.owner === this.#owner) return node;
    return { stored: node.stored, children: new Map(node.children), owner: this.#owner };
  }

  #newNode(): TreeNode {
    return { stored: undefined, children: new Map(), owner: this.#owner };
  }
}
