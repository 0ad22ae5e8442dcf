/** A sequence diagram with time from top to bottom, for messages whose text matters. Each row is a button with a drawing. */
import { Fragment, type KeyboardEvent, type ReactNode, useMemo, useState } from "react";
import type { Sequence } from "../../host/assigns/sequence.ts";
import { useWidth } from "../charts/use-width.ts";
import {
  type Label,
  LINE_PX,
  labelText,
  layOutSequence,
  type SequenceLayout,
  type SequenceRow,
} from "./sequence-layout.ts";
import "./sequence-diagram.css";

const WIDTH_MIN_PX = 240;

interface SequenceDiagramProps extends Sequence {
  readonly footnote?: string | undefined;
  /** Arrows may share a row. */
  readonly isDense?: boolean;
  /** Called with the event of the arrow that was pressed. */
  readonly onGo: (event: string) => void;
  readonly onFold?: (isOpen: boolean) => void;
}

export function SequenceDiagram({
  participants,
  arrows,
  fold,
  footnote,
  isDense,
  onGo,
  onFold,
}: SequenceDiagramProps): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const layout = useMemo(
    () =>
      layOutSequence({ participants, arrows, ...(fold && { fold }) }, Math.max(WIDTH_MIN_PX, width), isDense),
    [participants, arrows, fold, width, isDense],
  );
  const lives = useMemo(() => livesOf(layout), [layout]);
  // The arrows share one tab stop.
  const [focused, setFocused] = useState(0);
  return (
    <div className="sequence-scroller" ref={ref}>
      <figure
        className="sequence-diagram html-figure"
        aria-label="Sequence diagram"
        style={{ width: layout.width }}
      >
        <Participants {...layout} />
        <ol aria-label="Messages, oldest first">
          {layout.rows.map((row, place) => (
            <Fragment key={row.index}>
              {row.index === fold?.at ? (
                <li className="sequence-fold">
                  <button
                    type="button"
                    className="row-button"
                    aria-expanded={fold.isOpen}
                    onKeyDown={moveFocus}
                    onClick={() => onFold?.(!fold.isOpen)}
                  >
                    {fold.isOpen ? `Hide ${fold.count} steps` : `${fold.count} more steps`}
                  </button>
                </li>
              ) : null}
              <li>
                <button
                  type="button"
                  className="bare-button sequence-row"
                  title={`Rewind to ${labelText(row.arrow)}`}
                  tabIndex={place === Math.min(focused, layout.rows.length - 1) ? 0 : -1}
                  data-kind={row.arrow.kind}
                  data-trouble={row.arrow.trouble}
                  data-later={row.arrow.isLater}
                  onFocus={() => setFocused(place)}
                  onKeyDown={moveFocus}
                  onClick={() => onGo(row.arrow.event)}
                >
                  <span className="visually-hidden">{spokenText(row, layout)}</span>
                  <Drawing {...{ row, layout, lives }} />
                </button>
              </li>
            </Fragment>
          ))}
        </ol>
        {footnote === undefined ? null : <figcaption>{footnote}</figcaption>}
      </figure>
    </div>
  );
}

function spokenText({ arrow, state, alsoTo, exit }: SequenceRow, { lanes }: SequenceLayout): string {
  const who = [...new Set([arrow.from, arrow.to])].map((lane) => lanes[lane]?.name).join(" to ");
  const others = alsoTo === undefined ? "" : ` and ${alsoTo.length} others`;
  const after = [state?.lines ?? [], exit === undefined ? [] : labelText(exit)].flat();
  return [`${who}${others}: ${labelText(arrow)}`, ...after].join(", ");
}

function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const buttons = [...(event.currentTarget.closest("ol")?.querySelectorAll("button") ?? [])];
  const at = buttons.indexOf(event.currentTarget);
  const next = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  buttons[next]?.focus();
}

