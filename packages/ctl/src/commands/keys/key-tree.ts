/** Keys by their parts. */
export interface KeyTree {
  /** The number of keys below. */
  count: number;
  readonly children: Map<string, KeyTree>;
}

/**
 * Splits names after each separator, which stays at the end of a part. One at the beginning is no level of its own:
 * `/app/port` has the parts `/app/` and `port`.
 */
export function keyTree(names: readonly string[], separator: string): KeyTree {
  const root = emptyTree();
  for (const name of names) {
    let node = root;
    for (let start = 0; start < name.length;) {
      const at = name.indexOf(separator, start + 1);
      const end = at < 0 ? name.length : at + separator.length;
      const part = name.slice(start, end);
      node.count++;
      const next = node.children.get(part) ?? emptyTree();
      node.children.set(part, next);
      node = next;
      start = end;
    }
  }
  return root;
}

/** Draws a tree, one line a part. At the last level, a part says how many keys are below it. */
export function* treeLines(tree: KeyTree, depthMax: number, indent = ''): Generator<string, void, undefined> {
  let left = tree.children.size;
  for (const [name, child] of tree.children) {
    const isLast = --left === 0;
    const isCut = depthMax <= 1 && child.count > 0;
    yield `${indent}${isLast ? '└── ' : '├── '}${name}${isCut ? ` (${child.count})` : ''}`;
    if (!isCut) yield* treeLines(child, depthMax - 1, `${indent}${isLast ? '    ' : '│   '}`);
  }
}

function emptyTree(): KeyTree {
  return { count: 0, children: new Map() };
}
