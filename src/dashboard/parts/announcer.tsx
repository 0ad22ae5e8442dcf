/** The one live region in which a screen reader hears the cards of the open page. While a page has cards, the narration line's own live region is muted. */

import { type ReactNode, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";

export interface SpokenCard {
  readonly title: string;
  readonly detail: string;
}

/** The live region's text, and the number of mounted lists of cards that use the region. */
const spokenStore = createStore(() => ({ text: "", cardLists: 0 }));

export function Announcer(): ReactNode {
  return (
    <p className="visually-hidden" aria-live="polite" data-announcer>
      {useStore(spokenStore, ({ text }) => text)}
    </p>
  );
}

export function useHasSpokenCards(): boolean {
  return useStore(spokenStore, ({ cardLists }) => cardLists > 0);
}

/**
 * Announces each card when its title appears, so a count in its detail is not read again as it grows. The cards that a page
 * opens with are not announced. `read` is called after each render.
 */
export function useSpokenCards(isSpoken: boolean, read: () => readonly SpokenCard[]): void {
  const titles = useRef<readonly string[]>(undefined);
  useEffect(() => {
    if (!isSpoken) return undefined;
    spokenStore.setState(({ cardLists }) => ({ cardLists: cardLists + 1 }));
    return () => spokenStore.setState(({ cardLists }) => ({ cardLists: cardLists - 1, text: "" }));
  }, [isSpoken]);
  useEffect(() => {
    const [cards, known] = [read(), titles.current];
    titles.current = cards.map(({ title }) => title);
    const news = cards.filter(({ title }) => known?.includes(title) === false);
    if (isSpoken && news.length > 0)
      spokenStore.setState({ text: news.map(({ title, detail }) => `${title} ${detail}`.trim()).join(" ") });
  });
}
