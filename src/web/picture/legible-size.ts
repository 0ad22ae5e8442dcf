/** On a phone, a picture stops shrinking where its smallest text has 10 px. The page then scrolls down, and the picture sideways. */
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
 * The least size in pixels of the picture in `container`; null without a canvas or a text. It only grows while the canvas
 * keeps its width, so that the page does not jump as labels come and go.
 */
export function useLegibleSize(container: RefObject<HTMLElement | null>, canvas: Size | null): Size | null {
  const [known, setKnown] = useState({ width: 0, scale: 0 });
  const scale = known.width === canvas?.width ? known.scale : 0;
  useLayoutEffect(() => {
    if (canvas === null) return;
    // Attributes are read without a layout, which matters at ten renders a second.
    const labels = [...(container.current?.querySelectorAll("text[font-size]:not(:empty)") ?? [])];
    const needed = TEXT_MIN_PX / Math.min(...labels.map((label) => Number(label.getAttribute("font-size"))));
    if (needed > scale && Number.isFinite(needed)) setKnown({ width: canvas.width, scale: needed });
  });
  if (canvas === null || scale === 0) return null;
  return { width: Math.ceil(canvas.width * scale), height: Math.ceil(canvas.height * scale) };
}
