/** The supervision tree of a diagnosis, with the hottest server and the calls that wait in its mailbox. */

import type { ReactNode } from "react";
import type { ServerLoad } from "#elixir/diagnosis/report.ts";
import type { Point } from "../../../parts/picture/geometry.ts";
import { Link } from "../../../parts/picture/links.tsx";
import { Pill } from "../../../parts/picture/panel.tsx";
import { Queue } from "../../../parts/picture/queue.tsx";
import { Badge, Box, Label, NodeShape } from "../../../parts/picture/shapes.tsx";
import { counted } from "../../../parts/widgets/words.ts";
import { CHARACTER, PlaceLink } from "./place-link.tsx";
import type { Crash, Report, TreeEntry } from "./report.ts";
import { shortName, tailOf } from "./wording.ts";

export const TREE_HEIGHT = 360;

const PADDING = 10;
const COLUMN_MIN = 60;
const COLUMN_ROOMY = 90;
const COLUMN_MAX = 120;
const ROOT_Y = 50;
const LEAF_Y = 168;
const HOT_Y = 282;
const RADIUS = 14;
const HOT_RADIUS = 22;
const CALLERS_DRAWN = 5;

interface TreeGeometry {
  readonly placed: readonly PlacedEntry[];
  readonly columnWidth: number;
  /** The entry of the hottest server; -1 if it is not in the tree. */
  readonly hot: number;
  readonly pointOf: (entry: PlacedEntry) => Point;
  /** The point under the name of this worker, if it is in the row of workers. */
  readonly below: (label: string | undefined) => Point | undefined;
}

export function treeGeometry(report: Report, crashes: readonly Crash[], width: number): TreeGeometry {
  const { tree } = report;
  const indexOf = (label: string | undefined): number => tree.findIndex((one) => one.label === label);
  const hot = indexOf(report.hot?.name);
  const starters = report.unsupervised.slice(0, 3).map(({ observed }) => indexOf(observed?.startedBy.name));
  const inner = width - 2 * PADDING;
  const wanted = [hot, indexOf(crashes.at(-1)?.label), ...starters];
  const { roots, columns } = layOutTree(tree, Math.floor(inner / COLUMN_MIN), wanted, hot);
  const placed = flattened(roots);
  const columnWidth = Math.min(COLUMN_MAX, inner / Math.max(1, columns));
  const left = (width - columns * columnWidth) / 2;
  const levels = Math.max(1, ...placed.map(({ shape, depth }) => (shape === "open" ? depth + 1 : 0)));
  const leafY = report.hot ? LEAF_Y : LEAF_Y + 40;
  const pointOf = ({ column, shape, depth, index }: PlacedEntry): Point => {
    const x = left + column * columnWidth;
    if (shape === "open") return { x, y: ROOT_Y + (depth * (leafY - ROOT_Y)) / levels };
    return { x, y: index === hot && shape === "worker" ? HOT_Y : leafY };
  };
  const below = (label: string | undefined): Point | undefined => {
    const entry = placed.find(({ index, shape }) => shape === "worker" && tree[index]?.label === label);
    if (entry === undefined || entry.index === hot) return undefined;
    return { x: pointOf(entry).x, y: leafY + (columnWidth < COLUMN_ROOMY ? 52 : 38) };
  };
  return { placed, columnWidth, hot, pointOf, below };
}

const leafName = (label: string): string => shortName(label).replace(/^[A-Z]\w*\./, "");

interface TreePanelProps {
  readonly report: Report;
  readonly crashes: readonly Crash[];
  readonly geometry: TreeGeometry;
  readonly width: number;
  /** Links that pass behind the processes. */
  readonly children: ReactNode;
}

