/** Keeps the reading position of each entry of the browser's history, so that Back, Forward and a reload return to it. */

import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from "react";
import { type CoursePlace, writeCoursePlace } from "#dashboard/state/course-place.ts";
import { SITE_FOLDER } from "./course-chapters.ts";
import { holdPosition, measurePosition, type ReadingPosition } from "./reading-position.ts";
import { takeOverStaticPage } from "./static-page.ts";

const SAVE_DELAY_MS = 100;

/**
 * The storage key of the current history entry, or undefined while the address does not show `link`. Without the Navigation API,
 * all entries of one link share a key, and a newly followed link, which has no `history.state`, gets none.
 */
function entryKey(link: string): string | undefined {
  if (location.hash.split("?")[0] !== link) return undefined;
  const entry = globalThis.navigation?.currentEntry?.key ?? (history.state === null ? undefined : "");
  return entry === undefined ? undefined : `mabeam.course.position.${SITE_FOLDER}${link} ${entry}`;
}

function readPosition(key: string | undefined): ReadingPosition | undefined {
  try {
    const position: unknown = key && JSON.parse(sessionStorage.getItem(key) ?? "null");
    return Array.isArray(position) && position.every(Array.isArray) ? (position as never) : undefined;
  } catch {
    return undefined;
  }
}

function writePosition(key: string | undefined, position: ReadingPosition): void {
  try {
    if (key !== undefined) sessionStorage.setItem(key, JSON.stringify(position));
  } catch {
    // Without storage, the page opens where its link says.
  }
}

/**
 * Restores and saves the position. `article` is the child of the scrolling element. `goToPlace` is called for a `place` with no
 * saved position.
 */
export function useReadingPosition(
  article: RefObject<HTMLElement | null>,
  place: CoursePlace,
  goToPlace: () => void,
): void {
  const go = useEffectEvent(goToPlace);
  const lastKey = useRef<string>(undefined);
  useLayoutEffect(() => {
    const page = article.current?.parentElement;
    if (!page) return undefined;
    const link = writeCoursePlace(place);
    const key = entryKey(link);
    // A link to the address that is already shown leads to its heading again.
    const position = takeOverStaticPage() ?? (key === lastKey.current ? undefined : readPosition(key));
    lastKey.current = key;
    const left = new AbortController();
    const isHeld = position && holdPosition(page, position, left.signal);
    if (position === undefined) go();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const save = (event?: Event): void => {
      clearTimeout(timer);
      const now =
        position && isHeld?.() ? position : page.scrollTop > 0 ? measurePosition(page, event?.target) : [];
      lastKey.current = entryKey(link) ?? lastKey.current;
      writePosition(entryKey(link), now);
    };
    const saveSoon = (): void => {
      clearTimeout(timer);
      timer = setTimeout(save, SAVE_DELAY_MS);
    };
    page.addEventListener("scroll", saveSoon, { signal: left.signal });
    for (const type of ["click", "pagehide"])
      addEventListener(type, save, { signal: left.signal, capture: true });
    return () => {
      clearTimeout(timer);
      left.abort();
    };
  }, [article, place]);
}
