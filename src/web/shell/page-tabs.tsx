/** The tabs of the open page, where it has several. Each has its own address, so they are not an ARIA tab list. */
import type { ReactNode } from "react";
import { PAGE_ENTRIES } from "../navigation/index.ts";
import { prefetchPage } from "../navigation/use-page.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { setPage } from "../state/ui-store.ts";
import { useNavigation } from "./use-navigation.ts";
import "./page-tabs.css";

/** On a phone the row scrolls. */
function reveal(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

export function PageTabs(): ReactNode {
  const open = useUi((state) => state.lens);
  const page = useNavigation().find(({ pageIds }) => pageIds.includes(open));
  if (page === undefined || page.pageIds.length < 2 || PAGE_ENTRIES[open].isDialog) return null;
  return (
    <ul className="page-tabs" aria-label={`Views of ${page.title}`}>
      {page.pageIds.map((id) => (
        <li key={id}>
          <button
            ref={id === open ? reveal : undefined}
            type="button"
            className="bare-button"
            aria-current={id === open}
            aria-keyshortcuts={PAGE_ENTRIES[id].key}
            title={PAGE_ENTRIES[id].hint}
            onPointerEnter={() => prefetchPage(id)}
            onClick={() => setPage(uiStore, id)}
          >
            {PAGE_ENTRIES[id].title}
          </button>
        </li>
      ))}
    </ul>
  );
}
