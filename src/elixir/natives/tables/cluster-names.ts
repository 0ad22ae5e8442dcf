/** Recognises the ETS tables in which `:global`, Horde and Swarm keep their names, and reports their changes to observers. */

import { type Context, Pid, reportName, type Term } from "#beam/kernel/index.ts";
import { isCons, isTuple, moduleText, type Treap, type Tuple } from "../../terms/kinds.ts";

interface Layout {
  readonly registry: string;
  readonly pidIn: (row: Tuple) => Term;
}

type Branch = NonNullable<Treap>;

const HORDE_PREFIX = "keys_";

export function layoutOf(table: string): Layout | undefined {
  if (table === "global_names") return { registry: ":global", pidIn: ([, pid]) => pid };
  if (table === "swarm_registry") return { registry: "Swarm", pidIn: ([, , pid]) => pid };
  if (!table.startsWith(HORDE_PREFIX)) return undefined;
  // A row of a Horde.Registry is `{key, member, {pid, value}}`.
  return {
    registry: moduleText(table.slice(HORDE_PREFIX.length)),
    pidIn: ([, , entry]) => isTuple(entry) && entry[0],
  };
}

/**
 * For each of two versions of a tree, the keys of the branches that it does not share with the other, by their buckets.
 * Branches are opened in order of priority, so a shared subtree is reached from both sides before either opens it.
 */
function unsharedRows(versions: readonly [Treap, Treap]): readonly Map<Term, Term>[] {
  const rows = versions.map(() => new Map<Term, Term>());
  const pending = new Map<Branch, number>();
  const reach = (branch: Treap, side: number): void => {
    if (branch !== null && !pending.delete(branch)) pending.set(branch, side);
  };
  versions.forEach(reach);
  // Nothing is shared with an empty table, so any order will do.
  const isAnyOrder = versions.includes(null);
  while (pending.size > 0) {
    const due = isAnyOrder ? pending : [[...pending].reduce((a, b) => (b[0][2] > a[0][2] ? b : a))];
    for (const [branch, side] of due) {
      const [key, bucket, , left, right] = branch;
      pending.delete(branch);
      rows[side]?.set(bucket, key);
      reach(left, side);
      reach(right, side);
    }
  }
  return rows;
}

/**
 * Reports the names that processes of this node have got or lost between two versions of a table.
 * It uses no function of lists or of the term order, because those count as the caller's work and would change the run.
 */
export function reportClusterNames(
  ctx: Context,
  table: string,
  tableOwner: Pid,
  versions: readonly [before: Treap, after: Treap],
): void {
  const layout = layoutOf(table);
  if (layout === undefined) return;
  const rows = unsharedRows(versions);
  for (const [side, own] of rows.entries())
    for (const [bucket, key] of own) {
      if (rows[1 - side]?.has(bucket) || !isCons(bucket) || bucket.size !== 1) continue;
      const pid = layout.pidIn(bucket.tree as Tuple);
      if (pid instanceof Pid && pid.node === tableOwner.node)
        reportName(ctx, {
          kind: "global",
          registry: layout.registry,
          key,
          pid,
          isHeld: side === 1,
          tableOwner,
        });
    }
}
