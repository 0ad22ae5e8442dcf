/** The lenses of the open page, where it has several. Each has its own address, so they are not an ARIA tab list. */
import type { ReactNode } from "react";
import { LENSES } from "../pages/index.ts";
import { prefetchLens } from "../pages/use-lens.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { setLens } from "../state/ui-store.ts";
import { useNavigation } from "./use-navigation.ts";
import "./page-tabs.css";

/** On a phone the row scrolls. */
function reveal(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

export function PageTabs(): ReactNode {
  const open = useUi((state) => state.lens);
  const page = useNavigation().find(({ lenses }) => lenses.includes(open));
  if (page === undefined || page.lenses.length < 2 || LENSES[open].isDialog) return null;
  return (
    <ul className="page-tabs" aria-label={`Views of ${page.title}`}>
      {page.lenses.map((id) => (
        <li key={id}>
          <button
            ref={id === open ? reveal : undefined}
            type="button"
            aria-current={id === open}
            aria-keyshortcuts={LENSES[id].key}
            title={LENSES[id].hint}
            onPointerEnter={() => prefetchLens(id)}
            onClick={() => setLens(uiStore, id)}
          >
            {LENSES[id].title}
          </button>
        </li>
      ))}
    </ul>
  );
}
