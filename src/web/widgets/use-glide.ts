/** Animates list entries to their new positions, so that a reader can follow one while the list grows at the top. */
import { type RefObject, useLayoutEffect, useRef } from "react";

export function useGlide<E extends HTMLElement>(): RefObject<E | null> {
  const list = useRef<E>(null);
  const tops = useRef<ReadonlyMap<Element, number>>(new Map());
  // After every rendering: an entry also moves when one above it grows.
  useLayoutEffect(() => {
    const entries = [...(list.current?.children ?? [])] as HTMLElement[];
    const before = tops.current;
    tops.current = new Map(entries.map((entry) => [entry, entry.offsetTop]));
    for (const [entry, top] of tops.current) glide(entry, (before.get(entry) ?? top) - top);
  });
  return list;
}

function glide(entry: Element, fromPx: number): void {
  if (fromPx === 0) return;
  // The duration is zero for users who prefer reduced motion.
  const time = getComputedStyle(entry).getPropertyValue("--motion-layout");
  // The build writes whichever unit is shorter, such as `.12s` for `120ms`.
  const duration = Number.parseFloat(time) * (time.includes("ms") ? 1 : 1_000);
  entry.animate([{ translate: `0 ${fromPx}px` }, { translate: "0 0" }], { duration, easing: "ease-out" });
}
