/**
 * Removes the skeleton in index.html once the page behind it shows the run, or the reason why it cannot. On the landing
 * page the skeleton holds the prerendered first screen, whose focus, scroll positions and presses go to the live page.
 */

import { afterPaint } from "../../state/after-paint.ts";
import { whenDrawn } from "../../state/drawing.ts";
import { firstText } from "../../state/open-palette.ts";
import type { RunStore } from "../../state/run-store.ts";

/** What tools/first-screen/show.js has recorded. */
interface FirstScreen {
  /** The virtual time that it shows. */
  readonly nowUs: number;
  readonly remove: () => void;
  /** Resolves when no pointer or key is held on it. A press that began there would be lost with it. */
  readonly released: () => Promise<void>;
  readonly presses: () => readonly Element[];
  /** What was typed after a press of Search. */
  readonly query: () => string;
  readonly scrolled: ReadonlySet<Element>;
  readonly nameOf: (control: Element) => string;
}

declare global {
  var firstScreen: FirstScreen | undefined;
}

export function removePlaceholderWhenLive(runStore: RunStore): void {
  if (document.getElementById("still") === null) return;
  const check = async (): Promise<void> => {
    const { connection, assigns } = runStore.getState();
    const hasFailed =
      (connection.kind !== "connecting" && connection.kind !== "live") ||
      document.querySelector(".load-failure, .notice-problem .button") !== null;
    const page = document.querySelector("#root main");
    if (!hasFailed && (assigns.run === undefined || page === null || page.querySelector(".page-waiting")))
      return;
    // Time must not jump back from the moment of the first screen.
    if (!hasFailed && assigns.run?.playing && assigns.run.nowUs < (globalThis.firstScreen?.nowUs ?? 0))
      return;
    observer.disconnect();
    unsubscribe();
    if (hasFailed || globalThis.firstScreen === undefined) return removePlaceholder();
    // Pictures are drawn after their page, once they are measured.
    await new Promise<void>(afterPaint);
    await new Promise<void>(whenDrawn);
    await globalThis.firstScreen?.released();
    await takeOver(globalThis.firstScreen);
  };
  // The document does not change with the run on a page that shows nothing of it, such as the course's contents.
  const unsubscribe = runStore.subscribe(check);
  const observer = new MutationObserver(check);
  observer.observe(document.body, { childList: true, characterData: true, subtree: true });
}

export function removePlaceholder(): void {
  globalThis.firstScreen?.remove();
  document.getElementById("still")?.remove();
}

async function takeOver(first: FirstScreen | undefined): Promise<void> {
  if (first === undefined) return removePlaceholder();
  const liveOf = (element: Element | null): HTMLElement | undefined => counterpart(element, first);
  const focused = liveOf(document.activeElement);
  const pressed = first.presses().map(liveOf);
  for (const element of first.scrolled) liveOf(element)?.scrollTo(element.scrollLeft, element.scrollTop);
  removePlaceholder();
  focused?.focus({ preventScroll: true });
  firstText.setState(first.query(), true);
  for (const control of pressed) {
    control?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
    // React renders the result of a click in a microtask.
    await Promise.resolve();
  }
}

/** The live element with the same tag and class: the one whose name is the same or has only grown, or else the one in the same position. */
function counterpart(element: Element | null, { nameOf }: FirstScreen): HTMLElement | undefined {
  if (!element?.closest("#first-screen")) return undefined;
  const name = nameOf(element);
  for (const isAlike of [
    (other: string) => other === name,
    (other: string) => other.startsWith(name),
    () => true,
  ]) {
    const [own = [], live = []] = ["first-screen", "root"].map((id) =>
      [...document.querySelectorAll<HTMLElement>(`#${id} ${element.localName}`)].filter(
        (other) => other.getAttribute("class") === element.getAttribute("class") && isAlike(nameOf(other)),
      ),
    );
    if (own.length === live.length) return live[own.indexOf(element as HTMLElement)];
  }
  return undefined;
}
