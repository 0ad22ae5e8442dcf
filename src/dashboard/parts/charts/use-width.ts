/** Width in whole pixels of an element that its component always draws, followed as it changes; 0 until it is measured. */
import { type RefObject, useLayoutEffect, useRef, useState } from "react";

export interface MeasuredWidth<E extends HTMLElement> {
  readonly ref: RefObject<E | null>;
  readonly width: number;
}

export function useWidth<E extends HTMLElement>(): MeasuredWidth<E> {
  const ref = useRef<E>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => setWidth(Math.floor(element.clientWidth));
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return { ref, width };
}

const SMALL_TEXT_PX = 13;

/** How much larger than usual the small text in an element is, as on a projector. It is read again when `width` changes. */
export function useTextScale(ref: RefObject<Element | null>, width: number): number {
  const [scale, setScale] = useState(1);
  useLayoutEffect(() => {
    if (ref.current === null || width === 0) return;
    const sizePx = Number.parseFloat(getComputedStyle(ref.current).getPropertyValue("--text-s"));
    setScale(sizePx / SMALL_TEXT_PX || 1);
  }, [ref, width]);
  return scale;
}
