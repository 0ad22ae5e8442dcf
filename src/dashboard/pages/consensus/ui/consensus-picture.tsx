/** The folded Raft log, with a row for each server. On a narrow page and in a figure, the entries run downwards. */

import type { ReactNode } from "react";
import { Control } from "../../../parts/picture/control.tsx";
import type { Point } from "../../../parts/picture/geometry.ts";
import { Link } from "../../../parts/picture/links.tsx";
import { type EntryLook, type LogCell, LogMark, LogRow } from "../../../parts/picture/log.tsx";
import { type Canvas, Picture, type PictureProps } from "../../../parts/picture/picture.tsx";
import { textWidth } from "../../../parts/picture/search/scales.ts";
import { Box, type Fill, Label, NodeShape } from "../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../parts/picture/tone.ts";
import { counted, shortened } from "../../../parts/widgets/words.ts";
import type { DecisionLog, LogColumn, LogServer } from "../view/consensus-assigns.ts";
import { entriesText } from "./consensus-cards.ts";

/** `head` has the servers' discs, `side` the columns' headings, and `pending` the entries that are not committed. */
const HORIZONTAL = { head: 128, side: 50, foot: 26, pending: 122, columnMax: 200 } as const;
const VERTICAL = { head: 66, sideMin: 160, foot: 18, pending: 28, columnMax: 44 } as const;
/** On a touch screen, each entry is a button for a finger. */
const TOUCH = { ...VERTICAL, pending: 48, columnMax: 46 } as const;
const CHARACTER_WIDTH = 6.7;
const GAP = 5;

const STATUS_LOOKS: Readonly<Partial<Record<LogServer["status"], readonly [tone: Tone, disc: Fill]>>> = {
  leader: ["accent", "solid"],
  follower: ["neutral", "plain"],
  candidate: ["vote", "tint"],
  crashed: ["bad", "down"],
};

