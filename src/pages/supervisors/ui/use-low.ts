/** Whether an element's height is below a pixel limit; false until it is measured, and where there is no layout. */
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
