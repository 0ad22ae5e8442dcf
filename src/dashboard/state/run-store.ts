/**
 * The UI's copy of the run: the assigns of every mounted view, and the worker's status.
 *
 * It is a separate store because frames arrive up to 60 times a second. User settings (page, selection, theme) are
 * in the UI store, which frames never touch.
 *
 * Invariants
 * - Assigns change only by patches from the worker, or by its loss, and are all dropped when another worker takes over.
 *   During a scrub that holds for `scrub.live`, and `assigns` are those of a recorded frame.
 * - Unchanged parts keep their identity from frame to frame (applyPatch shares them), so narrow selectors are enough
 *   to avoid re-renders.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { ScenarioOutline } from "#catalog/outlines.ts";
import type { AssignsByView, ViewName } from "#worker/assigns/views.ts";
import type { ClientStatus } from "#worker/client-types.ts";
import { applyPatch } from "#worker/diff.ts";
import type { FrameMessage, HaltMessage } from "#worker/protocol.ts";

/** The worker's status, with the details that the user needs to recover from a failure. */
export type Connection =
  | { readonly kind: "connecting" }
  | { readonly kind: "live" }
  /** The worker is silent but may come back. */
  | { readonly kind: "unresponsive"; readonly cause: string; readonly lastEvents: readonly string[] }
  /** The run stopped by an assert; the worker still answers. */
  | { readonly kind: "halted"; readonly halt: HaltMessage }
  /** The worker died, hangs or refused to start. `cause` is a sentence. */
  | Extract<ClientStatus, { readonly kind: "lost" }>;

/** A drag of the timeline, until the worker has arrived where the pointer rests. */
export interface Scrub {
  /** The time at the pointer. The frame on the screen is only near it. */
  readonly us: number;
  /** The worker's assigns. */
  readonly live: Partial<AssignsByView>;
  /**
   * Seeks to the pointer now. Resolves when the exact state is shown, or to false if it never will be. With `isReplaced`
   * the caller is about to seek elsewhere, so the scrub just ends, unless something is waiting for it.
   */
  readonly settle: (isReplaced?: boolean) => Promise<boolean>;
}

export interface RunState {
  readonly connection: Connection;
  readonly scenarios: readonly ScenarioOutline[];
  readonly assigns: Partial<AssignsByView>;
  readonly scrub?: Scrub | undefined;
  /** Seeks within the simulated range as a click on the timeline does. Undefined while the page has no timeline. */
  readonly jumpTo?: ((us: number) => void) | undefined;
  /** The reference of the open run's code. Unlike the assigns, it is known even if the run fails before its first frame. */
  readonly code?: string | undefined;
  /** The run that was opened last. Until its first frame arrives, the assigns are those of the run before. */
  readonly opened?: {
    readonly scenario: string;
    readonly seed: number;
    readonly with?: unknown;
    /** The key of the run in the user's saved work. */
    readonly id?: string | undefined;
  };
  /** Counts the requests to open a run. `opened` changes only when the worker has answered. */
  readonly openRequests: number;
  /** Counts the runs that were asked for, at the moment of asking. A new worker for the same run does not count. */
  readonly runsAsked: number;
  /** The first live event has been painted, so optional code may be fetched. */
  readonly hasBeenLive: boolean;
}

export type RunStore = StoreApi<RunState>;

export const EMPTY_RUN: RunState = {
  connection: { kind: "connecting" },
  scenarios: [],
  assigns: {},
  openRequests: 0,
  runsAsked: 0,
  hasBeenLive: false,
};

export function createRunStore(): RunStore {
  return createStore<RunState>(() => EMPTY_RUN);
}

/**
 * Applies one frame in a single store update. A patch for a view that was unmounted while the frame was in flight is
 * skipped; the view's next mount starts with a full snapshot.
 */
export function applyFrame(store: RunStore, frame: FrameMessage): void {
  const assigns: Partial<Record<ViewName, unknown>> = { ...liveAssigns(store.getState()) };
  for (const { view, patch } of frame.patches) {
    if (patch.kind === "merge" && assigns[view] === undefined) continue;
    assigns[view] = applyPatch(assigns[view], patch);
  }
  const all = assigns as Partial<AssignsByView>;
  const { run, timeline } = all;
  // The other views are those of the run before.
  setLive(store, run?.openingAtUs === undefined ? all : { run, ...(timeline && { timeline }) });
}

/** The worker's assigns, whether or not a recorded frame is shown in their place. */
export function liveAssigns({ scrub, assigns }: RunState): Partial<AssignsByView> {
  return scrub?.live ?? assigns;
}

function setLive(store: RunStore, live: Partial<AssignsByView>): void {
  store.setState(({ scrub }) => (scrub === undefined ? { assigns: live } : { scrub: { ...scrub, live } }));
}

/** Drops the assigns of one view, so that a reopened page never shows stale data. */
export function dropView(store: RunStore, view: ViewName): void {
  const assigns = { ...liveAssigns(store.getState()) };
  delete assigns[view];
  setLive(store, assigns);
}

/** Call before asking the worker for another run, so that actions held for the current one are dropped. */
export function countOpenRequest(store: RunStore): void {
  store.setState(({ openRequests }) => ({ openRequests: openRequests + 1 }));
}

/** Returns a test that holds until another run is asked for. Work that outlasts an `await` asks it before it acts on the page. */
export function watchRun(store: RunStore): () => boolean {
  const { runsAsked } = store.getState();
  return () => store.getState().runsAsked === runsAsked;
}

/** False once another run has been requested, or an earlier request has been answered. */
export function isSameRunAs(before: RunState, now: RunState): boolean {
  return now.openRequests === before.openRequests && now.opened === before.opened;
}

/** Forgets all assigns: the next worker starts from nothing. */
export function dropAllViews(store: RunStore): void {
  setLive(store, {});
}

/** A lost worker sends no last frame, so its run is marked as paused here. */
export function applyStatus(store: RunStore, connection: ClientStatus): void {
  store.setState({ connection });
  const live = liveAssigns(store.getState());
  if (connection.kind === "lost" && live.run?.playing)
    setLive(store, { ...live, run: { ...live.run, playing: false } });
}
