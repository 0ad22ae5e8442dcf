/** Whether any part of an element is scrolled into view. */
import { type RefObject, useLayoutEffect, useState } from "react";

export function useIsOnScreen(ref: RefObject<Element | null>): boolean {
  const [isOnScreen, setIsOnScreen] = useState(false);
  useLayoutEffect(() => {
    if (ref.current === null) return undefined;
    // The observer first reports a frame later.
    const { top, bottom } = ref.current.getBoundingClientRect();
    setIsOnScreen(bottom >= 0 && top <= window.innerHeight);
    const observer = new IntersectionObserver((entries) =>
      setIsOnScreen(entries.at(-1)?.isIntersecting === true),
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, [ref]);
  return isOnScreen;
}
