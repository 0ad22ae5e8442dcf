/**
 * Keeps the keyboard focus from being lost when the focused control disappears, as "Resume" does once it has worked. The focus
 * moves to the enclosing region of the page, and never to another control, which a repeated key would press.
 */

import { takeFocus } from "../widgets/panel-focus.ts";

const PARTS = "main, dialog, nav, section[aria-label], [tabindex='-1']:not(button, a, input)";

function ancestorsOf({ parentElement }: Element): readonly HTMLElement[] {
  return parentElement === null ? [] : [parentElement, ...ancestorsOf(parentElement)];
}

function focusPart(ancestors: readonly HTMLElement[]): void {
  if (document.activeElement !== document.body) return;
  const part =
    ancestors.find((one) => one.isConnected && one.matches(PARTS)) ?? document.getElementById("page");
  if (part?.hasAttribute("tabindex") === false) {
    part.tabIndex = -1;
    part.addEventListener("blur", () => part.removeAttribute("tabindex"), { once: true });
  }
  takeFocus(part, { preventScroll: true });
}

/**
 * Starts watching, and returns a function that stops it. Only the focused element's ancestors are observed, so an animation costs
 * nothing.
 */
export function rescueFocus(): () => void {
  let observer: MutationObserver | undefined;
  const watch = ({ target }: FocusEvent): void => {
    const focused = target as Element;
    const ancestors = ancestorsOf(focused);
    observer?.disconnect();
    observer = new MutationObserver((_changes, self) => {
      // A click on the background gives up the focus on purpose.
      if (document.activeElement !== focused) self.disconnect();
      // A menu, a dialog or a tree that moves the focus itself has done so within a frame.
      if (!focused.isConnected)
        requestAnimationFrame(() => requestAnimationFrame(() => focusPart(ancestors)));
    });
    for (const ancestor of ancestors) observer.observe(ancestor, { childList: true });
  };
  document.addEventListener("focusin", watch);
  return () => {
    document.removeEventListener("focusin", watch);
    observer?.disconnect();
  };
}
