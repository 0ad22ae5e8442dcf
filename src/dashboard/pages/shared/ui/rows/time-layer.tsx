/** What lies across all rows: the time axis, the marks and the cursor. It takes the pointer and the keys. */

import { type KeyboardEvent, type PointerEvent, type ReactNode, useState } from "react";
import type { Board, Span } from "#worker/assigns/board.ts";
import { rangeAround } from "#worker/views/board/params.ts";
import { timeTicks } from "../../../../parts/charts/ticks.ts";
import { useTextScale, useWidth } from "../../../../parts/charts/use-width.ts";
import { boxOf, cssPercent, placeLabels, shareOf } from "./geometry.ts";
import { OWN_EFFECT_S, timeText } from "./readings.ts";

type Axis = Pick<Board, "span" | "nowS" | "latestS" | "timeS" | "happenings">;

interface TimeLayerProps {
  readonly board: Axis;
  /** Null while the newest moment is read. */
  readonly cursorS: number | null;
  readonly valueText: string;
  readonly onRead: (atS: number | null) => void;
  readonly onGo: (atS: number) => void;
  readonly onRange: (range: string) => void;
}

const DRAG_MIN_PX = 8;
/** Below this width the style sheet has room for a third level of labels. */
const NARROW_PX = 370;
const CURSOR_CLEARANCE_PX = 44;
const TICK_DISTANCE_PX = 120;
const STEPS_S: Readonly<Record<string, number>> = {
  ...{ ArrowLeft: -1, ArrowDown: -1, PageDown: -10, Home: -Infinity },
  ...{ ArrowRight: 1, ArrowUp: 1, PageUp: 10, End: Infinity },
};
const ZOOMS: Readonly<Record<string, number>> = { "+": 0.5, "=": 0.5, "-": 2 };

/** The nearest whole second of the range that the run has reached, or its latest moment. */
function snapped({ span, latestS }: Axis, atS: number): number {
  return Math.max(span[0], Math.min(span[1], latestS, atS >= latestS ? atS : Math.round(atS)));
}

function handleKey(event: KeyboardEvent, { board, cursorS, onRead, onGo, onRange }: TimeLayerProps): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const atS = cursorS ?? board.timeS.at(-1) ?? board.span[0];
  const [stepS, zoom] = [STEPS_S[event.key], ZOOMS[event.key]];
  if (stepS !== undefined) onRead(snapped(board, (stepS < 0 ? Math.ceil(atS) : Math.floor(atS)) + stepS));
  else if (zoom !== undefined)
    onRange(rangeAround(atS, zoom * (board.span[1] - board.span[0]), board.latestS));
  else if (event.key === "Enter") onGo(atS);
  else if (event.key === "Escape" && cursorS !== null) onRead(null);
  else return;
  event.preventDefault();
}

/** A finger cannot point without touching, so a tap only reads, and its moment stays for the page's button. */
function usePointer({ board, onRead, onGo, onRange }: TimeLayerProps) {
  const [drag, setDrag] = useState<{ fromPx: number; fromS: number; span?: Span } | null>(null);
  const timeAt = ({ currentTarget, clientX }: PointerEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return snapped(board, board.span[0] + ((clientX - left) / width) * (board.span[1] - board.span[0]));
  };
  const handlers = {
    onPointerDown(event: PointerEvent): void {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({ fromPx: event.clientX, fromS: timeAt(event) });
      onRead(timeAt(event));
    },
    onPointerMove(event: PointerEvent): void {
      const atS = timeAt(event);
      onRead(atS);
      if (drag !== null && (drag.span || Math.abs(event.clientX - drag.fromPx) >= DRAG_MIN_PX))
        setDrag({ ...drag, span: [Math.min(drag.fromS, atS), Math.max(drag.fromS, atS)] });
    },
    onPointerUp(event: PointerEvent): void {
      setDrag(null);
      if (drag?.span)
        onRange(rangeAround((drag.span[0] + drag.span[1]) / 2, drag.span[1] - drag.span[0], board.latestS));
      else if (drag !== null && event.pointerType !== "touch") onGo(drag.fromS);
    },
    onPointerCancel: (): void => setDrag(null),
    onPointerLeave(event: PointerEvent): void {
      if (event.pointerType !== "touch") onRead(null);
    },
  };
  return { handlers, selected: drag?.span };
}

