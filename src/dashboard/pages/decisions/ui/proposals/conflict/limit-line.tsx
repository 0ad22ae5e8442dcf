/** An interest's limit in the trade-off plot: a line with a handle for pointer and keys. */
import { type KeyboardEvent, type PointerEvent, type ReactNode, useEffect, useState } from "react";
import { figureText } from "#analysis/trials/wording.ts";
import { Link } from "../../../../../parts/picture/links.tsx";
import { textWidth } from "../../../../../parts/picture/search/scales.ts";
import { Box, Label } from "../../../../../parts/picture/shapes.tsx";
import { preventScrolling } from "../../../../../parts/slider-props.ts";
import type { ConflictInterest } from "../../../view/proposals/assigns.ts";
import type { Area, Axis } from "./layout.ts";

interface LimitProps {
  readonly interest: ConflictInterest;
  readonly limit: number;
  readonly axis: Axis;
  readonly along: "x" | "y";
  readonly frame: Area;
  /** Undefined for a limit of the past. */
  readonly onChange: ((limit: number) => void) | undefined;
}

/** A locked link refuses the change, and the handle then returns. */
const ANSWER_WAIT_MS = 1_000;

const KEY_STEPS: Readonly<Record<string, number>> = {
  ...{ ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 },
  ...{ PageUp: 10, PageDown: -10, End: Infinity, Home: -Infinity },
};

/** Each new limit restarts the search, so it is sent only when the pointer or the key is released. */
function useSlider({ interest, limit, axis, along, onChange }: LimitProps) {
  const [draft, setDraft] = useState<{ readonly level: number; readonly grip?: number } | null>(null);
  // The worker answers a moment later. Until then the handle stays where it was released, and the next key goes on from there.
  const [sent, setSent] = useState<number | null>(null);
  if (sent === limit) setSent(null);
  useEffect(() => {
    const timer = sent === null ? undefined : setTimeout(() => setSent(null), ANSWER_WAIT_MS);
    return () => clearTimeout(timer);
  }, [sent]);
  const level = draft?.level ?? sent ?? limit;
  const placeOf = ({ clientX, clientY, currentTarget }: PointerEvent<SVGGElement>): number =>
    new DOMPoint(clientX, clientY).matrixTransform(currentTarget.getScreenCTM()?.inverse())[along];
  const release = (): void => {
    setDraft(null);
    if (level === (sent ?? limit)) return;
    setSent(level);
    onChange?.(level);
  };
  const slider = {
    ...{ role: "slider", tabIndex: 0, className: "decisions-limit" },
    "aria-label": `Limit of ${interest.title}`,
    "aria-orientation": along === "x" ? ("horizontal" as const) : ("vertical" as const),
    ...{ "aria-valuemin": axis.min, "aria-valuemax": axis.max, "aria-valuenow": level },
    "aria-valuetext": figureText(level, interest.quantity.unit),
    onPointerDown(event: PointerEvent<SVGGElement>) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      setDraft({ level, grip: placeOf(event) - axis.placeOf(level) });
    },
    onPointerMove(event: PointerEvent<SVGGElement>) {
      if (draft?.grip !== undefined) setDraft({ ...draft, level: axis.levelAt(placeOf(event) - draft.grip) });
    },
    onKeyDown(event: KeyboardEvent) {
      const steps = KEY_STEPS[event.key];
      if (event.key === "Escape") setDraft(null);
      if (steps === undefined) return;
      // The arrow keys would also step through the run.
      event.preventDefault();
      event.stopPropagation();
      setDraft({ level: axis.levelAt(axis.placeOf(level + steps * axis.step)) });
    },
    ...{ onPointerUp: release, onKeyUp: release, onBlur: release, onPointerCancel: () => setDraft(null) },
  };
  return { level, slider };
}

/** The handle's text and box. That of a vertical line stands above the plot, clear of the other. */
export function handleOf({
  interest: { quantity },
  limit,
  axis,
  along,
  frame,
  onChange,
}: LimitProps): Area & { readonly text: string } {
  const [place, right] = [axis.placeOf(limit), frame.x + frame.width];
  const text = `limit ${figureText(limit, quantity.unit)} ${onChange ? (along === "x" ? "↔" : "↕") : "then"}`;
  const size = { width: textWidth(text, 13) + 26, height: 22 };
  return along === "x"
    ? {
        text,
        ...size,
        x: Math.min(right - size.width, Math.max(frame.x, place - size.width / 2)),
        y: frame.y - 16,
      }
    : { text, ...size, x: right - size.width, y: place - 11 };
}

export function LimitLine(props: LimitProps): ReactNode {
  const { axis, along, frame, onChange } = props;
  const { level, slider } = useSlider(props);
  const [place, right] = [axis.placeOf(level), frame.x + frame.width];
  const { text, width, height, ...at } = handleOf({ ...props, limit: level });
  return (
    <>
      <Link
        from={{ x: frame.x, y: frame.y, [along]: place }}
        to={{ x: right, y: frame.y + frame.height, [along]: place }}
        tone="accent"
        isDashed
      />
      <g {...(onChange && { ...slider, ref: preventScrolling })}>
        <rect x={at.x} y={at.y - 13} width={width} height={48} fill="transparent" />
        <Box {...{ at, width, height }} radius={11} tone="accent" fill="solid">
          <Label at={{ x: width / 2, y: 11 }} isBold>
            {text}
          </Label>
        </Box>
      </g>
    </>
  );
}
