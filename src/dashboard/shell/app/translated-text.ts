/**
 * Keeps React working under a browser's Translate, which replaces text nodes with `<font>` elements. React still holds the
 * old nodes, so it would throw when it removes one, and update figures that are no longer on the page.
 *
 * An element gets its own children back as soon as React changes one of them, and the browser then translates it again.
 * Elements that were not translated are left as they are.
 */

const CHILD_METHODS = ["appendChild", "insertBefore", "removeChild"] as const;

/** The children that each translated element had before. */
const originalChildren = new WeakMap<Node, readonly Node[]>();
const originalParent = new WeakMap<Node, Node>();

export function watchTranslation(root: Node): void {
  const textChanges = new MutationObserver((records) => {
    for (const { target } of records) {
      const parent = originalParent.get(target);
      if (parent !== undefined && target.parentNode !== parent) restoreChildren(parent);
    }
  });
  new MutationObserver((records) => {
    for (const [parent, children] of childrenBeforeTranslation(records)) {
      originalChildren.set(parent, children);
      interceptChanges(parent);
      for (const text of children.filter((child) => child.nodeType === Node.TEXT_NODE)) {
        originalParent.set(text, parent);
        textChanges.observe(text, { characterData: true });
      }
    }
  }).observe(root, { childList: true, subtree: true });
}

/** Chromium also inserts a `<font>` when the user types over coloured text. The editor repairs that itself. */
function isInEditor(node: Node): boolean {
  return node instanceof Element && node.closest("[contenteditable]") !== null;
}

/** Undoes the records on a copy of each newly translated element's children. A translation may also join and reorder them. */
function childrenBeforeTranslation(records: readonly MutationRecord[]): ReadonlyMap<Node, readonly Node[]> {
  const found = new Map<Node, Node[]>();
  for (const { target, addedNodes } of records)
    for (const { nodeName } of addedNodes)
      if (nodeName === "FONT" && !originalChildren.has(target) && !isInEditor(target))
        found.set(target, [...target.childNodes]);
  if (found.size === 0) return found;
  for (const { target, addedNodes, removedNodes, previousSibling } of [...records].reverse()) {
    const children = found.get(target);
    children?.splice(
      previousSibling === null ? 0 : children.indexOf(previousSibling) + 1,
      addedNodes.length,
      ...removedNodes,
    );
  }
  return found;
}

function interceptChanges(parent: Node): void {
  for (const name of CHILD_METHODS)
    Object.defineProperty(parent, name, {
      configurable: true,
      value(...args: [Node, Node?]): unknown {
        // A translator that runs among the page's scripts calls these methods too.
        if (!args.some((node) => node?.nodeName === "FONT")) restoreChildren(parent);
        return Reflect.apply(Node.prototype[name], parent, args);
      },
    });
  Object.defineProperty(parent, "textContent", {
    configurable: true,
    get: (): unknown => Reflect.get(Node.prototype, "textContent", parent),
    set(text: string): void {
      restoreChildren(parent);
      parent.textContent = text;
    },
  });
}

function restoreChildren(parent: Node): void {
  const children = originalChildren.get(parent);
  if (children === undefined) return;
  originalChildren.delete(parent);
  for (const name of [...CHILD_METHODS, "textContent"]) Reflect.deleteProperty(parent, name);
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
  // A child that is in its place is not moved, because that would take its focus away.
  for (const [index, child] of children.entries())
    if (parent.childNodes[index] !== child) parent.insertBefore(child, parent.childNodes[index] ?? null);
}
