/** The last restart as numbered steps in the part of the tree that it touched, and in full sentences. */
import type { ReactNode } from "react";
import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import { listed } from "#beam/base/index.ts";
import type { Failover, Restart } from "#worker/assigns/supervision.ts";
import type { SupervisionAssigns } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../page.ts";
import { useWidth } from "../../../parts/charts/use-width.ts";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { type Lane, lanesOf, type TreeProcess } from "../../../parts/picture/supervision/restart-lanes.ts";
import { RestartPicture } from "../../../parts/picture/supervision/restart-picture.tsx";
import { MARK_WORDS } from "../../../parts/picture/supervision/row-messages.ts";
import type { Subject } from "../../../parts/picture/supervision/use-subject.ts";
import { Button } from "../../../parts/widgets/button.tsx";

export function LastRestart(props: PageProps<"supervision"> & { readonly subject: Subject }): ReactNode {
  const { assigns, subject, select, playing, drawTimeUs } = props;
  const { restart, lanes, isFailover, lines } = restartToDraw(assigns, subject.id);
  const { ref, width } = useWidth<HTMLDivElement>();
  const forecast = Object.entries(assigns.preview?.marks ?? {}).map(([id, mark]) => [id, MARK_WORDS[mark]]);
  const event = isFailover ? undefined : assigns.crash?.event;
  return (
    <section className="supervisors-restart part-card" aria-label="Last restart">
      <details>
        <summary>Every exit and restart</summary>
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {event !== undefined && <Button onPress={() => select(event)}>Inspect the first exit</Button>}
      </details>
      <div ref={ref}>
        <PictureWidth value={width || null}>
          <RestartPicture
            {...{ lanes, restart, isFailover, playing, drawTimeUs }}
            forecast={Object.fromEntries(forecast)}
            chosen={subject.id}
            onChoose={subject.choose}
          />
        </PictureWidth>
      </div>
    </section>
  );
}

// The part of a large supervision tree that shows one restart, and the sentences about it.

/** Siblings on each side of an affected process, to show that they kept running. */
const NEIGHBOURS = 2;

type Tree = Pick<SupervisionAssigns, "order" | "rows" | "loose" | "crash">;

const parentOf = (id: string): string => id.slice(0, id.lastIndexOf("/"));

/** The `affected` rows with their ancestors, descendants and nearest siblings. */
function partAround(
  { order, loose = [], rows, crash }: Tree,
  affected: readonly string[],
): readonly TreeProcess[] {
  const exited = new Map(crash?.exited.map((exit) => [exit.id, exit]));
  const parent = (id: string): string | null =>
    (rows[id] ?? exited.get(id) ?? { parent: parentOf(id) }).parent;
  // A temporary child leaves the tree when it exits.
  const children = Map.groupBy(
    [...new Set([...order, ...loose.filter((id) => !rows[id]?.isIncidental), ...affected])],
    parent,
  );
  const depthFirst = (id: string | null): string[] =>
    (children.get(id) ?? []).flatMap((child) => [child, ...depthFirst(child)]);
  const ids = depthFirst(null);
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
  return ids
    .filter((id) => kept.has(id) || below.has(id))
    .map((id) => {
      const {
        label = exited.get(id)?.label ?? id.slice(id.lastIndexOf("/") + 1),
        kind = exited.get(id)?.kind,
        strategy = null,
        restart = null,
        state,
      } = rows[id] ?? {};
      return {
        ...{ id, parent: parent(id), label, strategy, restart },
        kind: kind === "node" || kind === "supervisor" ? kind : "worker",
        isRunning: state !== undefined && state !== "stopped" && state !== "down",
      };
    });
}

interface DrawnRestart {
  readonly restart: Restart | null;
  readonly lanes: readonly Lane[];
  readonly isFailover: boolean;
  /** The same in sentences. */
  readonly lines: readonly string[];
}

/** The newer of the last restart and the last failover between nodes, or else what a crash of `subject` would do. */
export function restartToDraw(assigns: SupervisionAssigns, subject?: string): DrawnRestart {
  const { rows, failover, crash, restart, preview } = assigns;
  // A failover that the crash itself has caused is a part of that crash.
  const successors = new Set(crash?.exited.map(({ id }) => rows[id]?.pid));
  const isNewer =
    failover !== undefined &&
    (restart === null ||
      (failover.atUs > restart.atUs &&
        failover.moves.some(({ pid, from, to }) => from !== to && !successors.has(pid))));
  const moved = isNewer ? failoverToDraw(assigns, failover) : undefined;
  if (moved !== undefined) return moved;
  const affected =
    restart?.steps.map(({ row }) => row) ?? [subject ?? [], Object.keys(preview?.marks ?? {})].flat();
  const all = lanesOf(partAround(assigns, affected), restart);
  // The ancestors above the highest supervisor that is involved would only say "running".
  const isBystander = ({ id }: Lane): boolean => {
    const [child, ...others] = all.filter(({ parent }) => parent === id);
    return child !== undefined && others.length === 0 && !affected.includes(child.id);
  };
  const lanes = all.slice(all.findIndex((lane) => !isBystander(lane)));
  const lines = crash?.lines ?? ["No recent crash."];
  return { restart, lanes, lines, isFailover: false };
}

/** Each child is drawn in the tree of its new node. Undefined if none of them runs any more. */
function failoverToDraw(tree: Tree, { atUs, moves }: Failover): DrawnRestart | undefined {
  const moveOf = (id: string) => moves.find(({ pid }) => pid === tree.rows[id]?.pid);
  const affected = tree.order.filter(moveOf);
  if (affected.length === 0) return undefined;
  const lanes = lanesOf(partAround(tree, affected), null).map((lane): Lane => {
    const { from, to } = moveOf(lane.id) ?? {};
    if (from === undefined) return lane;
    const end = { step: 1, word: from === to ? "stopped" : `${from} lost`, isOwn: false };
    return { ...lane, end, startStep: 2, caption: `a new copy on ${to} replaces the one on ${from}` };
  });
  const steps = affected.map((row) => ({ row, kind: "restarted" as const, reason: null, budget: null }));
  return {
    restart: { id: "failover", atUs, tookUs: 0, steps },
    lines: [failoverText({ atUs, moves })],
    lanes,
    isFailover: true,
  };
}

function failoverText({ atUs, moves }: Failover): string {
  const children = moves.map(({ child }) => child).sort();
  const nodes = [...new Set(moves.map(({ to }) => to))].sort(
    (a, b) => a.length - b.length || a.localeCompare(b),
  );
  const who = children.length > 2 ? `${children.length} processes` : listed(children);
  const time = formatExactSeconds(atUs);
  // A node restarts its own agents also without distributed supervision.
  if (moves.every(({ from, to }) => from === to)) return `${listed(nodes)} restarted ${who} at ${time}.`;
  return `The distributed supervisor restarted ${who} on ${listed(nodes)} at ${time}.`;
}
