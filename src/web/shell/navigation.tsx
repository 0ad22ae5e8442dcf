/** The pages that apply to the open run: a column at the left, on a phone a bar at the bottom. */
import { type ReactNode, useEffect, useRef } from "react";
import { PAGE_ENTRIES } from "../pages/index.ts";
import type { NavigationPage } from "../pages/navigation-pages.ts";
import { prefetchPage } from "../pages/use-page.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { setPage } from "../state/ui-store.ts";
import { Icon } from "../widgets/icon.tsx";
import { useNavigation } from "./use-navigation.ts";
import "./navigation.css";

export function Navigation(): ReactNode {
  const pages = useNavigation();
  return (
    <nav className="navigation" aria-label="Pages">
      <PageList pages={pages.filter(({ isStandard }) => isStandard)} />
      <PageList pages={pages.filter(({ isStandard }) => !isStandard)} />
    </nav>
  );
}

function PageList({ pages }: { readonly pages: readonly NavigationPage[] }): ReactNode {
  if (pages.length === 0) return null;
  return (
    <ul>
      {pages.map((page, place) => (
        <li key={page.title}>
          <PageButton {...page} place={place} />
        </li>
      ))}
    </ul>
  );
}

function PageButton({ title, icon, pageIds, place }: NavigationPage & { readonly place: number }): ReactNode {
  const [first = "stage"] = pageIds;
  const { hint, key } = PAGE_ENTRIES[first];
  const isCurrent = useUi((state) => pageIds.includes(state.lens));
  const prefetch = (): void => prefetchPage(first);
  const button = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: on a phone the bar scrolls, and pages that appear move this one
  useEffect(() => {
    if (isCurrent) button.current?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [isCurrent, place]);
  return (
    <button
      ref={button}
      type="button"
      className="navigation-page"
      aria-current={isCurrent ? "page" : undefined}
      aria-keyshortcuts={key}
      title={key === undefined ? hint : `${hint} (${key})`}
      onPointerEnter={prefetch}
      onFocus={prefetch}
      onClick={() => setPage(uiStore, first)}
    >
      <Icon path={icon} size={18} />
      {title}
    </button>
  );
}
