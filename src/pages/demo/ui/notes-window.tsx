/**
 * The speaker notes in a window of their own, for the screen that the audience does not see. The page draws into a
 * blank window, so it needs no network and cannot fall out of step.
 */

import { type ReactNode, useCallback, useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { STEPS } from "./steps.ts";

/** "page" where no window can be opened. Null while they are hidden. */
type NotesPlace = Window | "page" | null;

/** The window has none of the page's style sheets. */
const STYLE = `:root { color-scheme: light dark; }
body { margin: 1.2em; font: 20px/1.4 system-ui, sans-serif; }
h1 { font-size: 1.2em; }
button { margin-right: 0.5em; padding: 0.4em 0.8em; font: inherit; }
.demo-caption, footer p { font-size: 0.8em; }
.demo-caption { padding-left: 0.8em; border-left: 3px solid; }`;

function openWindow(): Window | "page" {
  // On a phone it would be a tab that hides the run, and a hidden run waits.
  const popup = matchMedia("(pointer: coarse)").matches
    ? null
    : window.open("", "", "popup,width=640,height=600");
  if (popup === null) return "page";
  popup.document.title = "Speaker notes";
  popup.document.documentElement.lang = "en";
  return popup;
}

export function useNotesPlace(): readonly [NotesPlace, toggle: () => void] {
  const [place, setPlace] = useState<NotesPlace>(null);
  useEffect(() => {
    if (place === null || place === "page") return undefined;
    const close = (): void => place.close();
    place.addEventListener("pagehide", () => setPlace((now) => (now === place ? null : now)));
    window.addEventListener("pagehide", close);
    return () => {
      window.removeEventListener("pagehide", close);
      close();
    };
  }, [place]);
  return [place, useCallback(() => setPlace(place === null ? openWindow() : null), [place])];
}

interface Props {
  readonly popup: Window;
  readonly step: number;
  readonly isAutomatic: boolean;
  readonly turn: (by: 1 | -1) => void;
  /** What the audience reads now. */
  readonly caption: ReactNode;
}

export function NotesWindow({ popup, step, isAutomatic, turn, caption }: Props): ReactNode {
  const { title, notes } = STEPS[step] ?? STEPS[0];
  const next = STEPS[step + 1];
  return createPortal(
    <main>
      <style>{STYLE}</style>
      <h1>{`${step + 1}/${STEPS.length} ${title}`}</h1>
      <p>{notes}</p>
      {caption}
      <footer>
        <p>
          {next === undefined ? "This is the last step." : `Next: ${next.title}.`}
          {isAutomatic && next !== undefined
            ? " The demo goes on by itself until you turn a scene yourself."
            : ""}
        </p>
        <button type="button" onClick={() => turn(-1)}>
          Back
        </button>
        <button type="button" onClick={() => turn(1)}>
          Next
        </button>
      </footer>
    </main>,
    popup.document.body,
  );
}
