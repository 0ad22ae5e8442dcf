/**
 * Focus handling of a side panel: it takes the focus on opening and restores it on closing. Escape closes it unless a
 * child handled the key.
 */
import { type RefObject, useEffect, useRef } from "react";

/** Inside another page's frame it does nothing until the reader is there, because the host would scroll and lose its keys. */
export function takeFocus(element: HTMLElement | null, options?: FocusOptions): void {
  if (window.parent === window || document.hasFocus()) element?.focus(options);
}

/**
 * The panel's element takes the reference and a `tabIndex` of -1. `close` must be the same function each time.
 * `fallback` selects what gets the focus back if nothing had it, as after a shortcut.
 */
export function usePanelFocus(close: () => void, fallback?: string): RefObject<HTMLElement | null> {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    const element = panel.current;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      event.preventDefault();
      close();
    };
    takeFocus(element);
    element?.addEventListener("keydown", onKeyDown);
    return () => {
      element?.removeEventListener("keydown", onKeyDown);
      if (opener instanceof HTMLElement) opener.focus();
      if (fallback !== undefined && document.activeElement === document.body)
        document.querySelector<HTMLElement>(fallback)?.focus();
    };
  }, [close, fallback]);
  return panel;
}

/** A `ref` for a panel that opens without taking the focus. If it closes while it has the focus, that returns to where it came from. */
export function returnFocus(panel: HTMLElement): () => void {
  let origin = document.activeElement;
  const remember = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget instanceof HTMLElement && !panel.contains(relatedTarget)) origin = relatedTarget;
  };
  panel.addEventListener("focusin", remember);
  return () => {
    panel.removeEventListener("focusin", remember);
    if (panel.contains(document.activeElement) && origin instanceof HTMLElement) origin.focus();
  };
}
