/** The keys of a presenter's remote, for the demo and for a chapter's slides. Page Down and Page Up work wherever the focus is. */

import { useEffect, useEffectEvent } from "react";
import { TYPING } from "../typing.ts";
import "./blank-screen.css";

const TURNS: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
};
/** A remote's button for a blank screen sends one of these. */
const BLANK_KEYS = [".", "b", "B"];
/** The timeline is left out, because it keeps the focus after a click. */
const USES_ARROWS = `${TYPING}, [role=slider]:not(.strip), [role=menu], [role=application]`;

interface Remote {
  /** A selector of the element that gets the focus when a button gives it up. */
  readonly home: string;
  turn(by: 1 | -1): void;
  end(): void;
  toggleNotes(): void;
  /** What a further key does, or what one of these does instead. */
  findCommand(event: KeyboardEvent): (() => void) | undefined;
  /** For a key that is left to the page. */
  onOtherKey?(): void;
}

/** An element of the notes' window is no instance of this window's Element. */
export function isWithin({ target }: Event, selector: string): boolean {
  return (target as Partial<Element>).closest?.(selector) != null;
}

/** A remote's start button sends F5, with or without Shift. With Ctrl or ⌘, the key stays the browser's. */
export function isStartKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return key === "F5" && !ctrlKey && !metaKey && !altKey;
}

/** For a page in a frame on a slide, which has the focus after a click: the keys that it does not pass on by itself. */
export function forwardRemoteKey(event: KeyboardEvent): void {
  if (!isStartKey(event) && (!BLANK_KEYS.includes(event.key) || isTaken(event))) return;
  event.preventDefault();
  event.stopPropagation();
  dispatchEvent(new KeyboardEvent("keydown", { key: event.key, repeat: event.repeat }));
}

const isBlank = (): boolean => document.documentElement.hasAttribute("data-is-blank");
const setBlank = (to: boolean): void => void document.documentElement.toggleAttribute("data-is-blank", to);
const endBlank = (): void => setBlank(false);

function isTaken(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey } = event;
  return (
    ctrlKey ||
    metaKey ||
    altKey ||
    isWithin(event, ".popover, dialog") ||
    (key.startsWith("Arrow") && isWithin(event, USES_ARROWS)) ||
    (key === " " && isWithin(event, "button, summary, [role=application]")) ||
    (key.length === 1 && isWithin(event, TYPING))
  );
}

function findCommand(remote: Remote, event: KeyboardEvent): (() => void) | undefined {
  // A reload would lose the guesses and edits.
  if (isStartKey(event)) return endBlank;
  if (isTaken(event)) return undefined;
  // The press that brings the picture back does nothing else, so the room sees what it saw before.
  if (isBlank()) return event.key === "Shift" ? undefined : endBlank;
  if (BLANK_KEYS.includes(event.key))
    return () => {
      setBlank(true);
      remote.onOtherKey?.();
    };
  const by = TURNS[event.key];
  const own = remote.findCommand(event);
  if (own !== undefined) return own;
  if (by) return () => remote.turn(by);
  if (event.key === "Escape") return remote.end;
  return event.key.toLowerCase() === "n" ? remote.toggleNotes : undefined;
}

/** The keys also work in `popup`, which has the focus while the presenter reads it. */
export function useRemoteKeys(remote: Remote, popup: Window | null): void {
  const { home } = remote;
  useEffect(() => {
    window.addEventListener("pointerup", endBlank);
    return () => {
      window.removeEventListener("pointerup", endBlank);
      endBlank();
    };
  }, []);
  const onKey = useEffectEvent((event: KeyboardEvent): void => {
    const command = findCommand(remote, event);
    if (command === undefined) {
      remote.onOtherKey?.();
      return;
    }
    // Before the dashboard or a slider hears it: there an arrow is one event, and Page Down is a large step.
    event.preventDefault();
    event.stopPropagation();
    // Otherwise Space would press the button of the scene before again.
    if (TURNS[event.key] && isWithin(event, "button") && !isWithin(event, home))
      document.querySelector<HTMLElement>(home)?.focus();
    if (!event.repeat) command();
  });
  useEffect(() => {
    // A clicked button gives up the focus, because Space would press it again. A button pressed by key keeps it.
    const releaseClickedButton = ({ detail, target }: MouseEvent): void => {
      const button = (target as Partial<Element>).closest?.(
        "button:not([aria-haspopup], .popover *, dialog *)",
      );
      if (detail > 0 && button === document.activeElement) document.querySelector<HTMLElement>(home)?.focus();
    };
    window.addEventListener("keydown", onKey, true);
    popup?.addEventListener("keydown", onKey, true);
    window.addEventListener("click", releaseClickedButton);
    return () => {
      window.removeEventListener("keydown", onKey, true);
      if (popup?.closed === false) popup.removeEventListener("keydown", onKey, true);
      window.removeEventListener("click", releaseClickedButton);
    };
  }, [home, popup]);
}
