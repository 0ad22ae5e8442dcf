/**
 * The live picture of one node's processes. It fills its container from left to right, and on a page it draws a crash as arrows.
 *
 * Keys: Up and Down move through the items, Left to the parent, Right to the first child. Enter or Space selects or unfolds.
 * Invariant: the focus stays on the tree and `aria-activedescendant` names the item, so items may vanish under it.
 */
import { type KeyboardEvent, type ReactNode, useId, useMemo, useRef, useState } from "react";
import { listedUpTo } from "#beam/base/index.ts";
import type { Relation } from "#worker/assigns/supervision.ts";
import type { SupervisionAssigns } from "#worker/assigns/views.ts";
import { Button } from "../../widgets/button.tsx";
import { useContainerSize } from "../../widgets/use-container-size.ts";
import { ARROW_WORDS, type CrashArrow, CrashArrows, describeArrows, routeCrash } from "./crash-arrows.tsx";
import { RELATION_WORDS } from "./row-messages.ts";
import { chooseCrashRoute, labelProcess } from "./tree-entries.ts";
import { layOutToFit } from "./tree-fit.ts";
import type { FoldOptions } from "./tree-fold.ts";
import {
  BOX_PX,
  backlogPx,
  countText,
  type PlacedItem,
  type RelationLine,
  routeRelations,
  splitRelations,
  type TreeLayout,
} from "./tree-layout.ts";
import "./process-tree.css";
import "./tree-columns.css";

interface ProcessTreeProps extends Pick<FoldOptions, "node" | "subject" | "isSelected" | "isCompact"> {
  readonly assigns: SupervisionAssigns;
  readonly onSelect: (id: string) => void;
  /** Any other key, with the current row. Return true if it was used. */
  readonly onKey?: (key: string, id: string) => boolean;
  /** Called for a count of processes that are too many to list here. */
  readonly onUnlisted?: () => void;
}

/** What the process at the other end of a line is to the subject. */
const LEGEND: Readonly<Record<Relation["kind"], string>> = {
  link: "linked to",
  monitors: "monitored by",
  monitored_by: "monitors",
};

const FATES = [
  ["loss", "would stop"],
  ["forecast", "would restart"],
] as const;

const SHAPES = [
  ["supervisor", "supervisor"],
  ["worker", "worker"],
  ["more", "a folded process"],
] as const;

/** The room of a folded process's dot, as in the style sheet. */
const DOT_PX = 9;
/** Rows that one press unfolds. */
const UNFOLDED = 25;

/** The text tokens grow on a projector and in a presentation, and the boxes must grow with them. */
function readTextScale(element: Element | null): number {
  const token = element && getComputedStyle(element).getPropertyValue("--text-m");
  return (Number.parseFloat(token ?? "") || 14) / 13;
}

export function ProcessTree(props: ProcessTreeProps): ReactNode {
  const { assigns, node, subject, isSelected, isCompact, onSelect, onUnlisted } = props;
  const ref = useRef<HTMLDivElement>(null);
  const size = useContainerSize(ref, true);
  const [opened, setOpened] = useState<readonly string[]>([]);
  const layout = useMemo(
    () =>
      size &&
      layOutToFit(
        assigns,
        { node, subject, isSelected, isCompact, opened },
        size,
        readTextScale(ref.current),
      ),
    [assigns, node, subject, isSelected, isCompact, opened, size],
  );
  const relations = isSelected && assigns.focus?.row === subject ? (assigns.focus?.relations ?? []) : [];
  const { drawn, named } = splitRelations(layout, node, relations);
  const lines = layout === null ? [] : routeRelations(layout, subject, drawn);
  const route = chooseCrashRoute(assigns, props);
  const arrows = layout === null ? [] : routeCrash(layout, route);
  const subjectRow = assigns.rows[subject ?? ""];
  const isForecast = route?.isForecast === true;
  const onPress = ({ id, shape, folded }: PlacedItem): void => {
    if (folded.length > 0) setOpened([...opened, ...folded.slice(0, UNFOLDED)]);
    if (shape !== "more") onSelect(id);
    else if (folded.length === 0) onUnlisted?.();
  };
  const fold = (): void => {
    setOpened([]);
    ref.current?.querySelector<HTMLElement>("[role=tree]")?.focus();
  };
  return (
    <div className="card process-tree" ref={ref} data-columns={layout?.boxPx !== undefined}>
      {layout?.items.length === 0 && !isCompact && (
        <p className="process-tree-empty">{`${node} ${assigns.rows[node]?.state === "down" ? "is down" : "has no process yet"}.`}</p>
      )}
      {layout !== null && layout.items.length > 0 && (
        <Items
          {...props}
          {...{ layout, arrows, onPress }}
          width={Math.max(layout.width, ...[...lines, ...arrows].map(({ right }) => right))}
        >
          <path d={layout.edges} />
          {layout.path && <path d={layout.path} className="process-path" />}
          {layout.links !== "" && <path d={layout.links} data-relation="link" />}
          {lines.map(({ kind, path }) => (
            <path key={kind} d={path} data-relation={kind} />
          ))}
          <CrashArrows {...{ arrows, isForecast }} />
        </Items>
      )}
      <div className="control-row process-tree-legend">
        {layout && (
          <Legend
            {...{ layout, lines, named, arrows, isForecast }}
            subject={subjectRow && labelProcess(subjectRow)}
          />
        )}
        {opened.length > 0 && <Button onPress={fold}>Fold</Button>}
      </div>
      {arrows.length > 0 && <p className="visually-hidden">{describeArrows(arrows, isForecast)}</p>}
    </div>
  );
}

