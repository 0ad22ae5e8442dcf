/**
 * A message sequence chart: one lane per participant, time from left to right, one arrow per message.
 * Every arrow is rendered, so give it some hundreds at most; draw a large group as a few lanes.
 */

import { type ReactNode, useId } from "react";
import { formatDuration } from "../../analysis/figures/numbers.ts";
import { pluralize } from "../../engine/base/index.ts";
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
const LABELLED_PAUSES_MAX = 8;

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
        {kinds.map((kind, index) => (
          <li key={kind}>
            <i style={{ background: colourOf(index) }} /> {kind} (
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

function colourOf(kindIndex: number): string {
  return `var(--series-${(kindIndex % SERIES) + 1})`;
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

interface ArrowsProps {
  readonly summary: string;
  readonly rows: ReadonlyMap<string, number>;
  readonly messages: readonly SequenceMessage[];
  readonly phases: readonly SequencePhase[];
  readonly kinds: readonly string[];
  readonly scale: SequenceScale;
}

function Arrows({ summary, rows, messages, phases, kinds, scale }: ArrowsProps): ReactNode {
  const marker = useId();
  const x = (us: number, shift = 0): string => `${(2 + 94 * scale.shareAt(us) + shift).toFixed(2)}%`;
  const labels = phaseLabels(phases.map(({ startUs }) => scale.shareAt(startUs)));
  const heightPx = TOP_PX + rows.size * LANE_PX;
  return (
    <svg role="img" aria-label={summary} height={heightPx}>
      {kinds.map((kind, index) => (
        <marker
          key={kind}
          id={`${marker}${index}`}
          viewBox="0 0 6 6"
          refX="6"
          refY="3"
          markerWidth="6"
          markerHeight="6"
          orient="auto"
        >
          <path d="M0 0L6 3L0 6z" fill={colourOf(index)} />
        </marker>
      ))}
      {scale.pauses.map(({ fromUs, toUs }) => (
        <g key={fromUs} className="sequence-pause">
          <rect
            x={x(fromUs)}
            width={`${94 * (scale.shareAt(toUs) - scale.shareAt(fromUs))}%`}
            y={TOP_PX}
            height={heightPx - TOP_PX}
          />
          <text x={x((fromUs + toUs) / 2)} y={TOP_PX + 11}>
            {scale.pauses.length <= LABELLED_PAUSES_MAX ? formatDuration(toUs - fromUs) : ""}
          </text>
        </g>
      ))}
      {[...rows].map(([id, y]) => (
        <line key={id} className="sequence-lifeline" x1="0" x2="100%" y1={y} y2={y} />
      ))}
      {phases.map((phase, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: as above.
        <g key={index} className="sequence-phase">
          <line x1={x(phase.startUs)} x2={x(phase.startUs)} y1="0" y2={heightPx} />
          <text x={x(phase.startUs)} dx="3" y="12">
            {labels[index]}
          </text>
        </g>
      ))}
      {messages.map(({ from, to, kind, sentUs, receivedUs, detail }, index) => {
        const [y1 = 0, y2 = 0] = [rows.get(from), rows.get(to)];
        const kindIndex = kinds.indexOf(kind);
        const end =
          receivedUs === null
            ? { x2: x(sentUs, 3), y2: (y1 + y2) / 2, strokeDasharray: "3 3" }
            : { x2: x(receivedUs), y2, markerEnd: `url(#${marker}${kindIndex})` };
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: an arrow has no state.
          <line key={index} x1={x(sentUs)} y1={y1} stroke={colourOf(kindIndex)} {...end}>
            <title>{`${from} to ${to}: ${detail ?? kind}`}</title>
          </line>
        );
      })}
    </svg>
  );
}
