/** Whether an element is lower than so many pixels; false until it has been measured, and where nothing is laid out. */
import { type RefObject, useLayoutEffect, useState } from "react";

export function useLow(ref: RefObject<HTMLElement | null>, pixels: number): boolean {
  const [isLow, setLow] = useState(false);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => setLow(element.clientHeight > 0 && element.clientHeight < pixels);
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [ref, pixels]);
  return isLow;
}
