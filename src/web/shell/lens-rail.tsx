/** The lenses, one press away: a rail at the left, on a phone a bar at the bottom. */
import { useEffect, useRef } from "react";
import { LENS_IDS, LENSES, type LensId } from "../pages/index.ts";
import { prefetchLens } from "../pages/use-lens.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { setLens } from "../state/ui-store.ts";
import { Icon } from "../widgets/icon.tsx";
import "./lens-rail.css";

export function LensRail() {
  const current = useUi((state) => state.lens);
  const isExpanded = useUi((state) => state.railExpanded);
  return (
    <nav className="lens-rail" aria-label="Lenses" data-expanded={isExpanded}>
      <ul>
        {LENS_IDS.map((id) => (
          <li key={id}>
            <LensButton id={id} isCurrent={id === current} />
          </li>
        ))}
      </ul>
      <button
        type="button"
        className="lens-rail-toggle"
        aria-expanded={isExpanded}
        aria-label={isExpanded ? "Show lens icons only" : "Show lens names"}
        title={isExpanded ? "Show lens icons only" : "Show lens names"}
        onClick={() => uiStore.setState({ railExpanded: !isExpanded })}
      >
        <Icon name={isExpanded ? "chevronLeft" : "chevronRight"} size={16} />
      </button>
    </nav>
  );
}

function LensButton({ id, isCurrent }: { readonly id: LensId; readonly isCurrent: boolean }) {
  const { title, hint, key, icon } = LENSES[id];
  // The lens is fetched when the pointer or the focus comes near, so that it is there when it is pressed.
  const prefetch = () => prefetchLens(id);
  const button = useRef<HTMLButtonElement>(null);
  // On a phone not all of them fit side by side.
  useEffect(() => {
    if (isCurrent) button.current?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [isCurrent]);
  return (
    <button
      ref={button}
      type="button"
      className="lens-button"
      aria-current={isCurrent ? "page" : undefined}
      aria-keyshortcuts={key}
      title={key === undefined ? `${title}: ${hint}` : `${title}: ${hint} (${key})`}
      onPointerEnter={prefetch}
      onFocus={prefetch}
      onClick={() => setLens(uiStore, id)}
    >
      <Icon path={icon} />
      <span className="lens-button-title">{title}</span>
      <span className="lens-button-key" aria-hidden="true">
        {key}
      </span>
    </button>
  );
}
