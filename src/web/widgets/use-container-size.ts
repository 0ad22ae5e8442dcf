/**
 * Size of an element's content box in CSS pixels, kept up to date; null until it has been measured: a picture for a size
 * that is only guessed would be made twice. What is drawn for the first size is drawn in slices.
 */
import { type RefObject, startTransition, useLayoutEffect, useState } from "react";
import { beginDrawing } from "../state/drawing.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Where nothing is laid out (tests), the size of a small window. */
const NOT_LAID_OUT: Size = { width: 900, height: 600 };

/** `isThere` says whether the element is drawn at all just now. */
export function useContainerSize(container: RefObject<HTMLElement | null>, isThere: boolean): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const element = container.current;
    if (!isThere || element === null) return;
    let newest = sizeOf(element) ?? NOT_LAID_OUT;
    startTransition(() => setSize(newest));
    const observer = new ResizeObserver(() => {
      const next = sizeOf(element) ?? newest;
      if (next.width === newest.width && next.height === newest.height) return;
      newest = next;
      setSize(newest);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [container, isThere]);
  const isComing = isThere && size === null;
  useLayoutEffect(() => (isComing ? beginDrawing() : undefined), [isComing]);
  return size;
}

function sizeOf({ clientWidth: width, clientHeight: height }: HTMLElement): Size | null {
  return width > 0 && height > 0 ? { width, height } : null;
}
