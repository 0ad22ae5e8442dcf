/** Places the lifelines, arrows and labels of a sequence diagram, in pixels. Each label has room of its own, so none covers another. */
import type { Participant, Sequence, SequenceArrow } from "#worker/assigns/sequence.ts";

export const LINE_PX = 16;
/** Of the monospaced font at 13 px, and a generous mean for the names' font. */
const CHAR_PX = 7.85;
const NAME_CHAR_PX = 7.3;
const LANE_PADDING_PX = 22;
/** Between a lifeline and a label beside it. A loop needs more. */
const GAP_PX = { note: 12, loop: 32, edge: 4 } as const;
const LINES_MAX = 3;
/** From the widest heads to the narrowest. Tight ones have little padding, and only the numbers of a pid. */
const HEADS = [
  ...[40, 20, 16, 13, 10].map((columns) => ({ columns, isTight: false })),
  { columns: 10, isTight: true },
];
const TIGHT_PADDING_PX = 8;
/** The margin has room for a time to the microsecond, or for "concurrent". */
const MARGIN_PX = 96;
/** So many equal arrows from one process share a row of a dense diagram. */
const FAN_MIN = 3;
const WIDE = /[\p{Emoji_Presentation}\p{Script=Han}\p{Script=Hangul}\u3000-\u30ff\uff01-\uff60]/gu;

export interface Lane extends Participant {
  readonly x: number;
  readonly width: number;
  readonly lines: readonly string[];
}

export interface Label {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly lines: readonly string[];
}

export interface SequenceRow {
  /** The place of `arrow` in the sequence. */
  readonly index: number;
  readonly arrow: SequenceArrow;
  readonly height: number;
  /** Of the arrow's line. */
  readonly y: number;
  readonly label: Label;
  /** The change of state that came with a reply, where it fits beside it. */
  readonly state?: Label;
  /** In a dense diagram: the further lanes to which the same arrow went, one after the other. */
  readonly alsoTo?: readonly number[];
  /** In a dense diagram: the sender's orderly exit, if this was its last message. */
  readonly exit?: SequenceArrow;
}

export interface SequenceLayout {
  /** More than the room that was given, if the names need it. */
  readonly width: number;
  readonly lanes: readonly Lane[];
  readonly rows: readonly SequenceRow[];
}

export function labelText({ kind, text, peer, trouble }: SequenceArrow): string {
  const words =
    kind === "message" || kind === "state" || kind === "note" ? text : `${kind} ${text}`.trimEnd();
  const whole = trouble === "lost" ? `not delivered: ${words}` : words;
  return peer === undefined ? whole : `${peer}: ${whole}`;
}

/** Whether it is drawn on one lifeline, without an arrow. */
export const isNote = ({ kind }: SequenceArrow): boolean =>
  kind === "state" || kind === "exit" || kind === "note";

const columnsOf = (text: string): number => [...text].length + (text.match(WIDE)?.length ?? 0);
const widest = (lines: readonly string[]): number => Math.max(0, ...lines.map(columnsOf));

/** Joins the pieces into lines of at most `columns`. A longer piece gets a line of its own. */
function fill(pieces: readonly string[], columns: number): string[] {
  const lines = [""];
  for (const piece of pieces) {
    const last = lines.at(-1) as string;
    if (last === "" || columnsOf((last + piece).trimEnd()) <= columns) lines[lines.length - 1] = last + piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trimEnd());
}

function wrap(text: string, roomPx: number): Pick<Label, "lines" | "width"> {
  const columns = Math.max(8, Math.floor(roomPx / CHAR_PX));
  const words = text
    .split(/(?<= )/)
    .flatMap((word) => (columnsOf(word.trimEnd()) > columns ? [...word] : word));
  const all = fill(words, columns);
  const lines = all.slice(0, LINES_MAX);
  if (all.length > LINES_MAX) lines.push(`${[...(lines.pop() ?? "")].slice(0, -1).join("")}…`);
  return { lines, width: widest(lines) * CHAR_PX };
}

