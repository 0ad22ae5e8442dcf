/** The editor's changes to a tree. Each result is read again, so it is valid or says why not. */

import { err, type Result } from "#beam/base/index.ts";
import { readTree } from "./read-tree.ts";
import { type ProcessSpec, processesOf, type SupervisorSpec, type Tree } from "./tree.ts";
import { nameOf, unusedName } from "./tree-names.ts";

/** A new id is also put into the dependencies on it. */
export function updateProcess(
  tree: Tree,
  id: string,
  change: Readonly<Record<string, unknown>>,
): Result<Tree> {
  const newId = nameOf(String(change["id"] ?? id));
  if (newId !== id && idsOf(tree).has(newId)) return err(`there is already a process named ${newId}`);
  return rewrite(tree, (spec) => {
    const own = spec.id === id ? ({ ...spec, ...change, id: newId } as ProcessSpec) : spec;
    if (own.type !== "worker") return own;
    return { ...own, dependsOn: own.dependsOn.map((name) => (name === id ? newId : name)) };
  });
}

export function newChildId(tree: Tree, type: ProcessSpec["type"]): string {
  return unusedName(type === "worker" ? "Worker" : "Supervisor", idsOf(tree));
}

export function addChild(tree: Tree, parentId: string, type: ProcessSpec["type"]): Result<Tree> {
  const child = { id: newChildId(tree, type), ...(type === "supervisor" && { children: [] }) } as ProcessSpec;
  return rewrite(tree, (spec) =>
    spec.id === parentId && spec.type === "supervisor"
      ? { ...spec, children: [...spec.children, child] }
      : spec,
  );
}

/** With its subtree, and all dependencies on either. */
export function removeProcess(tree: Tree, id: string): Result<Tree> {
  const removed = processesOf(tree).find(({ spec }) => spec.id === id);
  const gone = removed === undefined ? new Set<string>() : idsOf(removed.spec);
  return rewrite(tree, (spec) =>
    spec.type === "worker"
      ? { ...spec, dependsOn: spec.dependsOn.filter((name) => !gone.has(name)) }
      : { ...spec, children: spec.children.filter((child) => child.id !== id) },
  );
}

/** Swaps a child with the sibling before or after it. */
export function moveProcess(tree: Tree, id: string, by: -1 | 1): Result<Tree> {
  return rewrite(tree, (spec) => {
    if (spec.type === "worker") return spec;
    const from = spec.children.findIndex((child) => child.id === id);
    const [moved, other] = [spec.children[from], spec.children[from + by]];
    if (moved === undefined || other === undefined) return spec;
    return { ...spec, children: spec.children.with(from, other).with(from + by, moved) };
  });
}

function rewrite(tree: Tree, change: (spec: ProcessSpec) => ProcessSpec): Result<Tree> {
  const visit = (spec: ProcessSpec): ProcessSpec =>
    change(spec.type === "supervisor" ? { ...spec, children: spec.children.map(visit) } : spec);
  return readTree(visit(tree) as SupervisorSpec);
}

function idsOf(spec: ProcessSpec): ReadonlySet<string> {
  return new Set(processesOf(spec).map((placed) => placed.spec.id));
}
