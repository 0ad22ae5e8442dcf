/**
 * A message sequence chart: one lane per participant, time from left to right, one arrow per message.
 * Every arrow is rendered, so give it some hundreds at most; draw a large group as a few lanes.
 */

import type { ReactNode } from "react";
import { formatDuration, formatRoundedDuration } from "../../analysis/figures/numbers.ts";
import { pluralize } from "../../engine/base/index.ts";
import { useWidth } from "../charts/use-width.ts";
import { headingOn, type Path, pathData, translate } from "../picture/geometry.ts";
import { textWidth } from "../picture/search/scales.ts";
import { createSequenceScale, phaseLabels, type SequenceScale } from "./sequence-scale.ts";
import "./message-sequence.css";

export interface SequenceLane {
  readonly id: string;
  readonly label: string;
  /** A word or two under the label, such as "primary". */
  readonly note?: string | undefined;
  /** Colours the label. The note must say the same in words. */
  readonly tone?: "warning" | "bad" | undefined;
}

export interface SequenceMessage {
  readonly from: string;
  readonly to: string;
  /** Chooses the colour, and is listed in the legend. */
  readonly kind: string;
  readonly sentUs: number;
  /** Null for a message that is lost or still under way. */
  readonly receivedUs: number | null;
  /** Set it if it is known that the message will never arrive. Its arrow is then red, and ends in a cross. */
  readonly isLost?: boolean | undefined;
  /** Its arrow is bold. */
  readonly isCurrent?: boolean | undefined;
  /** Shown on hover. */
  readonly detail?: string | undefined;
}

export interface SequencePhase {
  readonly label: string;
  readonly startUs: number;
  /** `text` replaces "4 reached, 5 needed". */
  readonly quorum?: { readonly reached: number; readonly needed: number; readonly text?: string } | undefined;
}

export interface MessageSequenceProps {
  readonly label: string;
  readonly lanes: readonly SequenceLane[];
  readonly messages: readonly SequenceMessage[];
  /** In order of time; each lasts until the next. */
  readonly phases?: readonly SequencePhase[];
  readonly empty: string;
}

const LANE_PX = 30;
const TOP_PX = 18;
const SERIES = 6;
const UNRECEIVED_PX = 16;
const [HEAD, CROSS] = ["M0 0l-8-3.5v7z", "M-4-4l8 8m0-8l-8 8"];

export function MessageSequence(props: MessageSequenceProps): ReactNode {
  const { label, lanes, phases = [], empty } = props;
  const rows = new Map(lanes.map(({ id }, row) => [id, TOP_PX + (row + 0.5) * LANE_PX]));
  const messages = props.messages.filter(({ from, to }) => rows.has(from) && rows.has(to));
  if (messages.length === 0) return <p className="sequence-empty">{empty}</p>;
  const scale = createSequenceScale([
    ...messages.map(({ sentUs, receivedUs }) => ({ fromUs: sentUs, toUs: receivedUs ?? sentUs })),
    ...phases.map((one) => ({ fromUs: one.startUs, toUs: one.startUs })),
  ]);
  const { startUs, spanUs } = scale;
  const kinds = [...new Set(messages.map(({ kind }) => kind))];
  const summary = `${label}: ${pluralize(messages.length, "message")} between ${pluralize(lanes.length, "participant")} in ${formatDuration(spanUs)}`;
  return (
    <div className="sequence">
      {phases.length === 0 ? null : <Phases phases={phases} startUs={startUs} />}
      <div className="sequence-chart">
        <ul className="sequence-lanes" aria-label="Participants" style={{ paddingTop: TOP_PX }}>
          {lanes.map((lane) => (
            <li key={lane.id} data-tone={lane.tone} style={{ height: LANE_PX }}>
              {lane.label} <small>{lane.note}</small>
            </li>
          ))}
        </ul>
        <Arrows {...{ summary, rows, messages, phases, kinds, scale }} />
      </div>
      <ul className="legend sequence-legend" aria-label="Messages by kind">
        {kinds.map((kind) => (
          <li key={kind}>
            <i style={{ background: colourKind(kinds, kind) }} /> {kind} (
            {messages.filter((one) => one.kind === kind).length})
          </li>
        ))}
        <li>First to last message: {formatDuration(spanUs)}</li>
        {messages.some(({ receivedUs }) => receivedUs === null) ? <li>Dashed: not received</li> : null}
        {scale.pauses.length === 0 ? null : <li>Shaded: a pause, shortened</li>}
      </ul>
    </div>
  );
}

/** The CSS colour of one of these kinds of message. */
export function colourKind(kinds: readonly string[], kind: string): string {
  return `var(--series-${(kinds.indexOf(kind) % SERIES) + 1})`;
}

