/** The demo opens a run of its own, and the browser's Back does not restore interventions. So it offers the earlier run when it ends. */

import { runStore, uiStore } from "../../../../web/state/hooks.ts";
import { addressOfHash } from "../../../../web/state/run-spec.ts";
import type { Session } from "../../../../web/state/session.ts";
import { addNotice, dismissNotice } from "../../../../web/state/ui-store.ts";

const REPLACED = "The demo replaced your run.";

/** Call it before the demo opens its run. The returned function makes the offer, if the run had interventions. */
export function rememberRun(session: Session): () => void {
  const hasInputs = (runStore.getState().assigns.timeline?.inputs.length ?? 0) > 0;
  const hash = hasInputs ? session.resumePoint()?.hash : undefined;
  const address = hash === undefined ? null : addressOfHash(hash, runStore);
  return () => {
    if (address === null) return;
    const press = (): void => {
      for (const { id, text } of uiStore.getState().notices)
        if (text === REPLACED) dismissNotice(uiStore, id);
      void session.openLink(address, false);
    };
    addNotice(uiStore, "info", REPLACED, { label: "Back to my run", press });
  };
}
