/**
 * A team as one picture: a row for each agent, and arrows for messages between them. It knows no domain; the caller draws what
 * a row holds. The rows are a list box, so one Tab stop and the arrow keys reach them all.
 */
import { type KeyboardEvent, memo, type ReactNode, useId } from "react";
import { type Canvas, type LegendEntry, Picture } from "../picture.tsx";
import { fitted, textWidth } from "../search/scales.ts";
import { AgentShape, Box, type Fill, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { Arrows, type RowArrow } from "./row-arrows.tsx";
import "./agent-rows.css";

export interface AgentRow {
  /** Arrows refer to the row by this id. An agent that runs on both sides of a partition has two rows, with different ids. */
  readonly id: string;
  /** Up to three characters. */
  readonly badge: string;
  /** The tooltip and the accessible name, which says all that the row shows. */
  readonly label: string;
  /** A `copy` is outlined with dashes. A `server` is no agent: it has a square badge, and cannot be selected. */
  readonly kind?: "copy" | "server" | undefined;
  /** The badge's colour. */
  readonly tone?: Tone | undefined;
  readonly fill?: Fill | undefined;
  readonly note?: { readonly text: string; readonly tone: Tone } | null | undefined;
  /** Shown in place of a missing note, where the picture is wide and the row is high enough. */
  readonly remark?: string;
  /** With it, the row is rendered again only when this text or its layout changes. It must cover all that the row and its body use. */
  readonly version?: string;
}

/** The room for a row's body or for the heading, with the origin at its top left. In a large team a row may be 1 unit high. */
export interface BodySize {
  readonly width: number;
  readonly height: number;
}

export interface AgentRowsProps<Row extends AgentRow> {
  readonly label: string;
  readonly description: string;
  readonly rows: readonly Row[];
  readonly arrows: readonly RowArrow[];
  readonly selected: string | null;
  readonly onSelect: (id: string) => void;
  readonly body: (row: Row, size: BodySize) => ReactNode;
  /** Above the bodies. */
  readonly heading?: (size: BodySize) => ReactNode;
  readonly headingHeight?: number;
  /** Above the arrows and badges, in two or three words. */
  readonly title?: string;
  readonly legend?: readonly LegendEntry[];
  /** The room for notes at the right, where the picture is wide. */
  readonly noteWidth?: number;
  /** The room for arrows and their texts at the left, where the picture is wide. */
  readonly arrowWidth?: number;
}

/** The props of a picture that has no animation. */
const STILL = { playing: false, drawTimeUs: (): number => 0 } as const;
const [WIDE, NARROW] = [
  { width: 720, height: 380 },
  { width: 340, height: 480 },
];
/** In an upright picture below this width, a note goes under its row's body. */
const NARROW_BELOW = 480;
const [HEADING_HEIGHT, NOTE_HEIGHT, ROW_MAX] = [28, 15, 56];
/** Padding below the last row, because the text of a thin row is higher than the row. */
const BOTTOM = 5;
/** In a lower row, two digits would overflow the shape of a badge. */
const SHAPE_HEIGHT_MIN = 23;
const NOTE_ORDER: readonly Tone[] = ["bad", "warning", "good", "accent"];

export function AgentRows<Row extends AgentRow>(props: AgentRowsProps<Row>): ReactNode {
  const { label, description, legend = [] } = props;
  return (
    <Picture {...{ label, description, legend }} wide={WIDE} narrow={NARROW} isFluid {...STILL}>
      {(canvas) => <Scene {...props} canvas={canvas} />}
    </Picture>
  );
}

interface Columns {
  readonly isNarrow: boolean;
  readonly badgeX: number;
  readonly bodyX: number;
  readonly bodyWidth: number;
  readonly width: number;
}

function columnsOf({ width, height }: Canvas, noteWidth = 190, arrowWidth = 89): Columns {
  const isNarrow = width < NARROW_BELOW && width < height;
  const badgeX = isNarrow ? 54 : width < 560 ? 72 : arrowWidth + 15;
  const bodyX = badgeX + (isNarrow ? 20 : 24);
  return {
    isNarrow,
    badgeX,
    bodyX,
    bodyWidth: width - bodyX - (isNarrow ? 4 : Math.min(noteWidth, 0.35 * width)),
    width,
  };
}

/** The rows that have room for their notes, and those that have room for their badges. */
function chooseLabelled(
  { rows, arrows, selected }: Pick<AgentRowsProps<AgentRow>, "rows" | "arrows" | "selected">,
  places: readonly RowPlace[],
  isFull: readonly boolean[],
): Record<"noted" | "badged", ReadonlySet<number>> {
  const indexes = [...rows.keys()];
  const urgencyOf = (index: number): number => {
    const urgency = NOTE_ORDER.indexOf(rows[index]?.note?.tone ?? "quiet");
    return rows[index]?.id === selected ? -1 : urgency < 0 ? NOTE_ORDER.length : urgency;
  };
  const withNote = indexes.filter((index) => rows[index]?.note).sort((a, b) => urgencyOf(a) - urgencyOf(b));
  const noted = withRoomForText(places, withNote);
  const ends = arrows.flatMap(({ from, to }) => (from === selected || to === selected ? [from, to] : []));
  const every = rows.length > 100 ? 20 : rows.length > 50 ? 10 : 1;
  const badged = withRoomForText(places, [
    ...indexes.filter((index) => isFull[index]),
    ...indexes.filter((index) => ends.includes(rows[index]?.id ?? "")),
    ...indexes.filter((index) => (index + 1) % every === 0),
  ]);
  return { noted, badged };
}

function Scene<Row extends AgentRow>(props: AgentRowsProps<Row> & { readonly canvas: Canvas }): ReactNode {
  const { canvas, rows, arrows, selected, onSelect, label, title, heading, body } = props;
  const { headingHeight = HEADING_HEIGHT } = props;
  const id = useId();
  const columns = columnsOf(canvas, props.noteWidth, props.arrowWidth);
  const chosen = rows.findIndex((row) => row.id === selected);
  const isFull = rows.map(({ kind }, index) => index === chosen || kind === "server");
  const places = placeRows(isFull, headingHeight, canvas.height - headingHeight - BOTTOM, ROW_MAX);
  const { noted, badged } = chooseLabelled(props, places, isFull);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = rowAfterKey(
      event.key,
      rows.filter(({ kind }) => kind !== "server"),
      selected,
    );
    if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    // These keys would also scroll the page and seek on the run's timeline.
    event.preventDefault();
    event.stopPropagation();
    onSelect(next.id);
  };
  return (
    <g className="agent-rows">
      {title === undefined || textWidth(title, 13) > columns.bodyX + 4 ? null : (
        <Label at={{ x: 0, y: HEADING_HEIGHT / 2 - 2 }} anchor="start" size={14} isBold>
          {title}
        </Label>
      )}
      <g transform={`translate(${columns.bodyX} 0)`}>
        {heading?.({ width: columns.bodyWidth, height: headingHeight - 4 })}
      </g>
      <g
        role="listbox"
        aria-label={label}
        tabIndex={0}
        aria-activedescendant={chosen < 0 ? undefined : `${id}-${chosen}`}
        onKeyDown={onKeyDown}
      >
        {rows.map((row, index) => (
          <VersionedRow
            key={row.id}
            id={`${id}-${index}`}
            place={places[index] as RowPlace}
            isSelected={index === chosen}
            showsNote={noted.has(index)}
            showsBadge={badged.has(index)}
            {...{ row, columns, body, onSelect }}
          />
        ))}
      </g>
      <Arrows
        {...{ arrows, selected }}
        right={columns.badgeX - 15}
        heights={new Map(rows.map((row, index) => [row.id, middleOf(places[index] as RowPlace)]))}
      />
    </g>
  );
}

