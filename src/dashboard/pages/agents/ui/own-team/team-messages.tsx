/** The Messages picture: a sequence diagram with a lane for each of a user's agents, coloured by a field of its state. */

import type { ReactNode } from "react";
import { formatCount, formatExactSeconds, formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { pluralize } from "#beam/base/index.ts";
import type { Path } from "../../../../parts/picture/geometry.ts";
import { type Canvas, type LegendEntry, Picture } from "../../../../parts/picture/picture.tsx";
import { fitted, textWidth } from "../../../../parts/picture/search/scales.ts";
import { Badge, Label } from "../../../../parts/picture/shapes.tsx";
import { drawLegendArrow, type Fate, MessageArrow } from "../../../../parts/sequence-arrow.tsx";
import {
  type LaneMessage,
  OTHERS,
  type OwnRow,
  type OwnTeamData,
  type TeamLane,
  type TeamSequence,
} from "../../view/own-team/assigns.ts";
import { type Colourer, colourKind, createColourer, paint } from "./field-colours.ts";
import { findClearX, placeLabels } from "./message-labels.ts";
import { createSequenceScale, type SequenceScale } from "./message-scale.ts";
import {
  AgentList,
  AgentMark,
  FLUID,
  findAgentState,
  listColourLegend,
  listTroubleLegend,
  type TeamPictureProps,
} from "./team-parts.tsx";
import { describeRow, describeTeam, valueText } from "./team-words.ts";

type Props = TeamPictureProps & { readonly sequence: TeamSequence };

/** A long pause is as wide as this much time with messages under way. */
const PAUSE_US = 14_000;
const [BAND_HEIGHT, AXIS_HEIGHT, MARK_ROOM, NAME_WIDTH_MAX] = [16, 18, 30, 100];
/** The least length of the arrow of a message that has not been received. */
const UNRECEIVED_PX = 16;
const [LEGEND_KINDS_MAX, NARROW_BELOW] = [6, 480];

export function TeamMessages(props: Props): ReactNode {
  const { data, sequence } = props;
  const told = sequence.phases.map(({ caption }) => caption);
  const legend = [
    ...listKindLegend(sequence),
    // On the page, the chart below is the legend of its own field.
    ...listColourLegend(data.colouring ?? (props.namesField ? data.field : null)),
    ...listTroubleLegend(data.rows),
  ];
  return (
    <Picture
      label="Messages"
      description={[describeTeam(data), describeScope(data, sequence), ...told].join(" ")}
      legend={legend}
      {...FLUID}
    >
      {(canvas) => <Scene {...props} canvas={canvas} />}
    </Picture>
  );
}

function listKindLegend({ messages, kinds }: TeamSequence): readonly LegendEntry[] {
  const entry = (name: string, count: number, mark: ReactNode) =>
    count === 0 ? [] : { mark, text: `${count} ${name}` };
  const counted = kinds.flatMap((kind) =>
    entry(
      kind,
      messages.filter((one) => one.kind === kind).length,
      drawLegendArrow("delivered", colourKind(kinds, kind)),
    ),
  );
  const open = messages.filter(({ receivedUs, isLost }) => receivedUs === null && !isLost);
  return [
    counted.slice(0, LEGEND_KINDS_MAX),
    counted.length > LEGEND_KINDS_MAX
      ? { mark: null, text: `and ${pluralize(counted.length - LEGEND_KINDS_MAX, "more kind")}` }
      : [],
    entry("lost", messages.filter(({ isLost }) => isLost).length, drawLegendArrow("lost")),
    // While the run plays, this entry would come and go several times a second.
    messages.some(({ isCurrent }) => isCurrent)
      ? entry("under way", open.length, drawLegendArrow("under way", "var(--text-hint)"))
      : [],
  ].flat();
}

/** What the picture leaves out; empty if it has every message and every agent. */
function describeScope(
  { messages: { sent } }: OwnTeamData,
  { messages, lanes, others }: TeamSequence,
): string {
  const share = `${messages.length} of ${formatCount(sent)} messages`;
  if (others > 0) return `${lanes.length} of ${lanes.length + others} agents, and their newest ${share}.`;
  return messages.length < sent ? `The newest ${share}.` : "";
}

/** The axis has every message, and the faults and the last change of state, even if those came later. */
function createScale({ messages, faults, lanes, openUs }: TeamSequence): SequenceScale {
  const firstUs = messages[0]?.sentUs ?? 0;
  const changedUs = Math.max(firstUs, ...lanes.map(({ values }) => values.at(-1)?.[0] ?? 0));
  const instants = [changedUs, ...faults.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? fromUs])];
  const flights = messages.map(({ sentUs, receivedUs, isLost }) => ({
    fromUs: sentUs,
    toUs: receivedUs ?? (isLost ? sentUs + PAUSE_US / 2 : Math.max(openUs, sentUs + PAUSE_US / 2)),
  }));
  const marks = instants.filter((us) => us >= firstUs).map((us) => ({ fromUs: us, toUs: us }));
  return createSequenceScale([...flights, ...marks], PAUSE_US);
}