interface LegendProps {
  readonly layout: TreeLayout;
  readonly lines: readonly RelationLine[];
  /** The relations that have no line. */
  readonly named: readonly Relation[];
  readonly arrows: readonly CrashArrow[];
  readonly isForecast: boolean;
  readonly subject: string | undefined;
}

function Legend({
  layout: { items, links, boxPx },
  lines,
  named,
  arrows,
  isForecast,
  subject,
}: LegendProps): ReactNode {
  const shapes =
    boxPx === undefined ? [] : SHAPES.filter(([shape]) => items.some((item) => item.shape === shape));
  return (
    <>
      {shapes.map(([shape, text]) => (
        <span key={shape} data-key={shape}>
          {text}
        </span>
      ))}
      {isForecast && arrows.length > 0 && <span data-key="forecast">{`if ${subject} crashes`}</span>}
      {arrows
        .filter(({ labelAt }) => labelAt === undefined)
        .map(({ kind }) => (
          <span key={kind} data-arrow={kind}>
            {ARROW_WORDS[kind]}
          </span>
        ))}
      {FATES.filter(([tone]) => items.some((item) => item.fate && item.tone === tone)).map(([tone, text]) => (
        <span key={tone} data-tone={tone}>
          {text}
        </span>
      ))}
      {links !== "" && <span data-relation="link">link</span>}
      {lines
        .filter(({ kind }) => kind !== "link" || links === "")
        .map(({ kind }) => (
          <span key={kind} data-relation={kind}>
            {`${LEGEND[kind]} ${subject}`}
          </span>
        ))}
      {Array.from(
        Map.groupBy(named, ({ kind }) => kind),
        ([kind, others]) => (
          <p key={kind} aria-hidden="true">{`${RELATION_WORDS[kind]} ${listedUpTo(
            3,
            others.map(({ label }) => label),
          )}`}</p>
        ),
      )}
    </>
  );
}

interface ItemsProps extends Pick<ProcessTreeProps, "subject" | "onKey"> {
  readonly layout: TreeLayout;
  readonly arrows: readonly CrashArrow[];
  readonly width: number;
  readonly onPress: (item: PlacedItem) => void;
  /** The lines behind the items. */
  readonly children: ReactNode;
}

