/** The two arrows of a crash in the live tree: the exit signal to the process's parent, and the restart from whoever starts it again. */
import type { ReactNode } from "react";
import type { Point } from "../geometry.ts";
import type { CrashRoute } from "./tree-entries.ts";
import type { PlacedItem, TreeLayout } from "./tree-layout.ts";

export interface CrashArrow {
  readonly kind: "exit" | "restart";
  readonly from: PlacedItem;
  readonly to: PlacedItem;
  readonly path: string;
  readonly head: string;
  /** The middle of its label. Without room for one, the legend names the arrow. */
  readonly labelAt: Point | undefined;
  readonly right: number;
}

export const ARROW_WORDS = { exit: "1. exit signal", restart: "2. restart" } as const;

/** The length of an arrow's head, and how far the label is from its line. */
const [HEAD_PX, LABEL_PX] = [9, 14];
const BEND_PX = 20;

/** The head's tip is at `x`, and `direction` is 1 if it points to the right. */
const headPath = ({ x, y }: Point, direction: number): string =>
  `M${x - direction * HEAD_PX} ${y - 6}L${x} ${y}L${x - direction * HEAD_PX} ${y + 6}`;

/** A restart that runs to the right and turns up into the process. Undefined if anything is in its way. */
function routeFromBelow(from: PlacedItem, to: PlacedItem, layout: TreeLayout): CrashArrow | undefined {
  const { boxPx, items } = layout;
  const isBlocked = items.some(({ level, y }) => level === to.level && y > to.y);
  if (boxPx === undefined || from.level !== to.level - 1 || from.y <= to.y || isBlocked) return undefined;
  const [x, y] = [(to.x + to.right) / 2, to.y + boxPx / 2 + 4];
  const bend = Math.min(BEND_PX, (from.y - y) / 2);
  return {
    ...{ kind: "restart", from, to, right: 0 },
    path: `M${from.right + 3} ${from.y}H${x - bend}q${bend} 0 ${bend} ${-bend}V${y}`,
    head: `M${x - 6} ${y + HEAD_PX}L${x} ${y}L${x + 6} ${y + HEAD_PX}`,
    labelAt: { x: (from.right + to.x) / 2, y: from.y + LABEL_PX },
  };
}

/** `side` is -1 for an arrow above the tree's edge, and 1 for one below it. */
function routeArrow(
  kind: CrashArrow["kind"],
  [from, to]: readonly [PlacedItem, PlacedItem],
  layout: TreeLayout,
  side: -1 | 1,
): CrashArrow {
  const isColumns = layout.boxPx !== undefined;
  const offset = side * Math.round((layout.boxPx ?? 18) / 4);
  const isBeside = (upper: PlacedItem, lower: PlacedItem): boolean =>
    upper.isInner && lower.parent === upper.id;
  const isDirect = isColumns ? from.level !== to.level : isBeside(from, to) || isBeside(to, from);
  // In a list, the children of an inner item are in the way, so its arrow runs between two lines.
  const yOf = ({ y, isInner }: PlacedItem): number =>
    isInner && !isColumns && !isDirect ? y - layout.linePx / 2 : y + offset;
  const [fromY, toY] = [yOf(from), yOf(to)];
  if (isDirect) {
    const direction = Math.sign(to.level - from.level);
    const [fromX, toX] = direction > 0 ? [from.right + 3, to.x - 4] : [from.x - 3, to.right + 4];
    const head = headPath({ x: toX, y: toY }, direction);
    if (!isColumns) {
      const path = `M${fromX} ${fromY}H${fromX + 4 * direction}V${toY}H${toX}`;
      return { kind, from, to, labelAt: undefined, right: 0, path, head };
    }
    const x = (fromX + toX) / 2 - HEAD_PX;
    const path = `M${fromX} ${fromY}C${x} ${fromY} ${x} ${toY} ${toX - direction * 2 * HEAD_PX} ${toY}H${toX}`;
    const labelAt = { x, y: (fromY + toY) / 2 + (fromY === toY ? side * LABEL_PX : 0) };
    return { kind, from, to, labelAt, right: 0, path, head };
  }
  const between = layout.items.filter(
    ({ y, level }) => (y - from.y) * (y - to.y) <= 0 && (!isColumns || level === to.level),
  );
  const right = Math.max(...between.map((item) => item.right)) + (kind === "exit" ? 18 : 28);
  const path = `M${from.right + 3} ${fromY}H${right}V${toY}H${to.right + 4}`;
  return { kind, from, to, right, labelAt: undefined, path, head: headPath({ x: to.right + 4, y: toY }, -1) };
}

export function routeCrash(layout: TreeLayout, route: CrashRoute | undefined): readonly CrashArrow[] {
  const find = (id: string | null | undefined) => layout.items.find((item) => item.id === id);
  const crashed = find(route?.row);
  if (crashed === undefined) return [];
  const [parent, restarter] = [find(crashed.parent), find(route?.restarter)];
  const fromBelow = restarter && routeFromBelow(restarter, crashed, layout);
  return [
    ...(parent ? [routeArrow("exit", [crashed, parent], layout, fromBelow ? 1 : -1)] : []),
    ...(restarter && restarter !== crashed
      ? [fromBelow ?? routeArrow("restart", [restarter, crashed], layout, 1)]
      : []),
  ];
}

export function CrashArrows(props: {
  readonly arrows: readonly CrashArrow[];
  readonly isForecast: boolean;
}): ReactNode {
  return props.arrows.map(({ kind, path, head, labelAt }) => (
    <g key={kind} data-arrow={kind} data-forecast={props.isForecast}>
      <path d={path} />
      <path d={head} />
      {labelAt && <text {...labelAt}>{ARROW_WORDS[kind]}</text>}
    </g>
  ));
}

/** The arrows in sentences, for those who cannot see them. */
export function describeArrows(arrows: readonly CrashArrow[], isForecast: boolean): string {
  const [goes, restarts] = isForecast ? ["would go", "would start"] : ["went", "started"];
  return arrows
    .map(({ kind, from, to }) =>
      kind === "exit"
        ? `An exit signal ${goes} from ${from.label} to ${to.label}.`
        : `${from.label} ${restarts} ${to.label} again.`,
    )
    .join(" ");
}
