/** The ways to the Events page from other parts of the screen. */

import { uiStore } from "../state/hooks.ts";
import { type Params, select, setPage, setParams } from "../state/ui-store.ts";

/** Shown while there is no narration, although the run's metrics may already be changing. */
export const NO_EVENTS = "No events yet. Starts, failures and decisions appear here.";

export function openEvents(params: Params): void {
  setParams(uiStore, "events", { ...uiStore.getState().params.events, ...params });
  setPage(uiStore, "events");
}

/** Selects the event behind a sentence and shows it on the events page. */
export function EventLink({
  event,
  text = "show event",
  onShown,
}: {
  readonly event: string;
  readonly text?: string;
  readonly onShown?: () => void;
}) {
  const show = () => {
    select(uiStore, event);
    openEvents({ tab: "events", select: event, unfold: [] });
    onShown?.();
  };
  return (
    <button type="button" className="link-button event-link" aria-label={`${text} ${event}`} onClick={show}>
      {text}
    </button>
  );
}
