/**
 * Tracks an element's content box in CSS pixels. It is null until measured, so that nothing renders for a guessed
 * size and then again. The render for the first size is time-sliced.
 */
import { type RefObject, startTransition, useLayoutEffect, useState } from "react";
import { beginDrawing } from "../../state/drawing.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Where nothing is laid out (tests), the size of a small window. */
const NOT_LAID_OUT: Size = { width: 900, height: 600 };

/** `isThere` says whether the element is currently mounted. */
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
