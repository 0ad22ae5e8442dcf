/** Enters the presentation mode, for Teach and the search. */

import { uiStore } from "./hooks.ts";

/** What a link has locked stays locked. */
export function startPresenting(): void {
  uiStore.setState(({ display }) => ({ display: { ...display, frame: "present" }, teachOpen: false }));
}