interface Layout {
  readonly isNarrow: boolean;
  /** The ends of the lanes. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly pitch: number;
  readonly rows: ReadonlyMap<string, number>;
  readonly scale: SequenceScale;
  readonly xOf: (us: number) => number;
}

function layOut(
  sequence: TeamSequence,
  nameWidth: number,
  { width, height }: Canvas,
  hasScope: boolean,
): Layout {
  const { lanes, others, messages } = sequence;
  const isNarrow = width < NARROW_BELOW;
  const hasOthers = others > 0 || messages.some(({ from, to }) => from === OTHERS || to === OTHERS);
  const ids = [...lanes.map(({ id }) => id), ...(hasOthers ? [OTHERS] : [])];
  const left = Math.max(hasOthers ? 50 : 0, MARK_ROOM + (isNarrow ? 0 : nameWidth));
  const bottom = height - AXIS_HEIGHT * (isNarrow && hasScope ? 2 : 1);
  const top = sequence.faults.length > 0 ? AXIS_HEIGHT + 3 : 0;
  const pitch = (bottom - top) / Math.max(1, ids.length);
  const scale = createScale(sequence);
  // The lanes go on at both ends, where they show the first and the last state.
  const [start, end] = [left + (isNarrow ? 8 : 24), width - (isNarrow ? 24 : 68)];
  const xOf = (us: number): number =>
    us < scale.startUs ? left : start + (end - start) * Math.min(1, scale.shareAt(us));
  const rows = new Map(ids.map((id, at) => [id, Math.round(top + (at + 0.5) * pitch)]));
  return { isNarrow, left, right: width, top, bottom, pitch, rows, scale, xOf };
}

function Scene(props: Props & { readonly canvas: Canvas }): ReactNode {
  const { data, sequence, canvas } = props;
  const { lanes, messages, others } = sequence;
  const rows = lanes.flatMap(({ id }) => data.rows.find((row) => row.id === id) ?? []);
  const names = rows.map(({ kind, isCopy }, at) =>
    isCopy ? "old copy" : data.kinds.length > 1 ? kind : (lanes[at]?.remark ?? ""),
  );
  const nameWidth = Math.min(
    NAME_WIDTH_MAX,
    Math.max(0, ...names.map((name) => name && 0.92 * textWidth(name) + 10).map(Number)),
  );
  const scope = describeScope(data, sequence);
  const layout = layOut(sequence, nameWidth, canvas, scope !== "");
  const { isNarrow, left, right, bottom, pitch, scale } = layout;
  const colourOf = createColourer(data.colouring ?? data.field);
  const inset = Math.min(BAND_HEIGHT, 0.55 * pitch) / 2;
  const paths = messages.map((message) => traceMessage(message, layout, inset, sequence.openUs));
  const othersY = layout.rows.get(OTHERS);
  return (
    <g className="team-sequence">
      <Pauses {...layout} />
      <AgentList {...props} rows={data.rows}>
        {rows.map((row, at) => (
          <Lane
            key={row.id}
            lane={lanes[at] as TeamLane}
            name={isNarrow ? "" : fitted(names[at] ?? "", nameWidth + 4)}
            isSelected={row.id === data.selected?.id}
            {...{ row, layout, colourOf, inset }}
          />
        ))}
      </AgentList>
      {othersY !== undefined && (
        <g style={paint(colourOf(undefined))}>
          <Label at={{ x: 0, y: othersY }} anchor="start" tone="neutral">
            {others > 0 ? `+${others}` : "other"}
          </Label>
          <rect
            className="team-band"
            x={left}
            y={othersY - inset}
            width={right - left}
            height={2 * inset}
            rx={4}
          />
        </g>
      )}
      <Faults {...{ sequence, layout }} />
      <Arrows {...{ sequence, paths }} />
      <Texts {...{ sequence, layout, inset, paths }} field={(data.colouring ?? data.field)?.name ?? ""} />
      {messages.length > 0 &&
        [scale.startUs, scale.startUs + scale.spanUs].map((us, end) => (
          <Label
            key={us}
            at={{ x: layout.xOf(us), y: bottom + AXIS_HEIGHT / 2 }}
            tone="neutral"
            anchor={end && isNarrow ? "end" : "middle"}
          >
            {formatExactSeconds(us)}
          </Label>
        ))}
      <Label
        at={{ x: (isNarrow ? right : left + right - 44) / 2, y: canvas.height - AXIS_HEIGHT / 2 }}
        tone="neutral"
      >
        {data.messages.sent === 0 ? "No agent has sent a message yet." : scope}
      </Label>
    </g>
  );
}

function Arrows({ sequence: { messages, kinds }, paths }: Pick<TextsProps, "sequence" | "paths">): ReactNode {
  return messages.map((message, at) => (
    <g key={message.id}>
      <title>{`${message.from} to ${message.to}: ${message.text}`}</title>
      <MessageArrow
        {...(paths[at] as Path)}
        fate={fateOf(message)}
        lostAt={1}
        colour={colourKind(kinds, message.kind)}
        width={message.isCurrent ? 3 : 1.5}
      />
    </g>
  ));
}

const fateOf = ({ isLost, receivedUs }: LaneMessage): Fate =>
  isLost ? "lost" : receivedUs === null ? "under way" : "delivered";

/** An arrow begins and ends `inset` from the middle of a lane. One that has not been received stops short, at the present time `openUs`. */
function traceMessage(message: LaneMessage, { rows, xOf }: Layout, inset: number, openUs: number): Path {
  const { from, to, sentUs, receivedUs, isLost } = message;
  const [fromY = 0, toY = 0] = [rows.get(from), rows.get(to)];
  const start = { x: xOf(sentUs), y: fromY + (toY > fromY ? inset : -inset) };
  const endY = toY + (toY < fromY ? inset : -inset);
  if (receivedUs !== null)
    return { from: start, to: { x: xOf(receivedUs), y: endY }, bend: from === to ? 8 : 0 };
  const x = Math.max(start.x, isLost || openUs < sentUs ? 0 : xOf(openUs)) + UNRECEIVED_PX;
  return { from: start, to: { x, y: endY + Math.sign(start.y - endY) * 7 } };
}

/** The stretches of the axis that are shortened, each with its real length. */
function Pauses({ scale, xOf, top, bottom }: Layout): ReactNode {
  return scale.pauses.map(({ fromUs, toUs }) => {
    const [x, width, text] = [xOf(fromUs), xOf(toUs) - xOf(fromUs), formatRoundedDuration(toUs - fromUs)];
    return (
      <g key={fromUs} className="team-pause">
        <rect y={top} height={bottom - top} {...{ x, width }} />
        {textWidth(text) <= width + 8 && (
          <Label at={{ x: x + width / 2, y: top + 11 }} tone="neutral">
            {text}
          </Label>
        )}
      </g>
    );
  });
}

interface LaneProps {
  readonly lane: TeamLane;
  readonly row: OwnRow;
  readonly name: string;
  readonly layout: Layout;
  readonly colourOf: Colourer;
  readonly inset: number;
  readonly isSelected: boolean;
}

/** The stretches of a lane, one for each value that its agent has had, and one for each time without a process. */
function listStretches({ values, gaps }: TeamLane, { left, right, xOf }: Layout) {
  const times = [0, ...values.map(([us]) => us), ...gaps.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? 0])];
  const starts = [...new Set(times)].sort((a, b) => a - b);
  const xs = starts.map((us, at) => (at === 0 ? left : xOf(us)));
  return starts.flatMap((us, at) => {
    const isGap = gaps.some(({ fromUs, toUs }) => fromUs <= us && us < (toUs ?? Infinity));
    const value = isGap ? undefined : values.findLast(([fromUs]) => fromUs <= us)?.[1];
    const [from, to] = [xs[at] ?? left, xs[at + 1] ?? right];
    return to === left ? [] : { value, isGap, from, to };
  });
}

