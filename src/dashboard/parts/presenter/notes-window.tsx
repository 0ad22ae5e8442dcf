/**
 * The speaker notes in a window of their own, for the screen that the audience does not see. The page draws into a
 * blank window, so it needs no network and cannot fall out of step.
 */

import { type ReactNode, useCallback, useEffect, useState } from "react";
import { createPortal } from "react-dom";

/** "page" where no window can be opened. Null while they are hidden. */
type NotesPlace = Window | "page" | null;

/** The window has none of the page's style sheets. */
const STYLE = `:root { color-scheme: dark; background: #181c33; color: #eef0fb; }
body { margin: 0; font: 20px/1.4 system-ui, sans-serif; }
main { display: grid; grid-template-rows: minmax(0, 1fr) auto; height: 100vh; }
main > div { padding: 1em; overflow: auto; overflow-wrap: break-word; }
main > div:has(> .notes-text) { display: grid; grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr); padding-block: 0.6em 0; }
.notes-text { margin-top: 0.3em; overflow: auto; border-block: 1px solid #282d55; }
.notes-text + div > * { margin: 0.3em 0 0; }
header { display: flex; justify-content: space-between; }
h1, [role=timer] { margin: 0; font-size: 1.2em; font-weight: 600; font-variant-numeric: tabular-nums; }
h2 { margin: 1em 0 0; color: #6ea2ff; font-size: 0.8em; }
p { margin: 0.5em 0; }
a { color: inherit; pointer-events: none; text-decoration: none; }
img { max-width: 100%; }
small, [role=timer], [data-is-now=false] { color: #b9bedb; }
[data-is-now=false] > :not(h2), .demo-caption { font-size: 0.8em; }
.demo-caption { padding-left: 0.8em; border-left: 3px solid; }
.katex-html, [data-footnote] { display: none; }
footer { display: flex; gap: 0.5em; padding: 0.6em 1em; }
button { flex: 1; padding: 0.4em; border: 0; border-radius: 8px; background: #282d55; font: inherit; font-weight: 600; }
button:last-child { background: #6ea2ff; color: #06121f; }`;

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
  readonly turn: (by: 1 | -1) => void;
  /** A further button, between Back and Next. */
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

export function NotesWindow({ popup, turn, action, children }: Props): ReactNode {
  return createPortal(
    <main>
      <style>{STYLE}</style>
      <div>{children}</div>
      <footer>
        <button type="button" onClick={() => turn(-1)}>
          Back
        </button>
        {action}
        <button type="button" onClick={() => turn(1)}>
          Next
        </button>
      </footer>
    </main>,
    popup.document.body,
  );
}
