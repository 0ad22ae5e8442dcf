/** A pad on which to draw a digit with a mouse, a finger or the keyboard. */
import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { type Point, SIDE, type Stroke } from "#ml/drawing.ts";
import "./drawing-pad.css";

const PAD = 100;
const KEY_STEP = 10;
/** Nearer points add nothing to 8 × 8 pixels. */
const POINT_GAP = 1.5;
/** After the pointer is lifted: when the digit counts as finished, and until when a stroke still belongs to it. */
const PAUSE_MS = { finished: 400, sameDigit: 1_500 };
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const KEYS = "Arrows move the pen, Space lowers and lifts it, Enter predicts, Delete clears.";

interface DrawingPadProps {
  readonly strokes: readonly Stroke[];
  /** Shown where there are no strokes: a sample, or the request of a link. */
  readonly pixels: readonly number[] | null;
  /** The next stroke begins another digit. */
  readonly isFinished: boolean;
  readonly onDraw: (strokes: readonly Stroke[]) => void;
  readonly onFinish: () => void;
}

function within(value: number): number {
  return Math.max(0, Math.min(PAD, value));
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return [within((PAD * (clientX - left)) / width), within((PAD * (clientY - top)) / height)];
}

function usePen({ strokes, isFinished, onDraw, onFinish }: DrawingPadProps) {
  const [pen, setPen] = useState<Point>([PAD / 2, 2 * KEY_STEP]);
  const [isDown, setDown] = useState(false);
  const lifted = useRef<{ readonly atMs: number; readonly timer: number } | undefined>(undefined);
  useEffect(() => () => window.clearTimeout(lifted.current?.timer), []);
  const lower = (at: Point, isAnother: boolean): void => {
    window.clearTimeout(lifted.current?.timer);
    setPen(at);
    setDown(true);
    onDraw([...(isAnother ? [] : strokes), [at]]);
  };
  const move = (to: Point): void => {
    setPen(to);
    if (isDown) onDraw([...strokes.slice(0, -1), [...(strokes.at(-1) ?? []), to]]);
  };
  const handlers = {
    onKeyDown(event: KeyboardEvent): void {
      const { key } = event;
      const [dx, dy] = ARROWS[key] ?? [];
      if (dx !== undefined && dy !== undefined)
        move([within(pen[0] + dx * KEY_STEP), within(pen[1] + dy * KEY_STEP)]);
      else if (key === " " && !isDown) lower(pen, isFinished);
      else if ([" ", "Enter", "Delete", "Backspace"].includes(key)) setDown(false);
      else return;
      if (key === "Enter") onFinish();
      if (key === "Delete" || key === "Backspace") onDraw([]);
      event.preventDefault();
    },
    onPointerDown(event: PointerEvent): void {
      if (event.button !== 0 || !event.isPrimary) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const pauseMs = event.timeStamp - (lifted.current?.atMs ?? Number.NEGATIVE_INFINITY);
      lower(pointOf(event), isFinished && pauseMs > PAUSE_MS.sameDigit);
    },
    onPointerMove(event: PointerEvent): void {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
      const to = pointOf(event);
      if (Math.hypot(to[0] - pen[0], to[1] - pen[1]) >= POINT_GAP) move(to);
    },
    onLostPointerCapture(event: PointerEvent): void {
      setDown(false);
      lifted.current = { atMs: event.timeStamp, timer: window.setTimeout(onFinish, PAUSE_MS.finished) };
    },
    onBlur: () => setDown(false),
  };
  return { pen, isDown, handlers };
}

export function DrawingPad(props: DrawingPadProps): ReactNode {
  const { strokes, pixels } = props;
  const help = useId();
  const { pen, isDown, handlers } = usePen(props);
  const cell = PAD / SIDE;
  return (
    <div
      className="predict-pad"
      role="application"
      aria-label="Drawing pad"
      aria-describedby={help}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the pad is drawn on with the keyboard.
      tabIndex={0}
      {...handlers}
    >
      <svg viewBox={`0 0 ${PAD} ${PAD}`} aria-hidden="true">
        {[...(pixels ?? []).entries()]
          .filter(([, ink]) => ink > 0)
          .map(([at, ink]) => (
            <rect
              key={at}
              x={cell * (at % SIDE)}
              y={cell * Math.floor(at / SIDE)}
              width={cell}
              height={cell}
              fillOpacity={ink / 16}
            />
          ))}
        <path d={strokes.map((stroke) => `M${stroke.join("L")}h0`).join("")} />
        {strokes.length === 0 && pixels === null ? (
          <path className="predict-example" d="M30 24H70L44 80" />
        ) : null}
        <circle cx={pen[0]} cy={pen[1]} r="4" data-down={isDown} />
      </svg>
      <span id={help} className="floating predict-keys">
        {KEYS}
      </span>
    </div>
  );
}