/** The row that a key of a list box selects; undefined for any other key. */
export function rowAfterKey<Row extends Pick<AgentRow, "id">>(
  key: string,
  rows: readonly Row[],
  selected: string | null,
): Row | undefined {
  const steps = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: 10,
    PageUp: -10,
    End: rows.length,
    Home: -rows.length,
  };
  const step = new Map(Object.entries(steps)).get(key);
  if (step === undefined) return undefined;
  return rows[Math.max(0, Math.min(rows.length - 1, rows.findIndex(({ id }) => id === selected) + step))];
}

interface RowShapeProps<Row extends AgentRow> extends Pick<AgentRowsProps<Row>, "body" | "onSelect"> {
  readonly id: string;
  readonly row: Row;
  readonly place: RowPlace;
  readonly columns: Columns;
  readonly isSelected: boolean;
  readonly showsNote: boolean;
  readonly showsBadge: boolean;
}

function RowShape<Row extends AgentRow>(props: RowShapeProps<Row>): ReactNode {
  const { id, row, place, isSelected, showsNote, showsBadge } = props;
  const { isNarrow, badgeX, bodyX, bodyWidth, width } = props.columns;
  const { height } = place;
  const hasNoteLine = isNarrow && height >= READABLE_HEIGHT + NOTE_HEIGHT + 2;
  const gap = height < 6 ? 0 : Math.min(6, 0.16 * height);
  const bodyHeight = hasNoteLine ? height - NOTE_HEIGHT - 7 : height - gap;
  const top = hasNoteLine ? 3 : gap / 2;
  const noteAt = hasNoteLine
    ? { x: bodyX, y: top + bodyHeight + NOTE_HEIGHT / 2 + 1 }
    : { x: isNarrow ? bodyX + 4 : bodyX + bodyWidth + 10, y: height / 2 };
  const isServer = row.kind === "server";
  return (
    <g
      id={id}
      role="option"
      aria-selected={isSelected}
      aria-disabled={isServer || undefined}
      transform={`translate(0 ${place.top.toFixed(2)})`}
      onClick={() => isServer || props.onSelect(row.id)}
    >
      <title>{row.label}</title>
      <rect
        className="agent-row-band"
        x={badgeX - 18}
        width={Math.max(0, width - badgeX + 17)}
        height={height}
        rx={Math.min(6, height / 4)}
      />
      {showsBadge && <RowBadge row={row} x={badgeX} height={height} />}
      <g transform={`translate(${bodyX} ${top.toFixed(2)})`}>
        {props.body(row, { width: bodyWidth, height: bodyHeight })}
      </g>
      {!row.note && row.remark && !isNarrow && height >= READABLE_HEIGHT && (
        <Label at={noteAt} anchor="start" tone="quiet">
          {row.remark}
        </Label>
      )}
      {showsNote && row.note && (
        <g className="agent-row-note" data-covers={isNarrow && !hasNoteLine}>
          <Label
            at={noteAt}
            anchor="start"
            tone={row.note.tone}
            isBold={row.note.tone !== "neutral" && row.note.tone !== "quiet"}
          >
            {fitted(row.note.text, width - noteAt.x, 12.5)}
          </Label>
        </g>
      )}
    </g>
  );
}

