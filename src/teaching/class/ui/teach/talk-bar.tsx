/**
 * Below a talk: the caption of the moment, and the way to the next. Arrow keys, page keys and remotes do the same.
 *
 * Invariant: a key that a field or a slider needs is left to it.
 */
import { useEffect, useMemo } from "react";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useUi } from "../../../../web/state/hooks.ts";
import { CATALOG_IDS, resolveLink } from "../../../../web/state/session-address.ts";
import { readDeck, type Slide } from "../../../../web/state/teach/deck.ts";
import { useLinkRefusal } from "../../../../web/state/use-link-refusal.ts";
import { IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { showSlide } from "./talk.ts";
import "./talk.css";

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };
const USES_ARROWS = "input, textarea, select, [role=slider], [role=menu], [role=listbox], [role=radiogroup]";

function isUnreadable(slide: Slide | null): boolean {
  return slide === null || resolveLink(slide.hash, CATALOG_IDS).problems.length > 0;
}

export function TalkBar({ deck }: { readonly deck: string }) {
  const session = useSession();
  const place = Number(useUi((state) => state.carried.slide) ?? 1) - 1;
  const read = useMemo(() => readDeck(deck), [deck]);
  const talk: readonly (Slide | null)[] = read.ok ? read.value : [];
  useLinkRefusal((!read.ok || talk.some(isUnreadable)) && deck);
  useEffect(() => {
    const turn = (event: KeyboardEvent) => {
      const by =
        event.shiftKey || event.ctrlKey || event.metaKey || event.altKey ? undefined : STEPS[event.key];
      if (by === undefined || (event.target instanceof Element && event.target.closest(USES_ARROWS))) return;
      // Stop the key before the global shortcuts, where an arrow steps by one event.
      event.preventDefault();
      event.stopPropagation();
      const next = nextWhole(talk, place, by);
      if (!event.repeat && next !== undefined) void showSlide(session, talk, next);
    };
    window.addEventListener("keydown", turn, true);
    return () => window.removeEventListener("keydown", turn, true);
  }, [session, talk, place]);
  const go = (by: number) => {
    const next = nextWhole(talk, place, by);
    return {
      disabled: next === undefined,
      onPress: () => void (next === undefined ? undefined : showSlide(session, talk, next)),
    };
  };
  const damaged = talk.filter((slide) => slide === null).length;
  return (
    <section className="talk-bar" aria-label="Talk">
      <IconButton label="Previous slide" shortcut="←" icon={<Icon name="chevronLeft" />} {...go(-1)} />
      <h1 className="talk-caption" aria-live="polite">
        {read.ok ? talk[place]?.caption || `Slide ${place + 1}` : read.error}
      </h1>
      {damaged === 0 ? null : (
        <span className="error-text">{`${damaged} of ${talk.length} slides in the link were damaged or cut off`}</span>
      )}
      <span className="number">{`${place + 1} / ${talk.length}`}</span>
      <IconButton label="Next slide" shortcut="→" icon={<Icon name="chevronRight" />} {...go(1)} />
    </section>
  );
}

/** The nearest undamaged slide in this direction. */
function nextWhole(talk: readonly (Slide | null)[], place: number, by: number): number | undefined {
  for (let i = place + by; i >= 0 && i < talk.length; i += by) if (talk[i] !== null) return i;
  return undefined;
}
