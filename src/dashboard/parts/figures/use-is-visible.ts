/** Whether the reader can see an element. It also works inside a frame of another site. */
import { type RefObject, useEffect, useState, useSyncExternalStore } from "react";

function onVisibilityChange(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

/** False in a hidden tab. `rootMargin` widens the screen, as for an `IntersectionObserver`. */
export function useIsVisible(element: RefObject<Element | null>, rootMargin = "0px"): boolean {
  const [isOnScreen, setIsOnScreen] = useState(false);
  const isHidden = useSyncExternalStore(onVisibilityChange, () => document.hidden);
  useEffect(() => {
    if (element.current === null) return undefined;
    // The first applies to the window, and the second to a scrolling element inside it.
    const margins = { rootMargin, scrollMargin: rootMargin };
    const observer = new IntersectionObserver(
      (entries) => setIsOnScreen(entries.at(-1)?.isIntersecting === true),
      margins,
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, rootMargin]);
  return isOnScreen && !isHidden;
}
