/** A live class in this tab: connects the presenter's end to storage, to the activities and to a store for the screen. */

import { createStore, type StoreApi } from "zustand/vanilla";
import { uiStore } from "../../../../web/state/hooks.ts";
import type { Session } from "../../../../web/state/session.ts";
import { addNotice } from "../../../../web/state/ui-store.ts";
import { type ClassView, Presenter, type SavedClass } from "../../model/presenter.ts";
import { parseFields } from "../../model/protocol.ts";
import { fetchRelay, type SiteRelay } from "../../model/site.ts";
import { ACTIVITIES } from "./activities/index.ts";
import type { ActivityContext } from "./activity.ts";
import { readSavedClass, writeSavedClass } from "./saved-class.ts";

export interface LiveClass {
  readonly relay: SiteRelay;
  readonly presenter: Presenter;
  readonly store: StoreApi<ClassView>;
  /** By the id of the activity. */
  readonly contexts: ReadonlyMap<string, ActivityContext<unknown>>;
  /** Ends the class for everybody, and forgets it. */
  end(): Promise<void>;
  /** Disconnects this page, and leaves the class open. */
  close(): void;
}

const NOT_STORED = "This browser refuses storage, so a reload would end the live class.";

/** The class that this tab has stored, or else a new one. */
export async function openClass(session: Session, signal: AbortSignal): Promise<LiveClass | undefined> {
  const stored = parseFields(readSavedClass()) as { relay?: SiteRelay; saved?: SavedClass };
  // The machine may have another address by now. While the relay restarts, the stored one has to do.
  const relay = (await fetchRelay(new URL(".", location.href)).catch(() => null)) ?? stored.relay;
  if (signal.aborted) return undefined;
  if (relay !== undefined) return createClass(session, relay, stored.saved);
  addNotice(uiStore, "problem", "The live class could not start: the server cannot be reached.");
  forgetClass();
  return undefined;
}

export function forgetClass(): void {
  writeSavedClass(null);
  uiStore.setState({ isClassLive: false });
}

function createClass(session: Session, relay: SiteRelay, saved: SavedClass | undefined): LiveClass {
  let isStored = true;
  const presenter: Presenter = new Presenter({
    openSocket: () => new WebSocket(`${relay.url}/presenter`),
    activities: ACTIVITIES,
    saved,
    save(next) {
      const wasStored = isStored;
      isStored = writeSavedClass(JSON.stringify({ relay, saved: next }));
      if (wasStored && !isStored) addNotice(uiStore, "problem", NOT_STORED);
    },
    onChange: (view) => store.setState(view),
  });
  const store = createStore<ClassView>(() => presenter.view());
  const contextOf = (id: string): ActivityContext<unknown> => ({
    session,
    state: () => presenter.stateOf(id),
    update: (change) => presenter.update(id, change),
    isConnecting: () => store.getState().status === "connecting",
    students: () => presenter.students(),
  });
  const running = ACTIVITIES.map((activity) => ({ activity, context: contextOf(activity.id) }));
  const stops = running.map(({ activity, context }) => activity.start?.(context));
  const flush = (): void => presenter.flush();
  flush();
  addEventListener("pagehide", flush);
  return {
    relay,
    presenter,
    store,
    contexts: new Map(running.map(({ activity, context }) => [activity.id, context])),
    async end() {
      for (const { activity, context } of running) await activity.finish?.(context);
      presenter.end();
      forgetClass();
    },
    close() {
      removeEventListener("pagehide", flush);
      for (const stop of stops.splice(0)) stop?.();
      presenter.close();
    },
  };
}
