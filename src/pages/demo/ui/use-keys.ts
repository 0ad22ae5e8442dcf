/** The demo's keys, which are those of a presenter's remote. Any other key or click on the page makes the demo wait longer. */

import { useEffect } from "react";
import { useRemoteKeys } from "../../../web/presenter/use-remote-keys.ts";
import { shortcutFor, togglePlay } from "../../../web/shell/shortcuts.ts";
import { mayRun } from "../../../web/shell/use-shortcuts.ts";
import type { Director } from "./director.ts";

/** A remote's button for a blank screen sends one of these, which would open Compare or move the run. */
const BLANK_KEYS = ["b", "B", "."];

export function useKeys(
  director: Director,
  end: () => void,
  toggleNotes: () => void,
  popup: Window | null,
): void {
  const findCommand = (event: KeyboardEvent): (() => void) | undefined => {
    if (BLANK_KEYS.includes(event.key)) return director.postpone;
    const shortcut = shortcutFor(event);
    return shortcut?.run === togglePlay && mayRun(shortcut, event.target) ? director.togglePause : undefined;
  };
  const { takeOver: turn, postpone: onOtherKey } = director;
  useRemoteKeys({ home: ".demo", turn, end, toggleNotes, findCommand, onOtherKey }, popup);
  useEffect(() => {
    window.addEventListener("pointerdown", director.postpone, true);
    return () => window.removeEventListener("pointerdown", director.postpone, true);
  }, [director]);
}
