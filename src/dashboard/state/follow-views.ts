/** Keeps the worker's mounted views in sync with the UI store. */

import type { ViewName } from "#worker/assigns/views.ts";
import type { Client } from "#worker/client.ts";
import { isLoadFailure } from "#worker/load-code.ts";
import type { MountRequest } from "#worker/protocol.ts";
import { awaitRetry, dismissLoadFailure, noticeLoadFailure } from "./retry.ts";
import { dropView, type RunStore } from "./run-store.ts";
import type { UiState, UiStore } from "./ui-store.ts";

/** The demo begins on the Overview, and its captions go on reading that view on other pages. */
function pagesOf({ lens, demoOpen }: UiState): readonly ViewName[] {
  return demoOpen && lens !== "overview" ? [lens, "overview"] : [lens];
}

/** Returns an unsubscribe function. */
export function followViews(client: Client, runStore: RunStore, uiStore: UiStore): () => void {
  const isLive = (): boolean => runStore.getState().assigns.run !== undefined;
  /** For each view whose code could not be fetched, the function that stops waiting for it. */
  const failed = new Map<ViewName, () => void>();
  const forget = (view: ViewName): void => {
    failed.get(view)?.();
    failed.delete(view);
  };
  const mount = async (request: MountRequest): Promise<void> => {
    forget(request.view);
    const reply = await client.mount(request);
    // A worker that is slow, lost or replaced is reported by the connection's status.
    if (reply.ok || !isLoadFailure(reply.error)) return;
    if (!["run", "inspector", uiStore.getState().lens].includes(request.view)) return;
    forget(request.view);
    noticeLoadFailure(uiStore, reply.error);
    const stop = awaitRetry(() => mount(request));
    failed.set(request.view, () => {
      stop();
      dismissLoadFailure(uiStore, reply.error);
    });
  };
  return uiStore.subscribe((state: UiState, before: UiState) => {
    if (!isLive()) return;
    const { lens, selection, level } = state;
    for (const view of pagesOf(before).filter((one) => !pagesOf(state).includes(one))) {
      forget(view);
      dropView(runStore, view);
      void client.unmount(view);
    }
    if (lens !== before.lens || state.params[lens] !== before.params[lens])
      void mount({ view: lens, params: state.params[lens] ?? {} });
    if (level !== before.level) void mount({ view: "run", params: { level } });
    // The inspector's code is not fetched until something is selected.
    if (selection === null && before.selection === null) return;
    const own = state.params.inspector;
    if (selection !== before.selection || level !== before.level || own !== before.params.inspector)
      void mount({ view: "inspector", params: { ...own, target: selection, level } });
  });
}
