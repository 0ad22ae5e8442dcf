/** A live class in this tab: connects the presenter's end to storage, to the activities and to a store for the screen. */

import { createStore, type StoreApi } from "zustand/vanilla";
import { uiStore } from "#dashboard/state/hooks.ts";
import type { Session } from "#dashboard/state/session.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { announceEnd } from "../../model/announce-end.ts";
import { type ClassView, Presenter, type SavedClass } from "../../model/presenter.ts";
import { parseFields } from "../../model/protocol.ts";
import { fetchRelay, type SiteRelay } from "../../model/site.ts";
import { ACTIVITIES } from "./activities/index.ts";
import { PREDICTION_RULES, type PredictionState } from "./activities/prediction-rules.ts";
import type { ActivityContext } from "./activity.ts";
import { keepTallies } from "./class-history.ts";
import { readSavedClass, writeSavedClass } from "./saved-class.ts";

export interface LiveClass {
  readonly relay: SiteRelay;
  /** Whether it had no code when it was opened. The code can arrive before the panel is first drawn. */
  readonly isNew: boolean;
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
const ANSWERS_SAVED = "The class’s answers are saved under Tools → Teach → Live.";
const END_DELAYED =
  "The relay cannot be reached. Keep this tab open: the phones will be told that the class has ended as soon as it is back.";

/** `ended` is the secret of a class whose end the relay has not confirmed. */
type Stored = { readonly relay?: SiteRelay; readonly saved?: SavedClass; readonly ended?: string };

/** The secrets of the classes whose end this page has taken on. */
const ending = new Set<string>();

const readStored = (): Stored => parseFields(readSavedClass());
const openerOf = (relay: SiteRelay) => () => new WebSocket(`${relay.url}/presenter`);

/** The class that this tab has stored, or else a new one. */
export async function openClass(session: Session, signal: AbortSignal): Promise<LiveClass | undefined> {
  const stored = readStored();
  // The machine may have another address by now. While the relay restarts, the stored one has to do.
  const relay = (await fetchRelay(new URL(".", location.href)).catch(() => null)) ?? stored.relay;
  if (signal.aborted) return undefined;
  if (relay === undefined) {
    addNotice(uiStore, "problem", "The live class could not start: the server cannot be reached.");
    forgetClass();
  } else if (stored.ended !== undefined && !ending.has(stored.ended)) endClass(relay, stored.ended);
  else return createClass(session, relay, stored.saved);
  return undefined;
}

/** Closes the panel at once. The secret stays in storage until the relay has answered, so that a reload goes on trying. */
function endClass(relay: SiteRelay, secret: string): void {
  ending.add(secret);
  writeSavedClass(JSON.stringify({ relay, ended: secret } satisfies Stored));
  uiStore.setState({ isClassLive: false });
  announceEnd({
    openSocket: openerOf(relay),
    secret,
    onDelayed: () => addNotice(uiStore, "problem", END_DELAYED),
    onDone() {
      if (readStored().ended === secret) writeSavedClass(null);
      uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== END_DELAYED) }));
    },
  });
}

export function forgetClass(): void {
  writeSavedClass(null);
  uiStore.setState({ isClassLive: false });
}

function createClass(session: Session, relay: SiteRelay, saved: SavedClass | undefined): LiveClass {
  let isStored = true;
  let kept: PredictionState["tallies"];
  const presenter: Presenter = new Presenter({
    openSocket: openerOf(relay),
    activities: ACTIVITIES,
    saved,
    save(next) {
      const { tallies } = next.states[PREDICTION_RULES.id] as PredictionState;
      if (tallies !== undefined && tallies !== kept) keepTallies(next.code ?? "", tallies);
      kept = tallies;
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
    isNew: store.getState().code === null,
    presenter,
    store,
    contexts: new Map(running.map(({ activity, context }) => [activity.id, context])),
    async end() {
      for (const { activity, context } of running) await activity.finish?.(context);
      flush();
      endClass(relay, presenter.end());
      if (kept !== undefined) addNotice(uiStore, "info", ANSWERS_SAVED);
    },
    close() {
      removeEventListener("pagehide", flush);
      for (const stop of stops.splice(0)) stop?.();
      presenter.close();
    },
  };
}
