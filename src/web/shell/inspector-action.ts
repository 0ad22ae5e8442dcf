/**
 * Runs the selection's inspector action that is bound to a key.
 *
 * It may have to wait: the inspector's assigns come from the worker one frame after a selection, and a key pressed
 * right after a click must act on the new selection, never on the old one.
 */

import type { InspectorAssigns } from "../../host/assigns/views.ts";
import type { RunStore } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { addNotice, type UiStore } from "../state/ui-store.ts";

interface Context {
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

export function pressInspectorAction(context: Context, key: string): void {
  const { runStore, uiStore } = context;
  const { selection } = uiStore.getState();
  if (selection === null) {
    addNotice(uiStore, "info", `${key} acts on the selection: select a node, a process or a link first.`);
    return;
  }
  const inspector = runStore.getState().assigns.inspector;
  if (inspector?.target === selection) {
    press(context, inspector, key);
    return;
  }
  const stop = runStore.subscribe(({ assigns }) => {
    const isStale = uiStore.getState().selection !== selection;
    if (!isStale && assigns.inspector?.target !== selection) return;
    stop();
    if (!isStale && assigns.inspector !== undefined) press(context, assigns.inspector, key);
  });
}

function press({ session, uiStore }: Context, inspector: InspectorAssigns, key: string): void {
  const entry = inspector.actions.find((action) => action.key?.toUpperCase() === key);
  if (entry === undefined) addNotice(uiStore, "info", `${key} has no effect on ${inspector.title} now.`);
  else void session.actFromInspector(entry);
}
