/** The pages that apply to the open run: a column at the left, on a phone a bar at the bottom. */

import type { ReactNode } from "react";
import { prefetchPage } from "../parts/use-page.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { PAGE_ENTRIES } from "../state/navigation/index.ts";
import type { NavigationPage } from "../state/navigation/navigation-pages.ts";
import { setPage } from "../state/ui-store.ts";
import { useIsPlayground } from "../tools/opening/open-playground.ts";
import { PopoverButton } from "./popover-button.tsx";
import { useNavigation } from "./use-navigation.ts";
import "./navigation.css";

/** The results, which the first page always belongs to, and the parts of the runtime. All other pages form a third group. */
const GROUPS: readonly (readonly string[])[] = [
  ["Overview", "Tuning", "Telemetry", "Decisions", "Roadmap"],
  ["Agents", "Cluster", "Supervisors", "Registry", "Consensus"],
];

/** How many buttons fit into a phone's bar. */
const PHONE_PLACES = 5;

export function Navigation(): ReactNode {
  const all = useNavigation();
  const pages = all.filter(({ isFolded }) => !isFolded);
  const hasFolded = pages.length < all.length;
  const isPhone = useMedia(PHONE);
  const isPlayground = useIsPlayground();
  const inGroup = (group: number): readonly NavigationPage[] =>
    pages.filter(
      ({ title }, at) => group === (at === 0 ? 0 : GROUPS.findIndex((titles) => titles.includes(title))),
    );
  return (
    <nav className="navigation dark-frame" aria-label="Pages">
      {isPhone ? (
        <PhoneBar pages={pages} hasFolded={hasFolded} />
      ) : isPlayground || hasFolded ? (
        <PageList pages={pages} />
      ) : (
        [0, 1, -1].map((group) => <PageList key={group} pages={inGroup(group)} />)
      )}
      {hasFolded && !isPhone && <MoreButton icon="chevronDown" />}
    </nav>
  );
}

/** The open page always has a place in the bar. */
function PhoneBar({
  pages,
  hasFolded,
}: {
  readonly pages: readonly NavigationPage[];
  readonly hasFolded: boolean;
}): ReactNode {
  const open = useUi((state) => pages.findIndex(({ pageIds }) => pageIds.includes(state.lens)));
  if (pages.length <= PHONE_PLACES && !hasFolded) return <PageList pages={pages} />;
  const last = PHONE_PLACES - 2;
  return (
    <>
      <PageList pages={pages.filter((_, place) => place < last || place === Math.max(last, open))} />
      <MoreButton icon="chevronUp" />
    </>
  );
}

function MoreButton({ icon }: { readonly icon: "chevronUp" | "chevronDown" }): ReactNode {
  return (
    <PopoverButton label="More pages" overlay="pages" className="bare-button navigation-page" isMenu>
      <Icon name={icon} size={18} />
      More
    </PopoverButton>
  );
}

function PageList({ pages }: { readonly pages: readonly NavigationPage[] }): ReactNode {
  if (pages.length === 0) return null;
  return (
    <ul>
      {pages.map((page) => (
        <li key={page.title}>
          <PageButton {...page} />
        </li>
      ))}
    </ul>
  );
}

function PageButton({ title, icon, pageIds }: NavigationPage): ReactNode {
  const [first = "stage"] = pageIds;
  const { hint, key } = PAGE_ENTRIES[first];
  const isCurrent = useUi((state) => pageIds.includes(state.lens));
  const prefetch = (): void => prefetchPage(first);
  return (
    <button
      type="button"
      className="bare-button navigation-page"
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
