/**
 * On a phone, a picture stops shrinking where its smallest text has 10 px. It then takes its narrow layout, and if that is too
 * wide as well, it scrolls sideways.
 */
import { type RefObject, useLayoutEffect, useState } from "react";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** A phone, upright or on its side. */
export const SMALL_SCREEN = "(max-width: 640px), (max-height: 480px)";

const TEXT_MIN_PX = 10;

/** The attributes of a container that is narrower than its picture. */
export const SCROLLING = {
  "data-scrolls": true,
  tabIndex: 0,
  role: "group",
  "aria-label": "The picture, which scrolls sideways",
} as const;

/**
 * The first of the `layouts` that is legible at a width of `widthPx`, or else the last, and its least size in pixels. That size
 * is null without a text. It only grows, so that the page does not jump as labels come and go.
 */
export function useLegibleLayout<L extends Size>(
  container: RefObject<HTMLElement | null>,
  layouts: readonly L[],
  widthPx: number,
): { readonly layout?: L; readonly least: Size | null } {
  const [scalesByWidth, setScales] = useState<Readonly<Record<number, number>>>({});
  const scaleOf = ({ width }: Size): number => scalesByWidth[width] ?? 0;
  const layout = layouts.find((one) => one.width * scaleOf(one) <= widthPx) ?? layouts.at(-1);
  const scale = layout === undefined ? 0 : scaleOf(layout);
  useLayoutEffect(() => {
    if (layout === undefined) return;
    // Attributes are read without a layout, which matters at ten renders a second.
    const labels = [...(container.current?.querySelectorAll("text[font-size]:not(:empty)") ?? [])];
    const needed = TEXT_MIN_PX / Math.min(...labels.map((label) => Number(label.getAttribute("font-size"))));
    if (needed > scale && Number.isFinite(needed)) setScales({ ...scalesByWidth, [layout.width]: needed });
  });
  if (layout === undefined) return { least: null };
  const least = { width: Math.ceil(layout.width * scale), height: Math.ceil(layout.height * scale) };
  return { layout, least: scale === 0 ? null : least };
}