const VersionedRow = memo(RowShape, (a, b) => {
  const isPlaced = a.place.top === b.place.top && a.place.height === b.place.height;
  const isLaidOut = a.columns.width === b.columns.width && a.columns.isNarrow === b.columns.isNarrow;
  const isMarked =
    a.isSelected === b.isSelected && a.showsNote === b.showsNote && a.showsBadge === b.showsBadge;
  return (
    a.row.version !== undefined &&
    a.row.version === b.row.version &&
    a.id === b.id &&
    isPlaced &&
    isLaidOut &&
    isMarked
  );
}) as typeof RowShape;

function RowBadge({
  row,
  x,
  height,
}: {
  readonly row: AgentRow;
  readonly x: number;
  readonly height: number;
}): ReactNode {
  const { badge, kind, tone = "accent", fill = kind === "copy" ? "dashed" : "plain" } = row;
  const at = { x, y: height / 2 };
  if (height < SHAPE_HEIGHT_MIN)
    return (
      <Label at={at} size={12} tone={tone === "accent" ? "neutral" : tone}>
        {badge}
      </Label>
    );
  const radius = Math.min(15, height / 2 - 1);
  const text = (
    <Label at={at} size={badge.length > 2 ? 11 : 12} isBold>
      {badge}
    </Label>
  );
  return kind === "server" ? (
    <>
      <Box
        at={{ x: x - 0.85 * radius, y: at.y - 0.85 * radius }}
        width={1.7 * radius}
        height={1.7 * radius}
        radius={4}
        fill="tint"
      />
      {text}
    </>
  ) : (
    <AgentShape {...{ at, radius, tone, fill }}>
      <Label at={{ x: 0, y: 0 }} size={badge.length > 2 ? 11 : radius < 13 ? 12 : 13} isBold>
        {badge}
      </Label>
    </AgentShape>
  );
}

// Where the rows of a team go. All of them always fit: in a large team they become thin, except the selected one.

export interface RowPlace {
  readonly top: number;
  readonly height: number;
}

/** A row of at least this height has room for a badge and for text. */
export const READABLE_HEIGHT = 18;
const SELECTED_HEIGHT_MIN = 26;
const TEXT_HEIGHT = 14;

/** Divides `height` among the rows. `isFull` marks those that must stay readable, and `rowMax` is the greatest height of a row. */
export function placeRows(
  isFull: readonly boolean[],
  top: number,
  height: number,
  rowMax: number,
): readonly RowPlace[] {
  const even = Math.min(rowMax, height / Math.max(1, isFull.length));
  const fullCount = isFull.filter(Boolean).length;
  const full = even < READABLE_HEIGHT ? Math.min(SELECTED_HEIGHT_MIN, height / (fullCount + 1)) : even;
  const thin =
    even < READABLE_HEIGHT ? (height - fullCount * full) / Math.max(1, isFull.length - fullCount) : even;
  let y = top;
  return isFull.map((one) => {
    const place = { top: y, height: one ? full : thin };
    y += place.height;
    return place;
  });
}

export function middleOf({ top, height }: RowPlace): number {
  return top + height / 2;
}

/** Chooses the rows whose texts fit without overlapping. `wanted` lists the candidates' indexes, the most important first. */
export function withRoomForText(places: readonly RowPlace[], wanted: readonly number[]): ReadonlySet<number> {
  const taken = new Map<number, number>();
  for (const index of wanted) {
    const place = places[index];
    if (place === undefined) continue;
    const y = middleOf(place);
    if ([...taken.values()].every((other) => Math.abs(other - y) >= TEXT_HEIGHT)) taken.set(index, y);
  }
  return new Set(taken.keys());
}
