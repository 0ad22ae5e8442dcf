/** A class's screens change when other people act, so any control may be removed, hidden or disabled while it has the focus. */

/** Moves a lost focus to the first match of `fallback` in `root`, or else to `root`. Both must be focusable. Returns how to stop. */
export function keepFocus(root: HTMLElement, fallback: string): () => void {
  let focused: Element | undefined;
  const remember = ({ target }: FocusEvent): void => {
    focused = target as Element;
  };
  const observer = new MutationObserver(() => {
    if (focused === undefined || (focused.isConnected && !focused.closest(":disabled, [hidden]"))) return;
    const isLost = document.activeElement === focused || document.activeElement === document.body;
    focused = undefined;
    if (isLost) (root.querySelector<HTMLElement>(fallback) ?? root).focus({ preventScroll: true });
  });
  root.addEventListener("focusin", remember);
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ["disabled", "hidden"] });
  return () => {
    root.removeEventListener("focusin", remember);
    observer.disconnect();
  };
}
