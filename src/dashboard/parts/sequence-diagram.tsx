/**
 * The sequence diagram, with time from top to bottom and a row for each message. Its margin has each row's time, or whether the row
 * happened before the selected event, after it, or concurrently.
 */
import { Fragment, type KeyboardEvent, type ReactNode, useMemo, useState } from "react";
import { formatDuration } from "#analysis/figures/numbers.ts";
import type { Sequence, SequenceArrow } from "#worker/assigns/sequence.ts";
import { useWidth } from "./charts/use-width.ts";
import { MessageArrow } from "./sequence-arrow.tsx";
import {
  isNote,
  type Label,
  LINE_PX,
  labelText,
  layOutSequence,
  type SequenceLayout,
  type SequenceRow,
} from "./sequence-layout.ts";
import { useMedia } from "./widgets/use-media.ts";
import "./sequence-diagram.css";

const WIDTH_MIN_PX = 240;
const TOUCH_ROW_PX = 44;
/** Without buttons, the keyboard scrolls the diagram itself. */
const FOCUSABLE = { tabIndex: 0, role: "group", "aria-label": "Messages" } as const;

interface SequenceDiagramProps extends Sequence {
  readonly label?: string;
  readonly footnote?: string | undefined;
  /** Arrows may share a row. */
  readonly isDense?: boolean;
  /** Called with the event of the arrow that was pressed. Without it, the rows are no buttons. */
  readonly onGo?: (event: string, isShifted: boolean) => void;
  /** What a press does, for the tooltip. */
  readonly verb?: string;
  readonly onFold?: (isOpen: boolean) => void;
}

export function SequenceDiagram(props: SequenceDiagramProps): ReactNode {
  const { participants, arrows, fold, phases, label = "Sequence diagram", footnote, isDense, onGo } = props;
  const { ref, width } = useWidth<HTMLDivElement>();
  const rowMinPx = useMedia("(pointer: coarse)") && onGo !== undefined ? TOUCH_ROW_PX : 0;
  const layout = useMemo(() => {
    const sequence = { participants, arrows, ...(fold && { fold }), ...(phases && { phases }) };
    const { rows, ...rest } = layOutSequence(sequence, Math.max(WIDTH_MIN_PX, width), isDense);
    return { ...rest, rows: rows.map((row) => ({ ...row, height: Math.max(row.height, rowMinPx) })) };
  }, [participants, arrows, fold, phases, width, isDense, rowMinPx]);
  const lives = useMemo(() => livesOf(layout), [layout]);
  // The arrows share one tab stop.
  const [focused, setFocused] = useState(0);
  return (
    <div className="sequence-scroller" ref={ref} {...(onGo === undefined && FOCUSABLE)}>
      <figure className="sequence-diagram html-figure" aria-label={label} style={{ width: layout.width }}>
        <Participants {...layout} />
        <ol aria-label="Messages, oldest first">
          {layout.rows.map((row, place) => (
            <Fragment key={row.index}>
              <Headings {...props} at={row.index} />
              <li>
                <Row
                  {...{ row, layout, lives, onGo }}
                  verb={props.verb ?? "Rewind to"}
                  isTabStop={place === Math.min(focused, layout.rows.length - 1)}
                  onFocus={() => setFocused(place)}
                />
              </li>
            </Fragment>
          ))}
          <Headings {...props} at={arrows.length} />
        </ol>
        {footnote === undefined ? null : <figcaption>{footnote}</figcaption>}
      </figure>
    </div>
  );
}

/** What stands above the arrow at a place: the button of the fold, and the phases that begin. */
function Headings({
  fold,
  phases = [],
  onFold,
  at,
}: SequenceDiagramProps & { readonly at: number }): ReactNode {
  return (
    <>
      {at === fold?.at && (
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
      )}
      {[...phases.entries()].map(
        ([place, phase]) =>
          phase.at === at && (
            <li key={place} className="sequence-phase" data-short={phase.isShort}>
              {phase.label}
            </li>
          ),
      )}
    </>
  );
}

interface DrawingProps {
  readonly row: SequenceRow;
  readonly layout: SequenceLayout;
  readonly lives: Lives;
}

interface RowProps extends DrawingProps {
  readonly onGo: SequenceDiagramProps["onGo"];
  readonly verb: string;
  readonly isTabStop: boolean;
  readonly onFocus: () => void;
}