export function TreePanel({ report, crashes, geometry, width, children }: TreePanelProps): ReactNode {
  const { placed, pointOf, columnWidth } = geometry;
  const { hot } = report;
  const hotEntry = placed.find(({ index, shape }) => index === geometry.hot && shape === "worker");
  const leaves = placed.filter((entry) => entry.shape !== "open" && entry !== hotEntry);
  const hasWideName = leaves.some(
    ({ index }) => leafName(report.tree[index]?.label ?? "").length * CHARACTER > columnWidth,
  );
  const last = crashes.at(-1);
  const hasStopped = crashes.some((crash) => crash.hasApplicationStopped);
  const tone = hasStopped ? "bad" : "accent";
  const edges = placed.flatMap((parent) => {
    const { x, y } = pointOf(parent);
    return parent.children.map(pointOf).map((child) => `M${x} ${y}v21H${child.x}V${child.y}`);
  });
  return (
    <Box at={{ x: 1, y: 1 }} width={width - 2} height={TREE_HEIGHT - 2} tone={tone} fill="pale">
      <Label at={{ x: PADDING, y: 17 }} anchor="start" size={14} tone={tone}>
        <tspan fontWeight={700}>Supervision tree</tspan>
        <tspan fontSize={13}>{hasStopped ? "\u2002has stopped" : "\u2002restarted after a crash"}</tspan>
      </Label>
      {children}
      <path className="picture-link" data-tone="quiet" strokeWidth={1.5} d={edges.join("")} />
      {placed.length === 0 && (
        <Label at={{ x: width / 2, y: 120 }} tone="neutral">
          {report.failures.length === 0 ? "This project starts no supervisor." : "No supervisor is running."}
        </Label>
      )}
      {placed.map((entry) => {
        const own = report.tree[entry.index] as TreeEntry;
        const hasNoticed = entry.shape !== "rest" && last?.noticed.includes(own.label) === true;
        const common = { at: pointOf(entry), label: own.label, hasNoticed };
        if (entry.shape === "open")
          return <Supervisor key={entry.index} {...common} room={entry.span * columnWidth - 8} />;
        const crash = last?.label === own.label && entry.shape !== "rest" ? last : undefined;
        const isLower = hasWideName && leaves.indexOf(entry) % 2 === 1;
        return entry === hotEntry ? null : (
          <Leaf
            key={entry.index}
            {...common}
            {...{ entry, crash, isLower, columnWidth, width, hasStopped }}
          />
        );
      })}
      {hot && <Hot server={hot} x={hotEntry ? pointOf(hotEntry).x : width - 50} width={width} />}
    </Box>
  );
}

interface ProcessProps {
  readonly at: Point;
  readonly label: string;
  readonly hasNoticed: boolean;
}

function Supervisor({ at, label, room, hasNoticed }: ProcessProps & { readonly room: number }): ReactNode {
  const length = Math.floor((room - 8) / 7.4);
  // The shape already says that it is a supervisor.
  const isLong = label.split(".").slice(-2).join(".").length > length;
  const text = tailOf(isLong ? label.replace(/\.Supervisor$/, "") : label, length);
  const width = Math.min(room, text.length * 7.4 + 20);
  return (
    <g>
      <Pill {...{ at, width, text }} />
      {hasNoticed && <Badge at={{ x: at.x + width / 2, y: at.y - 12 }} sign="alert" />}
    </g>
  );
}

interface LeafProps extends ProcessProps {
  readonly entry: PlacedEntry;
  readonly crash: Crash | undefined;
  readonly hasStopped: boolean;
  /** Names that are wider than a column take turns on two lines. */
  readonly isLower: boolean;
  readonly columnWidth: number;
  readonly width: number;
}

