/**
 * Runs the selection's inspector action that is bound to a key.
 *
 * It may have to wait: the inspector's assigns come from the worker one frame after a selection, and a key pressed
 * right after a click must act on the new selection, never on the old one.
 */

import type { InspectorAssigns } from "#worker/assigns/views.ts";
import { isSameRunAs, type RunStore } from "../../state/run-store.ts";
import { whenExact } from "../../state/scrubbing.ts";
import type { Session } from "../../state/session.ts";
import { addNotice, type UiStore } from "../../state/ui-store.ts";

interface Context {
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

export function pressInspectorAction(context: Context, key: string): void {
  const { uiStore } = context;
  const { selection } = uiStore.getState();
  if (selection === null) {
    addNotice(uiStore, "info", `${key} acts on the selection: select a node, a process or a link first.`);
    return;
  }
  withInspector(context, (inspector) => press(context, inspector, key));
}

/** Calls `use` once the inspector shows the selection in the exact state, unless the selection or the run changes first. */
export function withInspector(context: Context, use: (inspector: InspectorAssigns) => void): void {
  const { runStore, uiStore } = context;
  const { selection } = uiStore.getState();
  const before = runStore.getState();
  if (before.scrub !== undefined) {
    whenExact(runStore, () => uiStore.getState().selection === selection && withInspector(context, use));
    return;
  }
  if (before.assigns.inspector?.target === selection) {
    use(before.assigns.inspector);
    return;
  }
  const stop = runStore.subscribe((state) => {
    const { inspector } = state.assigns;
    const isStale = uiStore.getState().selection !== selection || !isSameRunAs(before, state);
    if (!isStale && inspector?.target !== selection) return;
    stop();
    if (!isStale && inspector !== undefined) use(inspector);
  });
}

function press({ session, uiStore }: Context, inspector: InspectorAssigns, key: string): void {
  const entry = inspector.actions.find((action) => action.key?.toUpperCase() === key);
  if (entry === undefined) addNotice(uiStore, "info", `${key} has no effect on ${inspector.title} now.`);
  else void session.actFromInspector(entry);
}
