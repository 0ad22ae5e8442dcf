/** Keeps the worker's mounted views in sync with the UI store. */

import type { Client } from "../../host/client.ts";
import { type MountRequest, VIEW_NOT_FETCHED } from "../../host/protocol.ts";
import { dropView, type RunStore } from "./run-store.ts";
import { addRunProblem, type UiState, type UiStore } from "./ui-store.ts";

/** Returns an unsubscribe function. */
export function followViews(client: Client, runStore: RunStore, uiStore: UiStore): () => void {
  const isLive = (): boolean => runStore.getState().assigns.run !== undefined;
  const mount = async (request: MountRequest): Promise<void> => {
    const reply = await client.mount(request);
    // A worker that is slow, lost or replaced is reported by the connection's status.
    if (!reply.ok && reply.error === VIEW_NOT_FETCHED) addRunProblem(uiStore, reply.error);
  };
  return uiStore.subscribe((state: UiState, before: UiState) => {
    if (!isLive()) return;
    const { lens, selection, level } = state;
    if (lens !== before.lens) {
      dropView(runStore, before.lens);
      void client.unmount(before.lens);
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