function Leaf(props: LeafProps): ReactNode {
  const { at, label, entry, crash, hasNoticed, isLower, columnWidth, width, hasStopped } = props;
  const isTight = columnWidth < COLUMN_ROOMY;
  const room = Math.min(isTight ? 2 * columnWidth - 12 : columnWidth, 2 * at.x, 2 * (width - at.x));
  const name = entry.shape === "rest" ? "more" : tailOf(leafName(label), Math.floor(room / CHARACTER));
  const count = (
    <Label at={entry.shape === "closed" ? { x: 19, y: 13 } : { x: 0, y: 0 }} size={12} isBold>
      {entry.shape === "rest" ? `+${entry.hidden}` : entry.hidden}
    </Label>
  );
  const tone = hasStopped || crash?.isBack === false ? "bad" : crash ? "good" : "accent";
  return (
    <g>
      {entry.shape === "closed" ? (
        <Box at={{ x: at.x - 19, y: at.y - 13 }} width={38} height={26} radius={6}>
          {entry.hidden > 0 && count}
        </Box>
      ) : entry.shape === "rest" ? (
        <NodeShape at={at} radius={RADIUS + 3}>
          {count}
        </NodeShape>
      ) : (
        <NodeShape
          at={at}
          radius={RADIUS}
          tone={tone}
          fill={hasStopped ? "down" : crash ? "solid" : "tint"}
        />
      )}
      <Label at={{ x: at.x, y: at.y + (isTight && isLower ? 43 : 28) }} size={12} tone="neutral">
        {name}
      </Label>
      {crash && <Badge at={at} sign={crash.isBack ? "tick" : "cross"} />}
      {crash && (
        <Label at={{ x: at.x, y: at.y + 59 }} size={12} tone={tone} isBold>
          {crash.isBack ? "restarted" : "killed"}
        </Label>
      )}
      {hasNoticed && <Badge at={{ x: at.x + RADIUS, y: at.y - RADIUS }} sign="alert" />}
    </g>
  );
}

/** Its callers and its mailbox are to the left of `x`. */
function Hot(props: { readonly server: ServerLoad; readonly x: number; readonly width: number }): ReactNode {
  const { server, width } = props;
  const x = Math.max(props.x, 290);
  const [head, queueWidth] = [{ x: x - HOT_RADIUS - 18, y: HOT_Y }, 149];
  const [tailX, callersX] = [head.x - queueWidth, head.x - queueWidth - 54];
  const drawn = Math.min(CALLERS_DRAWN, server.callers);
  const callers = Array.from({ length: drawn }, (_, index) => HOT_Y + 17 * (index - (drawn - 1) / 2));
  const right = Math.min(width - PADDING, x + 60);
  return (
    <g>
      {x > props.x && <Link from={{ x: props.x, y: HOT_Y }} to={{ x, y: HOT_Y }} />}
      {callers.map((y) => (
        <g key={y}>
          <Link from={{ x: callersX, y }} to={{ x: tailX, y: HOT_Y }} width={1} />
          <NodeShape at={{ x: callersX, y }} radius={7} tone="warning" fill="tint" />
        </g>
      ))}
      <Label at={{ x: callersX, y: HOT_Y + 58 }} tone="neutral">
        {counted(server.callers, "caller")}
      </Label>
      <Label at={{ x: tailX, y: HOT_Y - 32 }} anchor="start" size={14} tone="bad" isBold>
        Hot GenServer
      </Label>
      <Queue
        head={head}
        width={queueWidth}
        count={server.queueMax}
        tone="bad"
        caption={counted(server.queueMax, "call waits", "calls wait")}
      />
      <Link from={head} to={{ x: x - HOT_RADIUS, y: HOT_Y }} tone="bad" hasArrow />
      <NodeShape at={{ x, y: HOT_Y }} radius={HOT_RADIUS} tone="bad" fill="tint" />
      <Label at={{ x: right, y: HOT_Y + 46 }} anchor="end" tone="bad" isBold>
        {tailOf(shortName(server.name), 26)}
      </Label>
      <PlaceLink place={server} at={{ x: right, y: HOT_Y + 63 }} anchor="end" width={right - callersX - 50} />
    </g>
  );
}

// Fits a supervision tree of any size into a few columns. What does not fit is folded into a count.

export interface PlacedEntry {
  /** In the given entries. Of a `rest`, that of the first entry which it stands for. */
  readonly index: number;
  /** `open` is a supervisor with its children below it. `rest` stands for the siblings that are left out. */
  readonly shape: "open" | "closed" | "worker" | "rest";
  /** How many processes it hides. */
  readonly hidden: number;
  readonly depth: number;
  /** Its middle and its width, in columns. */
  readonly column: number;
  readonly span: number;
  readonly children: readonly PlacedEntry[];
}