function Lane({ lane, row, name, layout, colourOf, inset, isSelected }: LaneProps): ReactNode {
  const [x, y] = [MARK_ROOM / 2 - 1, layout.rows.get(row.id) ?? 0];
  return (
    <AgentMark
      id={row.id}
      label={describeRow(row)}
      radius={Math.min(13, Math.floor(layout.pitch / 2))}
      colour={colourOf(lane.values.at(-1)?.[1])}
      state={findAgentState(row)}
      isNumbered
      {...{ x, y, isSelected }}
    >
      <Label at={{ x: MARK_ROOM - x, y: 0 }} anchor="start">
        {name}
      </Label>
      {[...listStretches(lane, layout).entries()].map(([at, { value, isGap, from, to }]) => (
        <rect
          key={at}
          className="team-band"
          data-gap={isGap || undefined}
          style={paint(colourOf(value))}
          x={from - x}
          y={-inset}
          width={Math.max(1, to - from - 1)}
          height={2 * inset}
          rx={3}
        />
      ))}
    </AgentMark>
  );
}

interface TextsProps {
  readonly sequence: TeamSequence;
  readonly layout: Layout;
  readonly inset: number;
  /** The arrow of each message. */
  readonly paths: readonly Path[];
  /** The name of the lanes' field, which stands for the value `true`. */
  readonly field: string;
}

