/** The part of a large supervision tree that shows one restart, and the sentence about it. */

import { groupBy, listed, pluralize } from "../../../engine/base/index.ts";
import type { Failover } from "../../../host/assigns/supervision.ts";
import type { SupervisionAssigns, SupervisionRow } from "../../../host/assigns/views.ts";
import type { TopicOutcome } from "../../picture/topic.tsx";
import { type Lane, restartOutcome, type TreeProcess } from "./restart-lanes.ts";

/** Siblings on each side of an affected process, to show that they kept running. */
const NEIGHBOURS = 2;

type Tree = Pick<SupervisionAssigns, "order" | "rows">;

const parentOf = (id: string): string => id.slice(0, id.lastIndexOf("/"));

/** The `affected` rows with their ancestors, descendants and nearest siblings. */
export function partAround({ order, rows }: Tree, affected: readonly string[]): readonly TreeProcess[] {
  const ids = [...order];
  // A temporary child leaves the tree when it exits.
  for (const id of new Set(affected))
    if (rows[id] === undefined && ids.includes(parentOf(id)))
      ids.splice(ids.indexOf(parentOf(id)) + 1, 0, id);
  const parent = (id: string): string | null => (rows[id] === undefined ? parentOf(id) : rows[id].parent);
  const children = groupBy(ids, parent);
  const kept = new Set<string | null>();
  const below = new Set<string | null>(affected);
  for (const id of ids) if (below.has(id) || below.has(parent(id))) below.add(id);
  for (const id of new Set(affected)) {
    const siblings = children.get(parent(id)) ?? [];
    const at = siblings.indexOf(id);
    for (const sibling of siblings.slice(Math.max(0, at - NEIGHBOURS), at + NEIGHBOURS + 1))
      kept.add(sibling);
    for (let above = parent(id); above; above = parent(above)) kept.add(above);
  }
  // Children of a dynamic supervisor are numbered, which says nothing where the name is unique.
  const bare = (text: string): string => text.replace(/ (\d+|<n[\d.]+>)$/, "");
  const namesakes = groupBy(ids, bare);
  const shortLabel = (id: string, label: string): string =>
    namesakes.get(bare(id))?.length === 1 ? bare(label) : label;
  return ids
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

function failoverText({ atUs, children, nodes }: Failover): string {
  const who = children.length > 2 ? `${children.length} processes` : listed(children);
  return `The distributed supervisor restarted ${who} on ${listed(nodes)} at ${(atUs / 1e6).toFixed(2)}\u00a0s.`;
}

/** The restart that is drawn, and a failover, which spans nodes and so has no place in one tree. */
function restartsOutcome(assigns: SupervisionAssigns, lanes: readonly Lane[]): TopicOutcome {
  const { order, rows, restart, failover, orphans } = assigns;
  if (restart !== null && lanes.length > 0) {
    const drawn = restartOutcome(lanes, restart, ` on ${lanes[0]?.label}`);
    const isNewer = failover !== undefined && failover.atUs > restart.atUs;
    return isNewer ? { ...drawn, text: `${drawn.text} ${failoverText(failover)}` } : drawn;
  }
  const loose = orphans.length === 0 ? "" : ` Processes without a supervisor: ${orphans.length}.`;
  const quiet = `No recent restart among ${pluralize(order.filter((id) => rows[id]?.pid).length, "supervised process", "supervised processes")}.`;
  return { tone: "neutral", text: `${failover === undefined ? quiet : failoverText(failover)}${loose}` };
}

export function supervisionOutcome(assigns: SupervisionAssigns, lanes: readonly Lane[]): TopicOutcome {
  const down = assigns.order.filter((id) => assigns.rows[id]?.state === "down");
  const outcome = restartsOutcome(assigns, lanes);
  if (down.length === 0) return outcome;
  const text = `${down.join(", ")} ${down.length === 1 ? "is" : "are"} down, supervisors included. ${outcome.text}`;
  return { tone: outcome.tone === "bad" ? "bad" : "warning", text };
}
