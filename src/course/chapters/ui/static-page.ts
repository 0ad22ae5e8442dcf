/** Lets the app take over from a prerendered page of the course, such as `course-raft.html`, which tools/course-pages builds. */

import { measurePosition, type ReadingPosition } from "./reading-position.ts";

/** Removes the static page in which the app has started, if it did, and returns where its reader had scrolled. */
export function takeOverStaticPage(): ReadingPosition | undefined {
  const page = document.getElementById("static-page");
  if (page === null) return undefined;
  const position = scrollY > 0 ? measurePosition(page) : undefined;
  page.remove();
  document.getElementById("static-style")?.remove();
  scrollTo(0, 0);
  leavePathAtFirstInput();
  return position;
}

/**
 * At the reader's first input, replaces the chapter's path in the address with the site's folder, on which the addresses of runs
 * and labs are based. A search engine's crawler gives no input, and so sees no change that it could take for a redirect.
 */
function leavePathAtFirstInput(): void {
  const path = location.pathname;
  const left = new AbortController();
  const moveEntry = (): void =>
    history.replaceState(history.state, "", `./${location.search}${location.hash}`);
  const leave = (): void => {
    left.abort();
    moveEntry();
    // An earlier history entry may still have the chapter's path, and going to another path fires no `hashchange`.
    addEventListener("popstate", () => {
      if (location.pathname !== path) return;
      moveEntry();
      dispatchEvent(new HashChangeEvent("hashchange"));
    });
  };
  for (const type of ["pointerdown", "keydown", "click", "drop"])
    addEventListener(type, leave, { signal: left.signal, capture: true });
}
