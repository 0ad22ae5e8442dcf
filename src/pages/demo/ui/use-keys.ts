/** The demo's keys, which are those of a presenter's remote. Any other key or click on the page makes the demo wait longer. */

import { useEffect } from "react";
import { shortcutFor, togglePlay } from "../../../web/shell/shortcuts.ts";
import { mayRun, TYPING } from "../../../web/shell/use-shortcuts.ts";
import type { Director } from "./director.ts";

const TURNS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };
/** A remote's button for a blank screen sends one of these, which would open Compare or move the run. */
const BLANK_KEYS = ["b", "B", "."];
/** The timeline is left out, because it keeps the focus after a click. */
const USES_ARROWS = "input, select, [role=slider]:not(.strip), [role=menu], [role=application]";

function findCommand(director: Director, event: KeyboardEvent): (() => void) | undefined {
  const by = TURNS[event.key];
  if (by) return () => director.takeOver(by);
  if (BLANK_KEYS.includes(event.key)) return director.postpone;
  const shortcut = shortcutFor(event);
  return shortcut?.run === togglePlay && mayRun(shortcut, event.target) ? director.togglePause : undefined;
}

/** A clicked button gives up the focus, because Space would press it again, and should pause. A button pressed by key keeps it. */
function releaseClickedButton({ detail, target }: MouseEvent): void {
  const button = (target as Partial<Element>).closest?.("button:not([aria-haspopup], .popover *, dialog *)");
  if (detail > 0 && button === document.activeElement) document.querySelector<HTMLElement>(".demo")?.focus();
}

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
      // An element of the notes' window is no instance of this window's Element.
      const within = (selector: string): boolean => (target as Partial<Element>).closest?.(selector) != null;
      const isTaken =
        ctrlKey ||
        metaKey ||
        altKey ||
        within(".popover, dialog") ||
        (key.startsWith("Arrow") && within(USES_ARROWS)) ||
        (key === " " && within("button, [role=application]")) ||
        (key.length === 1 && within(TYPING));
      const by = TURNS[key];
      const command =
        key === "Escape" ? onEnd : key.toLowerCase() === "n" ? onNotes : findCommand(director, event);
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
    window.addEventListener("click", releaseClickedButton);
    window.addEventListener("pointerdown", director.postpone, true);
    return () => {
      window.removeEventListener("keydown", onKey, true);
      if (popup?.closed === false) popup.removeEventListener("keydown", onKey, true);
      window.removeEventListener("click", releaseClickedButton);
      window.removeEventListener("pointerdown", director.postpone, true);
    };
  }, [director, onEnd, onNotes, popup]);
}
