/**
 * Focus handling of a side panel: it takes the focus on opening and restores it on closing. Escape closes it unless a
 * child handled the key.
 */
import { type RefObject, useEffect, useRef } from "react";

/** The panel's element takes the reference and a `tabIndex` of -1. `close` must be the same function each time. */
export function usePanelFocus(close: () => void): RefObject<HTMLElement | null> {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    const element = panel.current;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      event.preventDefault();
      close();
    };
    element?.focus();
    element?.addEventListener("keydown", onKeyDown);
    return () => {
      element?.removeEventListener("keydown", onKeyDown);
      if (opener instanceof HTMLElement) opener.focus();
    };
  }, [close]);
  return panel;
}
