/** The demo's keys, which are those of a presenter's remote. Any other key or click on the page makes the demo wait longer. */

import { useEffect } from "react";
import type { Director } from "./director.ts";

const TURNS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };
/** The timeline is left out, because it keeps the focus after a click. */
const USES_ARROWS = "input, select, [role=slider]:not(.strip), [role=menu], [role=application]";

/** The keys also work in `popup`, which has the focus while the presenter reads it. */
export function useKeys(
  director: Director,
  onEnd: () => void,
  onNotes: () => void,
  popup: Window | null,
): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, altKey, repeat } = event;
      const within = (selector: string): boolean =>
        target instanceof Element && target.closest(selector) !== null;
      const isTaken =
        ctrlKey ||
        metaKey ||
        altKey ||
        within(".popover, dialog") ||
        (key.startsWith("Arrow") && within(USES_ARROWS)) ||
        (key === "n" && within("input, select, textarea"));
      const by = TURNS[key];
      const command = key === "Escape" ? onEnd : key === "n" ? onNotes : by && (() => director.turn(by));
      if (isTaken || !command) {
        director.postpone();
        return;
      }
      // Before the dashboard hears it: there an arrow is one event.
      event.preventDefault();
      event.stopPropagation();
      // Otherwise Space, which should pause, would press the button of the scene before again.
      if (by && within("button") && !within(".demo")) document.querySelector<HTMLElement>(".demo")?.focus();
      if (!repeat) command();
    };
    window.addEventListener("keydown", onKey, true);
    popup?.addEventListener("keydown", onKey, true);
    window.addEventListener("pointerdown", director.postpone, true);
    return () => {
      window.removeEventListener("keydown", onKey, true);
      if (popup?.closed === false) popup.removeEventListener("keydown", onKey, true);
      window.removeEventListener("pointerdown", director.postpone, true);
    };
  }, [director, onEnd, onNotes, popup]);
}
