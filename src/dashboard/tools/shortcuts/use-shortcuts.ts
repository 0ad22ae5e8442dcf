/**
 * Listens for the shortcuts of the table, for the whole page.
 *
 * Invariants
 * - A key already used by a focused part (it prevented the default) is left alone, and so is typing in a field.
 * - Space and arrows keep their meaning on buttons, links and other controls.
 * - While the help sheet is open only Escape and ? act; with single keys switched off only Escape and what is pressed
 *   with control act.
 * - A held key waits for the answer to its last press: letting go of it stops the run at once.
 */
import { useLayoutEffect } from "react";
import { TYPING } from "../../parts/typing.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { isLocked } from "../../state/ui-store.ts";
import { type Shortcut, shortcutFor } from "./shortcuts.ts";

export function useShortcuts(): void {
  const session = useSession();
  // A layout effect, so that a key pressed right after the first paint is not missed.
  useLayoutEffect(() => {
    let unanswered = 0;
    const onKeyDown = async (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.altKey) return;
      const shortcut = shortcutFor(event);
      if (shortcut === undefined || !mayRun(shortcut, event.target)) return;
      event.preventDefault();
      if (shortcut.isTool && isLocked(uiStore, "tools")) return;
      if (event.repeat && unanswered > 0) return;
      unanswered++;
      await shortcut.run({ session, runStore, uiStore });
      unanswered--;
    };
    window.addEventListener("keydown", onKeyDown);
    return () => window.removeEventListener("keydown", onKeyDown);
  }, [session]);
}

const PRESSABLE = "button, a[href], summary, [role=button], [role=menuitem], [role=option], [role=tab]";
const USES_ARROWS =
  "[role=slider], [role=separator], [role=tablist], [role=menu], [role=listbox], [role=radiogroup], [data-scrolls]";

/** The page behind a popover is inert, and a menu takes letters as type-ahead. */
const actsInPopover = ({ group }: Shortcut, target: Element): boolean =>
  group === "Time" && target.closest("[role=menu]") === null;

/** Whether a shortcut may act while `target` has the focus. */
export function mayRun(shortcut: Shortcut, target: EventTarget | null): boolean {
  const { helpOpen, paletteOpen, consoleOpen, explained, labs, course, keyboardEnabled } = uiStore.getState();
  if (paletteOpen || explained !== null || labs !== null) return false;
  if (course !== null && !shortcut.actsInCourse && !helpOpen) return false;
  if (target instanceof Element && target.closest(".popover") !== null && !actsInPopover(shortcut, target))
    return false;
  if (shortcut.key === "Escape") return !(target instanceof Element && target.matches(TYPING));
  // The console is still being fetched, and what is typed is meant for it.
  if (consoleOpen && document.querySelector(".console") === null) return false;
  if (!keyboardEnabled && shortcut.ctrl !== true) return false;
  if (helpOpen && shortcut.key !== "?") return false;
  if (!(target instanceof Element)) return true;
  if (target.matches(TYPING)) return false;
  if (shortcut.key === " ")
    return target.closest(PRESSABLE) === null || target.matches("[aria-disabled=true]");
  if (shortcut.key.startsWith("Arrow")) return target.closest(USES_ARROWS) === null;
  return true;
}
