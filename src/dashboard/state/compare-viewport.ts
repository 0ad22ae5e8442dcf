/**
 * Keeps B in sync with A in side-by-side mode, by requesting B's view for the open page at the displayed time.
 *
 * Invariants
 * - One request at a time, and only after a change of time, page, page parameters, or B itself.
 * - A reply for another B, or after stopping, is ignored. An error ends the comparison with a message.
 */

import type { Look, LookRequest } from "#worker/compare-protocol.ts";
import type { Reply } from "#worker/protocol.ts";
import type { CompareState, CompareStore } from "./compare-store.ts";
import type { RunStore } from "./run-store.ts";
import type { UiStore } from "./ui-store.ts";

export interface ViewportOptions {
  readonly store: CompareStore;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
  readonly look: (request: LookRequest) => Promise<Reply<Look>>;
}

/** Starts syncing and returns a function that stops it. */
export function followViewport(options: ViewportOptions): () => void {
  const { store, runStore, uiStore } = options;
  const memory = { isBusy: false, hasEnded: false, shown: undefined as Wanted | undefined };
  const wake = (): void => void follow(options, memory);
  const stops = [runStore.subscribe(wake), uiStore.subscribe(wake), store.subscribe(wake)];
  wake();
  return () => {
    memory.hasEnded = true;
    for (const stop of stops) stop();
  };
}

interface Memory {
  isBusy: boolean;
  hasEnded: boolean;
  shown: Wanted | undefined;
}

/** The view of B to request. */
interface Wanted extends LookRequest {
  readonly view: Exclude<LookRequest["view"], "run" | "timeline" | "inspector" | "output" | "facts">;
  readonly b: CompareState["b"];
}

const NO_PARAMS = {};

async function follow(options: ViewportOptions, memory: Memory): Promise<void> {
  if (memory.isBusy) return;
  memory.isBusy = true;
  for (let wanted = wantedOf(options); isNew(wanted, memory); wanted = wantedOf(options)) {
    const { view, params, atUs, b } = wanted;
    const reply = await options.look({ view, params, atUs });
    if (memory.hasEnded) return;
    if (options.store.getState().b !== b) continue;
    if (!reply.ok) break;
    const { assigns, run } = reply.value;
    if (assigns === null) continue;
    memory.shown = wanted;
    options.store.setState({ sight: { page: view, atUs: reply.value.atUs, assigns: assigns as never, run } });
  }
  memory.isBusy = false;
}

/** Returns undefined when B is not ready, or the comparison has ended. */
function wantedOf({ store, runStore, uiStore }: ViewportOptions): Wanted | undefined {
  const { b, stage, facts } = store.getState();
  const { run } = runStore.getState().assigns;
  // B can be viewed only after the comparison has opened it.
  if (b === null || stage.kind === "problem" || facts === null || run === undefined) return undefined;
  const { lens, params } = uiStore.getState();
  return { view: lens, params: params[lens] ?? NO_PARAMS, atUs: run.nowUs, b };
}

function isNew(wanted: Wanted | undefined, { hasEnded, shown }: Memory): wanted is Wanted {
  if (wanted === undefined || hasEnded) return false;
  return (
    shown?.b !== wanted.b ||
    shown.atUs !== wanted.atUs ||
    shown.view !== wanted.view ||
    shown.params !== wanted.params
  );
}
