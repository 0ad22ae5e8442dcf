/** A pad on which to draw a digit with a mouse, a finger or the keyboard, beside the pixels that the model will get. */
import { type KeyboardEvent, memo, type PointerEvent, type ReactNode, useId, useMemo, useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import { type Point, pixelsOf, SIDE, type Stroke } from "../drawing.ts";
import type { ModelInputs } from "../view/model-inputs.ts";

const PAD = 100;
const KEY_STEP = 10;
/** Nearer points add nothing to 8 × 8 pixels. */
const POINT_GAP = 1.5;
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

interface DigitInputProps {
  readonly examples: ModelInputs["examples"];
  readonly send: (request: string) => void;
}

export const DigitInput = memo(function DigitInput({ examples, send }: DigitInputProps): ReactNode {
  const [strokes, setStrokes] = useState<readonly Stroke[]>([]);
  const [example, setExample] = useState({ index: -1, isShown: false });
  // After a request, the next stroke begins a new digit.
  const [isSent, setSent] = useState(false);
  const drawn = useMemo(() => pixelsOf(strokes), [strokes]);
  const shown = example.isShown ? examples[example.index] : undefined;
  const pixels = shown?.values.map(Number) ?? drawn;
  const isEmpty = shown === undefined && strokes.length === 0;
  const draw = (next: readonly Stroke[]): void => {
    setStrokes(next);
    setSent(false);
    setExample({ ...example, isShown: false });
  };
  const predict = (): void => {
    if (isEmpty) return;
    setSent(true);
    send(JSON.stringify(pixels));
  };
  const sendExample = (): void => {
    const index = (example.index + 1) % examples.length;
    setStrokes([]);
    setExample({ index, isShown: true });
    send(JSON.stringify(examples[index]?.values));
  };
  return (
    <div className="serving-draw">
      <Pad {...{ strokes, isSent, draw, predict }} />
      <div className="serving-draw-side">
        <svg
          className="serving-pixels"
          viewBox={`0 0 ${SIDE} ${SIDE}`}
          role="img"
          aria-label="The 8 by 8 pixels that are sent"
        >
          {[...pixels.entries()].map(([at, ink]) => (
            <rect
              key={at}
              x={at % SIDE}
              y={Math.floor(at / SIDE)}
              width="1"
              height="1"
              fillOpacity={ink / 16}
            />
          ))}
        </svg>
        <span className="part-hint">
          {shown === undefined ? "Model input" : `Actual digit: ${shown.actual}`}
        </span>
        <Button variant="primary" disabled={isEmpty} onPress={predict}>
          Predict
        </Button>
        <Button onPress={() => draw([])}>Clear</Button>
        <Button hint="Sends a digit of the validation set" onPress={sendExample}>
          Send a sample
        </Button>
      </div>
    </div>
  );
});

interface PadProps {
  readonly strokes: readonly Stroke[];
  readonly isSent: boolean;
  readonly draw: (strokes: readonly Stroke[]) => void;
  readonly predict: () => void;
}

function within(value: number): number {
  return Math.max(0, Math.min(PAD, value));
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return [within((PAD * (clientX - left)) / width), within((PAD * (clientY - top)) / height)];
}

function Pad({ strokes, isSent, draw, predict }: PadProps): ReactNode {
  const help = useId();
  const [pen, setPen] = useState<Point>([PAD / 2, 2 * KEY_STEP]);
  const [isDown, setDown] = useState(false);
  const lower = (at: Point): void => {
    setPen(at);
    setDown(true);
    draw([...(isSent ? [] : strokes), [at]]);
  };
  const move = (to: Point): void => {
    setPen(to);
    if (isDown) draw([...strokes.slice(0, -1), [...(strokes.at(-1) ?? []), to]]);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event;
    const [dx, dy] = ARROWS[key] ?? [];
    if (dx !== undefined && dy !== undefined)
      move([within(pen[0] + dx * KEY_STEP), within(pen[1] + dy * KEY_STEP)]);
    else if (key === " " && !isDown) lower(pen);
    else if ([" ", "Enter", "Delete", "Backspace"].includes(key)) setDown(false);
    else return;
    if (key === "Enter") predict();
    if (key === "Delete" || key === "Backspace") draw([]);
    event.preventDefault();
  };
  const onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0 || !event.isPrimary) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    lower(pointOf(event));
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const to = pointOf(event);
    if (Math.hypot(to[0] - pen[0], to[1] - pen[1]) >= POINT_GAP) move(to);
  };
  const lift = (): void => setDown(false);
  const path = strokes.map((stroke) => `M${stroke.join("L")}h0`).join("");
  return (
    <div className="serving-pad-column">
      <div
        className="serving-pad"
        role="application"
        aria-label="Drawing pad"
        aria-describedby={help}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the pad is drawn on with the keyboard.
        tabIndex={0}
        {...{ onKeyDown, onPointerDown, onPointerMove, onLostPointerCapture: lift, onBlur: lift }}
      >
        <svg viewBox={`0 0 ${PAD} ${PAD}`} aria-hidden="true">
          <path d={path} />
          {strokes.length === 0 ? (
            <text x="50" y="53">
              Draw a digit
            </text>
          ) : null}
          <circle cx={pen[0]} cy={pen[1]} r="4" data-down={isDown} />
        </svg>
      </div>
      <p id={help} className="part-hint">
        Keys: arrows move, Space lowers and lifts the pen, Enter predicts.
      </p>
    </div>
  );
}