function Participants({ lanes, width }: SequenceLayout): ReactNode {
  const heightOf = (lines: readonly string[]): number => lines.length * LINE_PX + 10;
  const height = Math.max(0, ...lanes.map(({ lines }) => heightOf(lines))) + 7;
  return (
    <svg className="sequence-participants" {...{ width, height }} aria-hidden="true">
      {lanes.map(({ id, x, lines, pid, width: boxWidth }) => (
        <g key={id} transform={`translate(${x} ${height - 1 - heightOf(lines)})`}>
          <rect x={-boxWidth / 2} width={boxWidth} height={heightOf(lines)} rx={13} />
          {[...lines.entries()].map(([at, line]) => (
            <text key={at} y={(at + 1) * LINE_PX + 1.5} data-minor={line === pid || undefined}>
              {line}
            </text>
          ))}
        </g>
      ))}
    </svg>
  );
}

/** For each lane, the indices of the rows in which its process is spawned and exits. */
type Lives = readonly (readonly [first: number, last: number])[];

function livesOf({ lanes, rows }: SequenceLayout): Lives {
  return lanes.map(({ id }, lane) => {
    const indexOf = (...kinds: readonly string[]): number | undefined =>
      rows.find(({ arrow, alsoTo, exit }) =>
        [arrow, ...(alsoTo?.map((to) => ({ kind: arrow.kind, to })) ?? []), exit].some(
          (one) => id !== "" && one?.to === lane && kinds.includes(one.kind),
        ),
      )?.index;
    return [indexOf("spawn", "spawn_link") ?? -1, indexOf("exit") ?? Number.POSITIVE_INFINITY];
  });
}

const crossAt = (x: number, y: number): string => `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;

function Drawing(props: {
  readonly row: SequenceRow;
  readonly layout: SequenceLayout;
  readonly lives: Lives;
}): ReactNode {
  const [{ arrow, index, height, y, label, state, alsoTo = [], exit }, { lanes, width }] = [
    props.row,
    props.layout,
  ];
  const ends = [arrow.to, ...alsoTo].map((lane) => lanes[lane]?.x ?? 0);
  const [from, to] = [lanes[arrow.from]?.x ?? 0, Math.max(...ends)];
  const alive = props.lives.map(([first, last], lane) =>
    index < first || index > last
      ? ""
      : `M${lanes[lane]?.x} ${index === first ? y : 0}V${index === last ? y : height}`,
  );
  const isNote = arrow.kind === "state" || arrow.kind === "exit";
  const [back, endY] = [to > from ? -9 : 9, from === to && !isNote ? y + 5 : y];
  const isCrossed = arrow.kind === "exit" || arrow.trouble === "lost";
  return (
    <svg {...{ width, height }} aria-hidden="true">
      <path className="sequence-guide" d={lanes.map(({ x }) => `M${x} 0V${height}`).join("")} />
      <path className="sequence-lifeline" d={alive.join("")} />
      <Text {...label} isState={arrow.kind === "state"} />
      {state === undefined ? null : <Text {...state} isState />}
      {isNote ? null : (
        <path
          className="sequence-arrow"
          d={from === to ? `M${from} ${y - 6}h24v11h-18` : `M${from} ${y}H${to + back}`}
        />
      )}
      {isCrossed ? <path className="sequence-cross" d={ends.map((x) => crossAt(x, endY)).join("")} /> : null}
      {exit === undefined ? null : <path className="sequence-cross" data-exit d={crossAt(from, y)} />}
      {isNote || isCrossed ? null : (
        <path className="sequence-head" d={ends.map((x) => `M${x} ${endY}l${back} -4.5v9z`).join("")} />
      )}
      {arrow.kind === "state" ? <circle cx={to} cy={y} r={3} /> : null}
    </svg>
  );
}

/** Its background hides the lifelines that it crosses. */
function Text({ x, y, width, lines, isState }: Label & { readonly isState: boolean }): ReactNode {
  return (
    <g className="sequence-text" data-state={isState || undefined}>
      <rect x={x - 2} y={y} width={width + 4} height={lines.length * LINE_PX} />
      {[...lines.entries()].map(([at, line]) => (
        <text key={at} x={x} y={y + at * LINE_PX + 12}>
          {line}
        </text>
      ))}
    </g>
  );
}