/** Names break after dots and spaces, as little as lets all of them fit. */
function placeLanes(
  participants: readonly Participant[],
  roomPx: number,
  marginPx: number,
): Pick<SequenceLayout, "lanes" | "width"> {
  const options = HEADS.map(({ columns, isTight }) => {
    const shortened = (text: string): string => (isTight ? text.replace(/#PID<(.*?)>/, "$1") : text);
    const boxes = participants.map((one) => {
      const pid = one.pid && shortened(one.pid);
      const lines = [
        ...fill(shortened(one.name).split(/(?<= )|(?<=\.)(?!\d)/), columns),
        ...(pid ? [pid] : []),
        ...(one.note ? fill(one.note.split(/(?<= )/), columns) : []),
      ];
      const width =
        Math.max(isTight ? 2 : 4, widest(lines)) * NAME_CHAR_PX +
        (isTight ? TIGHT_PADDING_PX : LANE_PADDING_PX);
      return { ...one, ...(pid && { pid }), lines, width };
    });
    return { boxes, needed: boxes.reduce((sum, { width }) => sum + width + GAP_PX.edge, marginPx) };
  });
  const { boxes, needed } =
    options.find((one) => one.needed <= roomPx) ?? (options.at(-1) as (typeof options)[number]);
  const width = Math.ceil(Math.max(roomPx, needed));
  const gap = GAP_PX.edge + (width - needed) / Math.max(1, boxes.length);
  let right = marginPx;
  const lanes = boxes.map((box) => {
    right += box.width + gap;
    return { ...box, x: Math.round(right - (box.width + gap) / 2) };
  });
  return { width, lanes };
}

/** A dense diagram draws a fan of equal arrows in one row, and an orderly exit in the row of the last message. */
export function layOutSequence(
  { participants, arrows, fold, phases = [] }: Sequence,
  roomPx: number,
  isDense = false,
): SequenceLayout {
  const marginPx = arrows.some(({ time, relation }) => time ?? relation) ? MARGIN_PX : 0;
  const leftPx = marginPx + GAP_PX.edge;
  const { width, lanes } = placeLanes(participants, roomPx, marginPx);
  const xOf = (lane: number): number => lanes[lane]?.x ?? 0;
  const above = (arrow: SequenceArrow): Label => {
    const text = wrap(labelText(arrow), roomPx - leftPx - GAP_PX.edge);
    const centred = (xOf(arrow.from) + xOf(arrow.to) - text.width) / 2;
    return { ...text, x: Math.max(leftPx, Math.min(centred, width - GAP_PX.edge - text.width)), y: 3 };
  };
  const beside = (arrow: SequenceArrow): Label => {
    const [x, words] = [xOf(arrow.from), labelText(arrow)];
    const gap = isNote(arrow) ? GAP_PX.note : GAP_PX.loop;
    const [left, right] = [x - GAP_PX.note - leftPx, width - x - gap - GAP_PX.edge];
    const isRight = right >= Math.min(left, columnsOf(words) * CHAR_PX);
    const text = wrap(words, Math.min(roomPx, isRight ? right : left));
    return { ...text, x: isRight ? x + gap : x - GAP_PX.note - text.width, y: 5 };
  };
  const rows: SequenceRow[] = [];
  for (const [index, arrow] of arrows.entries()) {
    const [isOwn, last] = [arrow.from === arrow.to, rows.at(-1)];
    const label = isOwn ? beside(arrow) : above(arrow);
    const textPx = label.lines.length * LINE_PX;
    if (
      last !== undefined &&
      index !== fold?.at &&
      fitsBeside(last, arrow, label) &&
      label.x > xOf(arrow.from)
    )
      rows[rows.length - 1] = { ...last, state: { ...label, y: last.height - LINE_PX } };
    else rows.push({ index, arrow, label, height: textPx + (isOwn ? 10 : 14), y: isOwn ? 13 : textPx + 8 });
  }
  if (!isDense) return { width, lanes, rows };
  const breaks = [fold?.at, ...phases.map(({ at }) => at)];
  return { width, lanes, rows: withExitsJoined(withFans(rows, breaks, above), fold?.at) };
}

function withFans(
  rows: readonly SequenceRow[],
  breaks: readonly (number | undefined)[],
  labelAbove: (arrow: SequenceArrow) => Label,
): SequenceRow[] {
  const fans: [SequenceRow, ...SequenceRow[]][] = [];
  for (const row of rows) {
    const fan = fans.at(-1);
    if (fan !== undefined && !breaks.includes(row.index) && continuesFan(fan, row)) fan.push(row);
    else fans.push([row]);
  }
  return fans.flatMap((fan) => {
    const [first, ...rest] = fan;
    if (fan.length < FAN_MIN) return fan;
    const ends = [first.arrow.from, ...fan.map(({ arrow }) => arrow.to)];
    const label = labelAbove({ ...first.arrow, from: Math.min(...ends), to: Math.max(...ends) });
    return { ...first, label, alsoTo: rest.map(({ arrow }) => arrow.to) };
  });
}

function continuesFan(fan: readonly SequenceRow[], { arrow, state }: SequenceRow): boolean {
  const isEqual = (other: SequenceArrow): boolean =>
    (["from", "kind", "text", "peer", "trouble", "isLater", "isUnderWay", "time"] as const).every(
      (key) => other[key] === arrow[key],
    );
  return (
    arrow.to !== arrow.from &&
    state === undefined &&
    fan.every((one) => isEqual(one.arrow) && one.arrow.to !== arrow.from && one.arrow.to !== arrow.to)
  );
}

/** Nothing reaches the process between its last message and its exit, so drawing both in one row keeps the causal order. */
function withExitsJoined(rows: readonly SequenceRow[], foldAt: number | undefined): SequenceRow[] {
  const joined: SequenceRow[] = [];
  for (const row of rows) {
    const { kind, from: lane, trouble, peer, isLater } = row.arrow;
    const place =
      kind === "exit" && trouble === undefined && peer === undefined
        ? joined.findLastIndex(({ arrow, alsoTo = [] }) => [arrow.from, arrow.to, ...alsoTo].includes(lane))
        : -1;
    const last = joined[place];
    const isAcrossFold = foldAt !== undefined && (last?.index ?? 0) < foldAt && foldAt <= row.index;
    const hasSent = last?.arrow.from === lane && last.arrow.to !== lane && last.state === undefined;
    if (hasSent && !isAcrossFold && last.arrow.isLater === isLater)
      joined[place] = { ...last, exit: row.arrow };
    else joined.push(row);
  }
  return joined;
}

function fitsBeside(
  { arrow: sent, label: taken, state }: SequenceRow,
  note: SequenceArrow,
  label: Label,
): boolean {
  const isSameTurn = note.kind === "state" && note.event === sent.event && note.from === sent.from;
  const hasRoom = state === undefined && sent.to < sent.from && taken.x + taken.width < label.x;
  return isSameTurn && hasRoom && label.lines.length === 1;
}
