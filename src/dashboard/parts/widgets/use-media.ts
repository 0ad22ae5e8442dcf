/** Follows a media query, for the few decisions that style sheets cannot take (what a button does, where focus goes). */
import { useSyncExternalStore } from "react";

export const PHONE = "(max-width: 640px)";
/** Too narrow for the page and a side panel together. */
export const NARROW = "(max-width: 960px)";
/** Where tokens.css makes the text a fifth larger. */
export const PROJECTOR = "(min-width: 1800px) and (min-height: 950px)";

interface MediaSource {
  readonly subscribe: (onChange: () => void) => () => void;
  readonly matches: () => boolean;
}

/** One source per query for the life of the page: a component that renders again subscribes nothing anew. */
const sources = new Map<string, MediaSource>();

/** `mabeam chapter check` draws pictures in Node. */
const NO_WINDOW: MediaSource = { subscribe: () => () => undefined, matches: () => false };

export function useMedia(query: string): boolean {
  const source = typeof window === "undefined" ? NO_WINDOW : sourceOf(query);
  return useSyncExternalStore(source.subscribe, source.matches, source.matches);
}

function sourceOf(query: string): MediaSource {
  const known = sources.get(query);
  if (known !== undefined) return known;
  const list = window.matchMedia(query);
  const source: MediaSource = {
    subscribe(onChange) {
      list.addEventListener("change", onChange);
      return () => list.removeEventListener("change", onChange);
    },
    matches: () => list.matches,
  };
  sources.set(query, source);
  return source;
}
