/** The role, keys and pointer handling of a slider over a variable's values. The element that gets them is the whole track. */

import type { HTMLAttributes, KeyboardEvent, PointerEvent } from "react";
import type { VariableValue } from "../../platform/mabeam/variables/index.ts";
import { nearestStop, placeText, type VariableAxis } from "../picture/search/scales.ts";

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -8,
  PageUp: 8,
  Home: -Infinity,
  End: Infinity,
};

export function sliderProps(
  label: string,
  axis: VariableAxis,
  value: VariableValue,
  onChange: (value: VariableValue) => void,
): HTMLAttributes<HTMLElement> & { readonly onKeyDown: (event: KeyboardEvent) => void } {
  const { stops, shareOf } = axis;
  const index = stops.indexOf(nearestStop(axis, shareOf(value)));
  const drag = ({ currentTarget, clientX, pointerId, type, button }: PointerEvent): void => {
    if (type === "pointerdown" && button === 0) currentTarget.setPointerCapture(pointerId);
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { x, width } = currentTarget.getBoundingClientRect();
    onChange(nearestStop(axis, (clientX - x) / width));
  };
  return {
    role: "slider",
    tabIndex: 0,
    "aria-label": label,
    "aria-valuemin": 0,
    "aria-valuemax": stops.length - 1,
    "aria-valuenow": index,
    "aria-valuetext": placeText([value]),
    onPointerDown: drag,
    onPointerMove: drag,
    onKeyDown(event: KeyboardEvent) {
      const step = STEPS[event.key];
      if (step === undefined) return;
      event.preventDefault();
      onChange(stops[Math.max(0, Math.min(stops.length - 1, index + step))] ?? value);
    },
  };
}
