/** On a touch screen a menu or a dialog fills the page, so people expect Back to close it. */
import { useEffect, useRef } from "react";
import { openOverlays } from "../../state/open-overlays.ts";
import { useMedia } from "./use-media.ts";

export function useCloseOnBack(close: () => void, isOpen = true): void {
  const newest = useRef(close);
  newest.current = close;
  // The history of an embedded page is its host's.
  const isWanted = useMedia("(pointer: coarse)") && isOpen && window === window.top;
  useEffect(() => {
    if (!isWanted) return;
    const own = (): void => newest.current();
    openOverlays.setState((all) => [...all, own], true);
    return () => openOverlays.setState((all) => all.filter((one) => one !== own), true);
  }, [isWanted]);
}
