/** Which step of the demo is shown. It moves on by itself until the presenter presses or draws anything. */

import { useCallback, useEffect, useState } from "react";
import { STEPS } from "./steps.ts";

export interface Pace {
  readonly index: number;
  readonly isAutomatic: boolean;
  readonly setAutomatic: (isAutomatic: boolean) => void;
  readonly turn: (by: number) => void;
}

/** A presenter's remote sends the page keys or the arrows. */
const TURNS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };
const USES_ARROWS = "input, select, [role=slider], [role=menu]";

/** The keys also work in `popup`, which has the focus while the presenter reads it. */
export function usePace(onEnd: () => void, onNotes: () => void, popup: Window | null): Pace {
  const [index, setIndex] = useState(0);
  const [isAutomatic, setAutomatic] = useState(true);
  const turn = useCallback((by: number) => {
    setAutomatic(false);
    setIndex((now) => Math.min(STEPS.length - 1, Math.max(0, now + by)));
  }, []);
  useEffect(() => {
    if (!isAutomatic || index === STEPS.length - 1) return undefined;
    const timer = setTimeout(() => setIndex(index + 1), 1_000 * (STEPS[index]?.seconds ?? 0));
    return () => clearTimeout(timer);
  }, [index, isAutomatic]);
  useEffect(() => {
    const takeOver = ({ target }: Event): void => {
      if (!(target instanceof Element && target.closest(".demo") !== null)) setAutomatic(false);
    };
    const onKey = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, altKey, repeat } = event;
      const within = (selector: string): boolean =>
        target instanceof Element && target.closest(selector) !== null;
      if (
        ctrlKey ||
        metaKey ||
        altKey ||
        within(".popover, dialog") ||
        (key.startsWith("Arrow") && within(USES_ARROWS)) ||
        (key === "n" && within("input, select, textarea"))
      )
        return;
      const by = TURNS[key];
      const command = key === "Escape" ? onEnd : key === "n" ? onNotes : by && (() => turn(by));
      if (!command) {
        takeOver(event);
        return;
      }
      // Before the dashboard hears it: there an arrow is one event.
      event.preventDefault();
      event.stopPropagation();
      if (!repeat) command();
    };
    window.addEventListener("keydown", onKey, true);
    popup?.addEventListener("keydown", onKey, true);
    window.addEventListener("pointerdown", takeOver, true);
    return () => {
      window.removeEventListener("keydown", onKey, true);
      if (popup?.closed === false) popup.removeEventListener("keydown", onKey, true);
      window.removeEventListener("pointerdown", takeOver, true);
    };
  }, [onEnd, onNotes, turn, popup]);
  return { index, isAutomatic, setAutomatic, turn };
}
