/**
 * A tree drawn from left to right, as in Erlang's observer. Every node is rendered, so keep it to some hundreds.
 *
 * Keys: Up and Down move through the nodes, Left to the parent, Right to the first child, Enter or Space selects.
 * Invariant: focus stays on the tree and `aria-activedescendant` names the node, so nodes may vanish under it.
 */
import { type KeyboardEvent, type ReactNode, useId, useState } from "react";
import "./tree-diagram.css";

export interface TreeNode {
  readonly id: string;
  /** A node whose parent is null or not listed is a root. */
  readonly parent: string | null;
  readonly label: string;
  readonly icon?: ReactNode;
  /** A few words, below a parent or beside a leaf. */
  readonly note?: string | undefined;
  /** Colours the outline and the note. The note must say the same in words. */
  readonly tone?: "preview" | "warning" | "bad" | undefined;
}

export interface TreeDiagramProps {
  readonly label: string;
  /** Siblings are drawn in this order. */
  readonly nodes: readonly TreeNode[];
  readonly selected?: string | null;
  readonly onSelect?: (id: string) => void;
  /** A key or a click moved to this node. */
  readonly onMove?: (id: string) => void;
  readonly onHover?: (id: string | null) => void;
  /** Any other key, with the current node. Return true if it was used. */
  readonly onKey?: (key: string, id: string) => boolean;
}

type Children = ReadonlyMap<string | null, readonly TreeNode[]>;

export function TreeDiagram(props: TreeDiagramProps): ReactNode {
  const { label, nodes, selected, onSelect, onMove, onHover, onKey } = props;
  const prefix = useId();
  const [movedTo, setMovedTo] = useState<string | null>(null);
  const children = childrenByParent(nodes);
  const order = depthFirst(children, null);
  const active =
    order.find(({ id }) => id === movedTo) ?? order.find(({ id }) => id === selected) ?? order[0];
  const elementId = (id: string): string => `${prefix}${encodeURIComponent(id)}`;
  const move = (id: string): void => {
    setMovedTo(id);
    onMove?.(id);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (active === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const target = neighbour(event.key, active, order);
    if (target !== null) {
      move(target.id);
      document.getElementById(elementId(target.id))?.scrollIntoView({ block: "nearest" });
    } else if (event.key === "Enter" || event.key === " ") onSelect?.(active.id);
    else if (onKey?.(event.key, active.id) !== true) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const branches = (parent: string | null, level: number): ReactNode =>
    children.get(parent)?.map((node, index, siblings) => (
      <div key={node.id} className="diagram-branch">
        {/* biome-ignore lint/a11y/useFocusableInteractive: the tree keeps the focus and names its active descendant. */}
        <div
          id={elementId(node.id)}
          className="diagram-node"
          role="treeitem"
          aria-level={level}
          aria-posinset={index + 1}
          aria-setsize={siblings.length}
          aria-selected={node.id === selected}
          aria-expanded={children.has(node.id) || undefined}
          data-node={node.id}
          data-tone={node.tone}
          data-active={node === active}
        >
          <NodeContent node={node} />
        </div>
        {children.has(node.id) ? (
          <div className="diagram-children">{branches(node.id, level + 1)}</div>
        ) : null}
      </div>
    ));
  return (
    <div
      className="diagram"
      role="tree"
      tabIndex={0}
      aria-label={label}
      aria-activedescendant={active === undefined ? undefined : elementId(active.id)}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const id = nodeIdOf(target);
        if (id === null) return;
        move(id);
        onSelect?.(id);
      }}
      onPointerOver={(event) => event.pointerType !== "touch" && onHover?.(nodeIdOf(event.target))}
      onPointerLeave={() => onHover?.(null)}
    >
      {branches(null, 1)}
    </div>
  );
}

function NodeContent({ node }: { readonly node: TreeNode }): ReactNode {
  return (
    <>
      <span className="diagram-box">
        {node.icon}
        {node.label}
      </span>{" "}
      <span className="diagram-note">{node.note}</span>
    </>
  );
}

function nodeIdOf(target: EventTarget): string | null {
  return target instanceof Element
    ? (target.closest("[data-node]")?.getAttribute("data-node") ?? null)
    : null;
}

function childrenByParent(nodes: readonly TreeNode[]): Children {
  const ids = new Set(nodes.map(({ id }) => id));
  const children = new Map<string | null, TreeNode[]>();
  for (const node of nodes) {
    const parent = node.parent !== null && ids.has(node.parent) ? node.parent : null;
    children.set(parent, [...(children.get(parent) ?? []), node]);
  }
  return children;
}

function depthFirst(children: Children, parent: string | null): TreeNode[] {
  return (children.get(parent) ?? []).flatMap((node) => [node, ...depthFirst(children, node.id)]);
}

/** Where a navigation key leads, which at an edge is the same node; null for any other key. */
function neighbour(key: string, from: TreeNode, order: readonly TreeNode[]): TreeNode | null {
  const index = order.indexOf(from);
  const targets: Readonly<Record<string, TreeNode | undefined>> = {
    ArrowDown: order[index + 1],
    ArrowUp: order[index - 1],
    ArrowLeft: order.find(({ id }) => id === from.parent),
    ArrowRight: order.find(({ parent }) => parent === from.id),
    Home: order[0],
    End: order.at(-1),
  };
  return Object.hasOwn(targets, key) ? (targets[key] ?? from) : null;
}