/** The texts of the messages, and each stretch's value where no arrow crosses it. */
function Texts({ sequence, layout, inset, paths, field }: TextsProps): ReactNode {
  const { rows, pitch, right } = layout;
  const perGap = Math.max(1, Math.floor((pitch - 2 * inset) / 16));
  const lines = [...rows.values()]
    .slice(0, -1)
    .flatMap((y) => Array.from({ length: perGap }, (_, at) => y + pitch / 2 + 16 * (at - (perGap - 1) / 2)));
  const crosses = sequence.faults.flatMap(({ fromUs }) =>
    [-6, 6]
      .map((side) => layout.xOf(fromUs) + side)
      .map((x) => ({ from: { x, y: 0 }, to: { x, y: layout.bottom } })),
  );
  const values = sequence.lanes.flatMap((lane) =>
    listStretches(lane, layout).flatMap(({ value, from, to }) => {
      const text = value === true ? field : value === false || value === undefined ? "" : valueText(value);
      const y = rows.get(lane.id) ?? 0;
      const x =
        text === "" || inset < 6 ? undefined : findClearX(text, { from, to, y }, [...paths, ...crosses]);
      return x === undefined ? [] : { text, x, y };
    }),
  );
  return (
    <g className="team-texts">
      {[...values.entries()].map(([at, { text, x, y }]) => (
        <Label key={at} at={{ x, y }} anchor="start">
          {text}
        </Label>
      ))}
      {placeLabels(sequence.messages, paths, { left: MARK_ROOM, right, lines }).map(
        ({ message, text, x, y, width, isLeft }) => (
          <text
            key={message.id}
            className="team-text"
            fontWeight={message.isCurrent ? 700 : undefined}
            style={{ fill: message.isLost ? "var(--danger)" : colourKind(sequence.kinds, message.kind) }}
            textAnchor={isLeft ? "end" : "start"}
            x={isLeft ? x + width : x}
            y={y}
          >
            {text}
          </text>
        ),
      )}
    </g>
  );
}

/** Each fault is a line with a bar for its duration, and a cross on the lanes that it ended. Of two close labels, the newer is shown. */
function Faults({
  sequence,
  layout,
}: {
  readonly sequence: TeamSequence;
  readonly layout: Layout;
}): ReactNode {
  const { xOf, right, bottom, rows, scale } = layout;
  let freeUntil = right;
  return [...sequence.faults.entries()].toReversed().map(([at, { label, fromUs, toUs, hit }]) => {
    const x = xOf(fromUs);
    const labelX = Math.min(x + 4, right - textWidth(label));
    const hasLabel = labelX + textWidth(label) <= freeUntil + 1;
    if (hasLabel) freeUntil = labelX - 8;
    return (
      <g key={at} className="team-fault">
        <rect x={x} y={AXIS_HEIGHT} width={(toUs === null ? right : xOf(toUs)) - x} height={3} />
        {fromUs >= scale.startUs && <path d={`M${x} ${AXIS_HEIGHT}V${bottom}`} />}
        {fromUs >= scale.startUs &&
          hit.map((id) => <Badge key={id} at={{ x, y: rows.get(id) ?? 0 }} sign="cross" radius={7} />)}
        {hasLabel && (
          <text className="team-text" x={labelX} y={AXIS_HEIGHT / 2} data-tone="bad" fontWeight={700}>
            {label}
          </text>
        )}
      </g>
    );
  });
}
