/** The role, keys and pointer handling of a slider over a variable's values. The element that gets them is the whole track. */

import type { HTMLAttributes, KeyboardEvent, PointerEvent } from "react";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { nearestStop, placeText, type VariableAxis } from "./picture/search/scales.ts";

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

function shareAlongTrack({ currentTarget, clientX }: PointerEvent): number {
  const { x, width } = currentTarget.getBoundingClientRect();
  return (clientX - x) / width;
}

/** The ref of a handle within an SVG. Browsers ignore `touch-action` there, and would scroll the page in place of the drag. */
export function preventScrolling(handle: SVGGElement | null): () => void {
  const prevent = (event: Event): void => event.preventDefault();
  handle?.addEventListener("touchstart", prevent, { passive: false });
  return () => handle?.removeEventListener("touchstart", prevent);
}

/** A track that is not the element's own width gives `shareUnder`: the pointer's place on the axis, from 0 to 1. */
export function sliderProps(
  label: string,
  axis: VariableAxis & { readonly shareUnder?: (event: PointerEvent) => number },
  value: VariableValue,
  onChange: (value: VariableValue) => void,
): HTMLAttributes<Element> & { readonly onKeyDown: (event: KeyboardEvent) => void } {
  const { stops, shareOf, shareUnder = shareAlongTrack } = axis;
  const index = stops.indexOf(nearestStop(axis, shareOf(value)));
  // A choice is counted by its place.
  const toNumber = (at: number): number =>
    stops.every((one) => typeof one === "number") ? Number(stops[at]) : at;
  const drag = (event: PointerEvent): void => {
    const { currentTarget, pointerId, type, button } = event;
    if (type === "pointerdown" && button === 0) currentTarget.setPointerCapture(pointerId);
    if (currentTarget.hasPointerCapture(pointerId)) onChange(nearestStop(axis, shareUnder(event)));
  };
  return {
    role: "slider",
    tabIndex: 0,
    "aria-label": label,
    "aria-valuemin": toNumber(0),
    "aria-valuemax": toNumber(stops.length - 1),
    "aria-valuenow": toNumber(index),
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