function listMarks({ happenings }: Axis): Board["happenings"] {
  // A forced value has the mark of its action.
  const isEcho = ({ atS, isUnvoted }: Board["happenings"][number]): boolean =>
    isUnvoted === true &&
    happenings.some((one) => one.kind === "action" && atS >= one.atS && atS - one.atS < OWN_EFFECT_S);
  const labelled = happenings.filter((one) => one.label && !isEcho(one));
  return [...new Map(labelled.map((one) => [`${one.atS} ${one.label}`, one])).values()];
}

export function TimeLayer(props: TimeLayerProps): ReactNode {
  const { board, cursorS, valueText } = props;
  const { span, nowS, latestS } = board;
  const { ref, width } = useWidth<HTMLDivElement>();
  const textScale = useTextScale(ref, width);
  const { handlers, selected } = usePointer(props);
  const marks = listMarks(board);
  const isAtCursor = (atS: number): boolean =>
    cursorS !== null &&
    width * Math.abs(shareOf(span, atS) - shareOf(span, cursorS)) < textScale * CURSOR_CLEARANCE_PX;
  const at = (atS: number) => ({ left: cssPercent(shareOf(span, atS)) });
  return (
    <div
      ref={ref}
      className="board-time"
      role="slider"
      tabIndex={0}
      aria-label="Moment to read"
      aria-description="Arrow keys read a moment, Enter rewinds to it, and plus and minus zoom."
      aria-valuemin={span[0]}
      aria-valuemax={span[1]}
      aria-valuenow={cursorS ?? board.timeS.at(-1) ?? span[0]}
      aria-valuetext={valueText}
      onKeyDown={(event) => handleKey(event, props)}
      {...handlers}
    >
      {nowS < Math.min(latestS, span[1]) && (
        <div className="board-later" style={boxOf(span, [nowS, latestS])}>
          <span>{`Rewound to ${timeText(nowS)}`}</span>
        </div>
      )}
      {marks.map(({ atS, kind, label }) => (
        <div key={`${atS} ${label}`} className="board-mark" data-kind={kind} style={at(atS)} />
      ))}
      {placeLabels(marks, span, width / textScale, width < NARROW_PX ? [0, 1, 2] : [0, 1]).map(
        ({ mark: { atS, kind, label }, level, isBefore }) => (
          <span
            key={`${atS} ${label}`}
            className="board-label"
            data-kind={kind}
            data-level={level}
            data-before={isBefore}
            style={at(atS)}
          >
            {label}
          </span>
        ),
      )}
      {selected && <div className="board-selected" style={boxOf(span, selected)} />}
      {cursorS !== null && <div className="board-cursor" style={at(cursorS)} />}
      <div className="board-axis">
        {timeTicks(...span, Math.max(2, Math.floor(width / TICK_DISTANCE_PX))).map((atS) => (
          <span key={atS} hidden={isAtCursor(atS)} style={at(atS)}>
            {`${atS} s`}
          </span>
        ))}
        {cursorS !== null && <b style={at(cursorS)}>{timeText(cursorS)}</b>}
      </div>
    </div>
  );
}

const RANGES: ReadonlyMap<string, string> = new Map([
  ["10", "Last 10 s"],
  ["30", "Last 30 s"],
  ["60", "Last minute"],
  ["300", "Last 5 minutes"],
  ["all", "Whole run"],
]);

interface RangeProps extends Pick<Board, "span"> {
  readonly range: string;
  readonly setRange: (range: string) => void;
}

export function RangeSelect({ span, range, setRange }: RangeProps): ReactNode {
  return (
    <select aria-label="Time range" value={range} onChange={(event) => setRange(event.target.value)}>
      {!RANGES.has(range) && <option value={range}>{`${span.join(" to ")} s`}</option>}
      {[...RANGES].map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}