/** Supervisors below this depth stay closed. */
const OPEN_LEVELS = 3;
/** A supervisor's name needs this many columns. */
const OPEN_SPAN_MIN = 2;
/** A pool may have thousands of workers, of which a few are drawn. */
const CANDIDATES_MAX = 60;
const TOP = -1;

function parentsOf(entries: readonly TreeEntry[]): readonly number[] {
  const path: number[] = [];
  return entries.map(({ depth }, index) => {
    path[depth] = index;
    return path[depth - 1] ?? TOP;
  });
}

/**
 * `wanted` are shown before all others, as far as they fit. The branch of `last` goes to the right edge.
 * Returns the roots, and how many columns they take.
 */
export function layOutTree(
  entries: readonly TreeEntry[],
  columnsMax: number,
  wanted: readonly number[],
  last?: number,
): { readonly roots: readonly PlacedEntry[]; readonly columns: number } {
  const parents = parentsOf(entries);
  const below = Map.groupBy(entries.keys(), (index) => parents[index] ?? TOP);
  const pathTo = (index: number): number[] => (index < 0 ? [] : [...pathTo(parents[index] ?? TOP), index]);
  const sizes = entries.map(() => 1);
  for (const index of [...entries.keys()].reverse())
    if (parents[index] !== TOP) (sizes[parents[index] as number] as number) += sizes[index] as number;
  const lastPath = pathTo(last ?? TOP);

  const place = (shown: ReadonlySet<number>, parent: number, depth: number): PlacedEntry[] => {
    const all = below.get(parent) ?? [];
    const hidden = all.filter((index) => !shown.has(index));
    const rank = (index: number): number => (lastPath.includes(index) ? 1 : 0) + (shown.has(index) ? 0 : 0.5);
    const row = [...all.filter((index) => shown.has(index)), ...hidden.slice(0, 1)];
    let edge = 0;
    return row
      .sort((a, b) => rank(a) - rank(b))
      .map((index): PlacedEntry => {
        const isOpen = below.get(index)?.some((child) => shown.has(child)) === true;
        const inner = isOpen ? place(shown, index, depth + 1) : [];
        const span = isOpen ? Math.max(OPEN_SPAN_MIN, spanOf(inner)) : 1;
        const children = shifted(inner, edge + (span - spanOf(inner)) / 2);
        edge += span;
        const placed = { index, depth, column: edge - span / 2, span, children };
        if (!shown.has(index))
          return {
            ...placed,
            shape: "rest",
            hidden: hidden.reduce((sum, one) => sum + (sizes[one] ?? 0), 0),
          };
        if (isOpen) return { ...placed, shape: "open", hidden: 0 };
        const shape = entries[index]?.isSupervisor ? "closed" : "worker";
        return { ...placed, shape, hidden: (sizes[index] ?? 1) - 1 };
      });
  };

  // The whole tree is tried first, because a count takes the column of the last process that it would hide.
  const fits = (shown: ReadonlySet<number>): boolean => spanOf(place(shown, TOP, 0)) <= columnsMax;
  const candidates = [...entries.keys()]
    .filter((index) => (entries[index]?.depth ?? 0) <= OPEN_LEVELS)
    .sort((a, b) => (entries[a]?.depth ?? 0) - (entries[b]?.depth ?? 0));
  let shown: ReadonlySet<number> = new Set(candidates);
  if (!fits(shown)) {
    shown = new Set();
    for (const index of [...wanted, ...candidates.slice(0, CANDIDATES_MAX)]) {
      const more = new Set([...shown, ...pathTo(index).slice(0, OPEN_LEVELS + 1)]);
      if (fits(more)) shown = more;
    }
  }
  const roots = place(shown, TOP, 0);
  return { roots, columns: spanOf(roots) };
}

const spanOf = (row: readonly PlacedEntry[]): number => row.reduce((sum, { span }) => sum + span, 0);

const shifted = (row: readonly PlacedEntry[], by: number): PlacedEntry[] =>
  row.map((one) => ({ ...one, column: one.column + by, children: shifted(one.children, by) }));

export const flattened = (row: readonly PlacedEntry[]): PlacedEntry[] =>
  row.flatMap((one) => [one, ...flattened(one.children)]);
