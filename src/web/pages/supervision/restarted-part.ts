/** The part of a large supervision tree that shows one restart, and the sentence about it. */

import type { SupervisionAssigns, SupervisionRow } from "../../../host/assigns/views.ts";
import type { TopicOutcome } from "../../picture/topic.tsx";
import { groupBy } from "./group-by.ts";
import { type Lane, restartOutcome, type TreeProcess } from "./restart-lanes.ts";

/** Siblings on each side of an affected process, to show that they kept running. */
const NEIGHBOURS = 2;

type Tree = Pick<SupervisionAssigns, "order" | "rows">;

const parentOf = (id: string): string => id.slice(0, id.lastIndexOf("/"));

/** The `affected` rows with their ancestors, descendants and nearest siblings. */
export function partAround({ order, rows }: Tree, affected: readonly string[]): readonly TreeProcess[] {
  const listed = [...order];
  // A temporary child leaves the tree when it exits.
  for (const id of new Set(affected))
    if (rows[id] === undefined && listed.includes(parentOf(id)))
      listed.splice(listed.indexOf(parentOf(id)) + 1, 0, id);
  const parent = (id: string): string | null => (rows[id] === undefined ? parentOf(id) : rows[id].parent);
  const children = groupBy(listed, parent);
  const kept = new Set<string | null>();
  const below = new Set<string | null>(affected);
  for (const id of listed) if (below.has(id) || below.has(parent(id))) below.add(id);
  for (const id of new Set(affected)) {
    const siblings = children.get(parent(id)) ?? [];
    const at = siblings.indexOf(id);
    for (const sibling of siblings.slice(Math.max(0, at - NEIGHBOURS), at + NEIGHBOURS + 1))
      kept.add(sibling);
    for (let above = parent(id); above; above = parent(above)) kept.add(above);
  }
  // Children of a dynamic supervisor are numbered, which says nothing where the name is unique.
  const bare = (text: string): string => text.replace(/ (\d+|<n[\d.]+>)$/, "");
  const namesakes = groupBy(listed, bare);
  const shortLabel = (id: string, label: string): string =>
    namesakes.get(bare(id))?.length === 1 ? bare(label) : label;
  return listed
    .filter((id) => kept.has(id) || below.has(id))
    .map((id) => {
      const {
        label = id.slice(id.lastIndexOf("/") + 1),
        kind,
        strategy = null,
        restart = null,
        state,
      } = rows[id] ?? {};
      return {
        ...{ id, parent: parent(id), label: shortLabel(id, label), strategy, restart },
        kind: kind === "node" || kind === "supervisor" ? kind : "worker",
        isRunning: state !== undefined && state !== "stopped" && state !== "down",
      };
    });
}

/** A worker whose crash shows a strategy at work: it takes a later sibling with it, and spares an earlier one. */
export function instructiveWorker({ order, rows }: Tree): SupervisionRow | undefined {
  const running = order.flatMap((id) => (rows[id]?.pid ? rows[id] : []));
  const workers = running.filter(({ kind }) => kind !== "supervisor");
  const siblings = groupBy(running, ({ parent }) => parent);
  const isInMiddle = (row: SupervisionRow): boolean =>
    rows[row.parent ?? ""]?.strategy === "rest_for_one" &&
    (siblings.get(row.parent) ?? []).slice(1, -1).includes(row);
  return workers.find(isInMiddle) ?? workers[0];
}

export function supervisionOutcome(assigns: SupervisionAssigns, lanes: readonly Lane[]): TopicOutcome {
  const { order, rows, restart, orphans } = assigns;
  const down = order.filter((id) => rows[id]?.state === "down");
  const loose = orphans.length === 0 ? "" : ` Processes without a supervisor: ${orphans.length}.`;
  const outcome: TopicOutcome =
    restart === null || lanes.length === 0
      ? {
          tone: "neutral",
          text: `No recent restart among ${order.filter((id) => rows[id]?.pid).length} supervised processes.${loose}`,
        }
      : restartOutcome(lanes, restart, ` on ${lanes[0]?.label}`);
  if (down.length === 0) return outcome;
  const text = `${down.join(", ")} ${down.length === 1 ? "is" : "are"} down, supervisors included. ${outcome.text}`;
  return { tone: outcome.tone === "bad" ? "bad" : "warning", text };
}
