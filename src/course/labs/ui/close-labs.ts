/** Closes the Labs screen and moves the focus to the page behind it. */

import { flushSync } from "react-dom";
import { uiStore } from "#dashboard/state/hooks.ts";

export function closeLabs(): void {
  // The page cannot take the focus while the screen hides it.
  flushSync(() => uiStore.setState({ labs: null }));
  document.getElementById("page")?.focus();
}