function Phases({
  phases,
  startUs,
}: {
  readonly phases: readonly SequencePhase[];
  readonly startUs: number;
}): ReactNode {
  return (
    <ol className="sequence-phases" aria-label="Phases">
      {phases.map(({ label, startUs: atUs, quorum }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: phases are only appended, and a label may repeat.
        <li key={index} data-short={quorum !== undefined && quorum.reached < quorum.needed}>
          <b>{index + 1}</b> {label}
          <small>
            {quorum === undefined
              ? ""
              : (quorum.text ?? `${quorum.reached} reached, ${quorum.needed} needed`)}
            {atUs === startUs ? "" : ` (+${formatDuration(atUs - startUs)})`}
          </small>
        </li>
      ))}
    </ol>
  );
}

function Arrows(
  props: Pick<SequencePlotProps, "rows" | "messages" | "kinds" | "scale"> & {
    readonly summary: string;
    readonly phases: readonly SequencePhase[];
  },
): ReactNode {
  const { summary, rows, phases, scale } = props;
  const { ref, width } = useWidth<HTMLDivElement>();
  const xOf = (us: number): number => width * (0.02 + 0.94 * scale.shareAt(us));
  const labels = phaseLabels(phases.map(({ startUs }) => scale.shareAt(startUs)));
  const bottom = TOP_PX + rows.size * LANE_PX;
  return (
    <div ref={ref}>
      <svg role="img" aria-label={summary} height={bottom}>
        <SequencePlot {...props} {...{ xOf, bottom }} top={TOP_PX}>
          {[...rows].map(([id, y]) => (
            <line key={id} className="sequence-lifeline" x1="0" x2="100%" y1={y} y2={y} />
          ))}
          {[...phases.entries()].map(([index, { startUs }]) => (
            <g key={index} className="sequence-phase">
              <line x1={xOf(startUs)} x2={xOf(startUs)} y1="0" y2={bottom} />
              <text x={xOf(startUs)} dx="3" y="12">
                {labels[index]}
              </text>
            </g>
          ))}
        </SequencePlot>
      </svg>
    </div>
  );
}

export interface SequencePlotProps {
  /** The y of each lane, by its id. */
  readonly rows: ReadonlyMap<string, number>;
  readonly messages: readonly SequenceMessage[];
  readonly kinds: readonly string[];
  readonly scale: SequenceScale;
  readonly xOf: (us: number) => number;
  readonly top: number;
  readonly bottom: number;
  /** Half the height of a lane. An arrow ends at that distance from the lane's middle. */
  readonly inset?: number;
  /** The present time, up to which a message under way is drawn. */
  readonly openUs?: number;
  /** The lanes, which are drawn over the pauses and under the arrows. */
  readonly children: ReactNode;
}

/** The line of a message's arrow. One that has not been received stops short of its recipient. */
export function traceMessage(
  { from, to, sentUs, receivedUs, isLost }: SequenceMessage,
  { rows, xOf, inset = 0, openUs = 0 }: Pick<SequencePlotProps, "rows" | "xOf" | "inset" | "openUs">,
): Path {
  const [fromY = 0, toY = 0] = [rows.get(from), rows.get(to)];
  const start = { x: xOf(sentUs), y: fromY + (toY > fromY ? inset : -inset) };
  const endY = toY + (toY < fromY ? inset : -inset);
  if (receivedUs !== null)
    return { from: start, to: { x: xOf(receivedUs), y: endY }, bend: from === to ? 8 : 0 };
  const x = Math.max(start.x, isLost || openUs < sentUs ? 0 : xOf(openUs)) + UNRECEIVED_PX;
  return { from: start, to: { x, y: endY + Math.sign(start.y - endY) * 7 } };
}

/** The drawing alone, for an SVG that has its own lanes. */
export function SequencePlot(props: SequencePlotProps): ReactNode {
  const { messages, kinds, scale, xOf, top, bottom } = props;
  return (
    <>
      {scale.pauses.map(({ fromUs, toUs }) => {
        const [x, width, text] = [xOf(fromUs), xOf(toUs) - xOf(fromUs), formatRoundedDuration(toUs - fromUs)];
        return (
          <g key={fromUs} className="sequence-pause">
            <rect y={top} height={bottom - top} {...{ x, width }} />
            {textWidth(text) <= width + 8 && (
              <text x={x + width / 2} y={top + 11}>
                {text}
              </text>
            )}
          </g>
        );
      })}
      {props.children}
      {[...messages.entries()].map(([index, message]) => {
        const { from, to, kind, receivedUs, detail, isLost, isCurrent } = message;
        const path = traceMessage(message, props);
        const sign = isLost ? CROSS : receivedUs === null ? "" : HEAD;
        const turn = isLost ? 0 : headingOn(path, 1).toFixed(0);
        return (
          <g
            key={index}
            className="sequence-message"
            data-state={isLost ? "lost" : receivedUs === null ? "open" : "received"}
            data-current={isCurrent || undefined}
            color={isLost ? "var(--danger)" : colourKind(kinds, kind)}
          >
            <title>{`${from} to ${to}: ${detail ?? kind}`}</title>
            <path d={pathData(path)} />
            <path d={sign} transform={`${translate(path.to)} rotate(${turn})`} />
          </g>
        );
      })}
    </>
  );
}