const LEGEND: readonly (readonly [EntryLook, string])[] = [
  ["followed", "the proposal"],
  ["named", "committed, with its term"],
  ["folded", "other entries"],
  ["uncommitted", "not committed"],
  ["conflicting", "cannot commit"],
  ["dropped", "overwritten"],
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "isFluid"> {
  readonly log: DecisionLog;
  readonly isVertical: boolean;
  readonly isTouch?: boolean;
  readonly onServer?: (name: string) => void;
  readonly onColumn?: (column: LogColumn) => void;
}

type Span = Pick<LogCell, "offset" | "length">;

interface Layout {
  readonly isVertical: boolean;
  /** A point, from its distances along the log and across the servers. */
  readonly pointAt: (along: number, across: number) => Point;
  /** By column. */
  readonly spans: readonly Span[];
  readonly commitAt: number;
  readonly end: number;
  readonly side: number;
  readonly pitch: number;
}

/** The share of the column's entries that the server has. */
function storedShare({ from, to }: LogColumn, { matchIndex }: LogServer): number {
  return Math.max(0, Math.min(1, (matchIndex - from + 1) / (to - from + 1)));
}

const isStriped = ({ isFolded, from, to }: LogColumn): boolean => isFolded && from < to;

export function describeColumn(column: LogColumn, { servers }: DecisionLog): string {
  const copies = servers.filter((server) => storedShare(column, server) === 1).length;
  return `“${column.label}” is on ${counted(copies, "node")}, and is ${column.isCommitted ? "" : "not "}committed.`;
}

function describeServer({ name, status, stale }: LogServer): string {
  const entries = stale && `, ${entriesText(stale)} ${stale.isOverwritten ? "overwritten" : "uncommitted"}`;
  return `${name}: ${status}${entries ?? ""}.`;
}

/** Uncommitted entries come and go many times a second, so their place is always kept. */
function layOut(
  { columns, servers }: DecisionLog,
  { width, height }: Canvas,
  isVertical: boolean,
  isTouch: boolean,
): Layout {
  const { head, pending, columnMax } = !isVertical ? HORIZONTAL : isTouch ? TOUCH : VERTICAL;
  const weightOf = (column: LogColumn): number =>
    isVertical ? 1 : column.proposal !== null ? 2.3 : isStriped(column) ? 1.15 : 1.5;
  const spread = (some: readonly LogColumn[], from: number, to: number): Span[] => {
    const unit = (to - from) / some.reduce((sum, column) => sum + weightOf(column), 0);
    let next = from;
    return some.map((column) => {
      const [offset, length] = [next, unit * weightOf(column)];
      next += length;
      return { offset, length };
    });
  };
  const committed = columns.filter(({ isCommitted }) => isCommitted);
  const open = columns.slice(committed.length);
  const room = isVertical ? height - VERTICAL.foot : width - 1;
  const reserved = pending * Math.max(1, isVertical ? open.length : 0.75 * open.length);
  const commitAt = Math.min(room - reserved, head + committed.length * columnMax);
  const openEnd = Math.min(room, commitAt + Math.max(reserved, isVertical ? 0 : open.length * columnMax));
  const side = isVertical ? Math.max(VERTICAL.sideMin, 0.36 * width) : HORIZONTAL.side;
  return {
    ...{ isVertical, commitAt, side },
    pointAt: (along, across) => (isVertical ? { x: across, y: along } : { x: along, y: across }),
    spans: [...spread(committed, head, commitAt - 2), ...spread(open, commitAt + 2, openEnd - 2)],
    end: isVertical ? openEnd : room,
    pitch: ((isVertical ? width - 4 : height - HORIZONTAL.foot) - side) / servers.length,
  };
}

function chooseLook(column: LogColumn, { followed }: DecisionLog): EntryLook {
  if (!column.isCommitted) return "uncommitted";
  if (isStriped(column)) return "folded";
  return column.proposal !== null && column.proposal === followed ? "followed" : "named";
}

/** A step of a proposal has its verb on a line of its own. */
function splitLabel({ label, proposal }: LogColumn): readonly string[] {
  return (proposal !== null && /^(\S+(?: out| back)?) (.+)$/.exec(label)?.slice(1)) || [label];
}

/** Each copy says what it holds, so that equal rows read as equal logs. */
function listCells(log: DecisionLog, server: LogServer, { spans, isVertical }: Layout): readonly LogCell[] {
  const { stale } = server;
  return log.columns.flatMap((column, place): LogCell[] => {
    const span = spans[place] as Span;
    const [offset, length] = [span.offset + GAP / 2, span.length - GAP];
    if (stale?.from === column.from) {
      const words = [stale.isOverwritten ? "overwritten" : "uncommitted", entriesText(stale)];
      return [
        {
          offset,
          length,
          look: stale.isOverwritten ? "dropped" : "conflicting",
          ...(!isVertical && { words }),
        },
      ];
    }
    const share = storedShare(column, server);
    const text = isVertical ? { term: column.term } : { words: splitLabel(column) };
    return share === 0
      ? []
      : [{ offset, length: share * length, look: chooseLook(column, log), ...(share === 1 && text) }];
  });
}

export function ConsensusPicture({
  log,
  isVertical,
  isTouch = false,
  onServer,
  onColumn,
  ...frame
}: Props): ReactNode {
  const looks = new Set(log.columns.map((column) => chooseLook(column, log)).concat("uncommitted"));
  for (const { stale } of log.servers) if (stale) looks.add(stale.isOverwritten ? "dropped" : "conflicting");
  // Side by side on a phone, the discs are too close for a finger. The list of servers opens them.
  const inspect = isVertical && isTouch ? undefined : onServer;
  const legend = LEGEND.filter(([look]) => isVertical && looks.has(look));
  return (
    <Picture
      label="Raft log"
      description={[
        ...log.columns.map((one) => describeColumn(one, log)),
        ...log.servers.map(describeServer),
      ].join(" ")}
      legend={legend.map(([look, text]) => ({ text, mark: <LogMark look={look} /> }))}
      wide={isVertical ? { width: 720, height: 360 } : { width: 1_100, height: 380 }}
      narrow={{ width: 350, height: 360 }}
      {...frame}
    >
      {(canvas) => {
        const layout = layOut(log, canvas, isVertical, isTouch);
        return (
          <>
            {log.servers.map((server, place) => (
              <Server key={server.name} {...{ log, layout, server, place }} onServer={inspect} />
            ))}
            {!isVertical && <Terms {...{ log, layout }} />}
            {log.columns.map((column, place) => (
              <Heading
                key={column.from}
                span={layout.spans[place] as Span}
                {...{ column, layout, onColumn }}
              />
            ))}
            <CommitLine {...{ log, layout }} />
          </>
        );
      }}
    </Picture>
  );
}

interface PartProps {
  readonly log: DecisionLog;
  readonly layout: Layout;
}

function Server(
  props: PartProps & {
    readonly server: LogServer;
    readonly place: number;
    readonly onServer: Props["onServer"];
  },
): ReactNode {
  const { log, layout, server, place, onServer } = props;
  const { isVertical, pointAt, side, pitch, end } = layout;
  const { name, status } = server;
  const [tone, fill] = STATUS_LOOKS[status] ?? ["warning", "tint"];
  const middle = side + (place + 0.5) * pitch;
  const radius = Math.min(isVertical ? 14 : 24, 0.5 * pitch - (isVertical ? 1 : 9), 22);
  const centre = isVertical ? VERTICAL.head / 2 : 10 + radius;
  const disc = (
    <NodeShape at={pointAt(centre, middle)} {...{ radius, tone, fill }}>
      <Label at={{ x: 0, y: 0 }} size={radius > 16 ? 15 : 13} isBold>
        {name}
      </Label>
    </NodeShape>
  );
  // In a column, a status can be wider than the server's room, so neighbours take opposite sides.
  // The last status must stay within the picture, and those on its side move with it.
  const last = log.servers.at(-1)?.status ?? "follower";
  const isMoved = isVertical && last !== "follower" && (log.servers.length - 1 - place) % 2 === 0;
  const shift = isMoved ? Math.max(0, (textWidth(last) - pitch) / 2) : 0;
  const statusAt = pointAt(centre + (!isVertical ? radius + 7 : place % 2 === 0 ? 23 : -23), middle - shift);
  return (
    <>
      {!isVertical && (
        <Box
          at={{ x: 1, y: middle - pitch / 2 + 3 }}
          width={end - 1}
          height={pitch - 6}
          radius={12}
          tone={tone === "bad" || tone === "warning" ? tone : "quiet"}
          fill="pale"
        />
      )}
      {onServer ? (
        <Control label={`Inspect ${name}`} onPress={() => onServer(name)}>
          {disc}
        </Control>
      ) : (
        disc
      )}
      {status !== "follower" && (
        <Label at={statusAt} anchor={isVertical ? "middle" : "start"} tone={tone} isBold>
          {status}
        </Label>
      )}
      <LogRow
        at={pointAt(0, middle)}
        thickness={isVertical ? pitch - GAP : Math.min(pitch - 12, 0.8 * pitch)}
        cells={listCells(log, server, layout)}
        isVertical={isVertical}
      />
    </>
  );
}

/** A line above the columns of each term. Neighbours alternate in colour. */
function Terms({ log: { columns }, layout: { spans } }: PartProps): ReactNode {
  return [...new Set(columns.flatMap(({ term }) => term ?? []))].map((term, place) => {
    const own = spans.filter((_, column) => columns[column]?.term === term);
    const [first, last] = [own[0], own.at(-1)] as [Span, Span];
    const tone = place % 2 === 0 ? "accent" : "neutral";
    return (
      <g key={term}>
        <Label at={{ x: first.offset + 2, y: 9 }} anchor="start" tone={tone} isBold>
          {`term ${term}`}
        </Label>
        <Link
          from={{ x: first.offset, y: 21 }}
          to={{ x: last.offset + last.length - 1, y: 21 }}
          tone={tone}
          width={3}
        />
      </g>
    );
  });
}

function Heading(props: {
  readonly column: LogColumn;
  readonly span: Span;
  readonly layout: Layout;
  readonly onColumn: Props["onColumn"];
}): ReactNode {
  const { column, span, layout, onColumn } = props;
  const { from, to, label } = column;
  const { offset, length } = span;
  const range = from === to ? `entry ${from}` : `${from}–${to}`;
  const fits = (text: string): boolean => text.length * CHARACTER_WIDTH <= length;
  // Above the rows, the cells have the label, unless they are striped.
  const choices = isStriped(column) ? [label, range, String(to - from + 1)] : [range, String(from)];
  const lengthMax = Math.floor(layout.side / CHARACTER_WIDTH);
  const lines = label.length > lengthMax && length >= 24 ? splitLabel(column) : [label];
  const text = layout.isVertical ? (
    lines.map((line, place) => (
      <Label
        key={line}
        at={{ x: 2, y: offset + length / 2 + 12 * (place - (lines.length - 1) / 2) }}
        anchor="start"
        size={lines.length > 1 ? 11.5 : 13}
        tone={column.isFolded ? "neutral" : undefined}
      >
        {shortened(line, lines.length > 1 ? Math.floor(1.2 * lengthMax) : lengthMax)}
      </Label>
    ))
  ) : (
    <Label at={{ x: offset + length / 2, y: 37 }} tone="neutral">
      {choices.find(fits)}
    </Label>
  );
  if (onColumn === undefined) return text;
  const area = layout.isVertical
    ? { x: 0, y: offset, width: layout.side - 4, height: length }
    : { x: offset, y: 24, width: length, height: 26 };
  return (
    <Control label={`${label}, ${range}`} onPress={() => onColumn(column)}>
      <rect {...area} fill="transparent" />
      {text}
    </Control>
  );
}

/** Beyond the line, it says why the leader's entries are not committed. */
function CommitLine({ log: { servers, pendingCopies, quorum }, layout }: PartProps): ReactNode {
  const { isVertical, pointAt, commitAt, side, pitch, end } = layout;
  const far = side + servers.length * pitch;
  const why =
    pendingCopies !== null &&
    (pendingCopies < quorum.needed
      ? `on ${counted(pendingCopies, "node")}, needs ${quorum.needed}`
      : "not yet confirmed");
  return (
    <>
      <Link
        from={pointAt(commitAt, 2)}
        to={pointAt(commitAt, isVertical ? far : far + 22)}
        tone="good"
        width={2}
      />
      <Label
        at={isVertical ? { x: 2, y: end + 9 } : { x: commitAt - 7, y: far + 13 }}
        anchor={isVertical ? "start" : "end"}
        tone="good"
        isBold
      >
        {isVertical ? "committed above the line" : "committed"}
      </Label>
      <Label
        at={isVertical ? { x: far, y: end + 9 } : { x: commitAt + 6, y: far + 13 }}
        anchor={isVertical ? "end" : "start"}
        size={12}
        tone="neutral"
      >
        {why}
      </Label>
    </>
  );
}
