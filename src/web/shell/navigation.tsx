/** The pages that apply to the open run, in groups: a column at the left, on a phone a bar at the bottom. */
import { type ReactNode, useEffect, useId, useRef } from "react";
import { PAGE_GROUPS, type PageGroup } from "../../analysis/catalog.ts";
import { LENS_IDS, LENSES, type LensId, pagesOf } from "../pages/index.ts";
import { prefetchLens } from "../pages/use-lens.tsx";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { setLens } from "../state/ui-store.ts";
import { Icon } from "../widgets/icon.tsx";
import "./navigation.css";

export function Navigation(): ReactNode {
  const current = useUi((state) => state.lens);
  const scenario = useRun((run) => run.scenario) ?? "";
  const applicable = pagesOf({ scenario, features: useRun((run) => run.features) ?? undefined });
  // A link or a key can open a page that does not apply. It is listed while it is open.
  const listed = LENS_IDS.filter((id) => id === current || applicable.includes(id));
  return (
    <nav className="navigation" aria-label="Pages">
      {PAGE_GROUPS.map((group) => (
        <Group key={group} group={group} pages={listed.filter((id) => LENSES[id].group === group)} />
      ))}
    </nav>
  );
}

function Group({
  group,
  pages,
}: {
  readonly group: PageGroup;
  readonly pages: readonly LensId[];
}): ReactNode {
  const titleId = useId();
  if (pages.length === 0) return null;
  return (
    <>
      <p id={titleId} className="navigation-group" hidden={group === "Overview"}>
        {group}
      </p>
      <ul aria-labelledby={titleId}>
        {pages.map((id) => (
          <li key={id}>
            <PageButton id={id} />
          </li>
        ))}
      </ul>
    </>
  );
}

function PageButton({ id }: { readonly id: LensId }): ReactNode {
  const { title, hint, key, icon } = LENSES[id];
  const isCurrent = useUi((state) => state.lens === id);
  const prefetch = () => prefetchLens(id);
  const button = useRef<HTMLButtonElement>(null);
  // On a phone the bar scrolls.
  useEffect(() => {
    if (isCurrent) button.current?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [isCurrent]);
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
      onClick={() => setLens(uiStore, id)}
    >
      <Icon path={icon} size={18} />
      {title}
    </button>
  );
}