function Items({ layout, arrows, width, subject, onPress, onKey, children }: ItemsProps): ReactNode {
  const { items, height, boxPx } = layout;
  const prefix = useId();
  const [movedTo, setMovedTo] = useState<string | undefined>(undefined);
  const find = (id: string | null | undefined): PlacedItem | undefined =>
    items.find((item) => item.id === id);
  const active = find(movedTo) ?? find(subject) ?? (items[0] as PlacedItem);
  const elementId = ({ id }: PlacedItem): string => `${prefix}${encodeURIComponent(id)}`;
  const takesPart = (item: PlacedItem): boolean =>
    subject?.startsWith(`${item.id}/`) === true ||
    arrows.some(({ kind, from }) => kind === "restart" && from === item);
  const press = (item: PlacedItem): void => {
    setMovedTo(item.shape === "more" ? item.folded[0] : undefined);
    onPress(item);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || (event.shiftKey && event.key.startsWith("Arrow")))
      return;
    const target = neighbour(event.key, active, items);
    if (target !== null) {
      setMovedTo(target.id);
      document.getElementById(elementId(target))?.scrollIntoView({ block: "nearest", inline: "nearest" });
    } else if (event.key === "Enter" || event.key === " ") press(active);
    else if (onKey?.(event.key, active.id) !== true) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      role="tree"
      tabIndex={0}
      aria-label="Supervision tree"
      aria-activedescendant={elementId(active)}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const item = find((target as Element).closest("[data-node]")?.getAttribute("data-node"));
        if (item !== undefined) press(item);
      }}
    >
      <div style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true">
          {children}
        </svg>
        {items.map((item) => (
          <Item
            key={item.id}
            item={item}
            id={elementId(item)}
            isActive={item === active}
            boxPx={boxPx && (item.id === subject || takesPart(item) ? boxPx : heightOf(item, boxPx))}
            isOnPath={takesPart(item)}
            repeatsNote={
              boxPx === undefined &&
              item.tone !== undefined &&
              item.fate === undefined &&
              item.backlog === 0 &&
              item.note === find(item.parent)?.note
            }
            isSubject={item.id === subject}
          />
        ))}
      </div>
    </div>
  );
}

/** A worker with nothing but its name is lower than a supervisor. */
function heightOf({ shape, note, foldedCount }: PlacedItem, boxPx: number): number {
  return shape === "worker" && note === "" && foldedCount === 0 ? Math.round(0.66 * boxPx) : boxPx;
}

interface ItemProps {
  readonly item: PlacedItem;
  readonly id: string;
  readonly isActive: boolean;
  /** A branch that shares one fate says so once, at its top. */
  readonly repeatsNote: boolean;
  readonly isSubject: boolean;
  /** It is above the subject, or restarts it. */
  readonly isOnPath: boolean;
  /** The height of a box in a layout in columns. */
  readonly boxPx: number | undefined;
}

function Item({ item, id, isActive, isSubject, isOnPath, boxPx, repeatsNote }: ItemProps): ReactNode {
  const { x, y, width, label, note, notePx, fate, backlog, children, folded, foldedCount } = item;
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the tree keeps the focus and names its active descendant.
    <div
      id={id}
      role="treeitem"
      aria-level={item.level}
      aria-selected={isSubject}
      aria-expanded={children.length > 0 || (folded.length > 0 ? false : undefined)}
      data-node={item.id}
      data-shape={item.shape}
      data-tone={item.tone}
      data-fate={fate}
      data-note-below={item.isNoteBelow}
      data-active={isActive}
      data-path={isOnPath}
      style={{ left: x, top: y - (boxPx ?? BOX_PX) / 2, height: boxPx }}
    >
      <span className="process-box" style={{ width }} title={label} translate="no">
        <span>
          <bdi dir="ltr">{item.shortLabel ?? label}</bdi>
        </span>
        {countText(item)}
      </span>{" "}
      {backlog > 0 && !item.isNoteBelow && (
        <span className="process-backlog" style={{ width: backlogPx(backlog) }} />
      )}
      {note !== "" && (
        <span
          className={repeatsNote ? "visually-hidden" : "process-note"}
          style={{
            maxWidth: Number.isFinite(notePx) ? notePx : undefined,
            minWidth: item.isNoteBelow && !repeatsNote ? width : undefined,
          }}
          title={note}
        >
          {note}
        </span>
      )}
      {boxPx !== undefined && note === "" && foldedCount > 0 && (
        <span
          className="process-dots"
          style={{ width: DOT_PX * Math.min(foldedCount, Math.floor(width / DOT_PX) - 3) }}
        />
      )}
      {fate !== undefined && <span className="visually-hidden">{` ${fate}`}</span>}
    </div>
  );
}

/** Where a navigation key leads, which at an edge is the same item; null for any other key. */
function neighbour(key: string, from: PlacedItem, items: readonly PlacedItem[]): PlacedItem | null {
  const index = items.indexOf(from);
  const targets: Readonly<Record<string, PlacedItem | undefined>> = {
    ArrowDown: items[index + 1],
    ArrowUp: items[index - 1],
    ArrowLeft: items.find(({ id }) => id === from.parent),
    ArrowRight: items.find(({ parent }) => parent === from.id),
    Home: items[0],
    End: items.at(-1),
  };
  return Object.hasOwn(targets, key) ? (targets[key] ?? from) : null;
}