function Row({ row, layout, lives, onGo, verb, isTabStop, onFocus }: RowProps): ReactNode {
  const { arrow, alsoTo } = row;
  const shared = {
    "data-kind": arrow.kind,
    "data-trouble": arrow.trouble,
    "data-later": arrow.isLater,
    "data-relation": arrow.relation,
    children: (
      <>
        <span className="visually-hidden">{spokenText(row, layout)}</span>
        <Drawing {...{ row, layout, lives }} />
      </>
    ),
  };
  if (onGo === undefined) {
    const delay =
      arrow.delayUs === undefined || alsoTo ? "" : `, received after ${formatDuration(arrow.delayUs)}`;
    return <div className="sequence-row" title={labelText(arrow) + delay} {...shared} />;
  }
  return (
    <button
      type="button"
      className="bare-button sequence-row"
      title={`${verb} ${labelText(arrow)}`}
      tabIndex={isTabStop ? 0 : -1}
      onFocus={onFocus}
      onKeyDown={moveFocus}
      onClick={({ shiftKey }) => onGo(arrow.event, shiftKey)}
      {...shared}
    />
  );
}

const marginText = ({ relation, time }: SequenceArrow): string | undefined =>
  relation === "same" ? "selected" : (relation ?? time);

function spokenText({ arrow, state, alsoTo, exit }: SequenceRow, { lanes }: SequenceLayout): string {
  const who = [...new Set([arrow.from, arrow.to])].map((lane) => lanes[lane]?.name).join(" to ");
  const others = alsoTo === undefined ? "" : ` and ${alsoTo.length} others`;
  const after = [
    state?.lines ?? [],
    exit === undefined ? [] : labelText(exit),
    arrow.isUnderWay ? "not received" : [],
    marginText(arrow) ?? [],
  ].flat();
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
      {lanes.map(({ id, x, lines, pid, note, isFaulty, width: boxWidth }) => (
        <g
          key={id}
          data-faulty={isFaulty || undefined}
          transform={`translate(${x} ${height - 1 - heightOf(lines)})`}
        >
          <rect x={-boxWidth / 2} width={boxWidth} height={heightOf(lines)} rx={13} />
          {[...lines.entries()].map(([at, line]) => (
            <text
              key={at}
              y={(at + 1) * LINE_PX + 1.5}
              data-minor={line === pid || (at > 0 && note?.includes(line)) || undefined}
            >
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

function Drawing({ row, layout: { lanes, width }, lives }: DrawingProps): ReactNode {
  const { arrow, index, height, y, label, state, alsoTo = [], exit } = row;
  const [from = 0, ...ends] = [arrow.from, arrow.to, ...alsoTo].map((lane) => lanes[lane]?.x ?? 0);
  const alive = lives.map(([first, last], lane) =>
    index < first || index > last
      ? ""
      : `M${lanes[lane]?.x} ${index === first ? y : 0}V${index === last ? y : height}`,
  );
  const hasDot = isNote(arrow) ? arrow.kind !== "exit" : alsoTo.length > 0;
  // Each arrow of a fan begins at the end of the one before it, so that dashed ones do not overlap.
  const startOf = (to: number): number =>
    ends.reduce((start, x) => ((x - start) * (to - x) > 0 ? x : start), from);
  return (
    <svg {...{ width, height }} aria-hidden="true">
      <path className="sequence-guide" d={lanes.map(({ x }) => `M${x} 0V${height}`).join("")} />
      <path className="sequence-lifeline" d={alive.join("")} />
      {marginText(arrow) && (
        <text className="sequence-margin" x={8} y={Math.min(y + 4, height - 7)}>
          {marginText(arrow)}
        </text>
      )}
      <Text {...label} isState={arrow.kind === "state"} />
      {state === undefined ? null : <Text {...state} isState />}
      {!isNote(arrow) &&
        ends.map((to) => (
          <MessageArrow
            key={to}
            {...(to === from
              ? { from: { x: from, y: y - 6 }, to: { x: from + 2, y: y + 6 }, reach: [32, 32] }
              : { from: { x: startOf(to), y }, to: { x: to, y } })}
            fate={arrow.trouble === "lost" ? "lost" : arrow.isUnderWay ? "under way" : "delivered"}
            lostAt={1}
            colour="currentColor"
            width={arrow.isOnPath ? 3.5 : 1.5}
            isDashed={arrow.kind === "reply" || arrow.kind === "ack"}
          />
        ))}
      {arrow.kind === "exit" && <path className="sequence-cross" d={crossAt(from, y)} />}
      {exit === undefined ? null : <path className="sequence-cross" data-exit d={crossAt(from, y)} />}
      {hasDot && <circle cx={from} cy={y} r={arrow.isOnPath ? 5.5 : 3.5} />}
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
