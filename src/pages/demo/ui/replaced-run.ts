/** The demo opens a run of its own, and the browser's Back does not restore interventions. So it offers the earlier run when it ends. */

import { runStore, uiStore } from "../../../web/state/hooks.ts";
import { INPUTS_MAX } from "../../../web/state/input-codec.ts";
import { addressOfHash } from "../../../web/state/run-spec.ts";
import type { Session } from "../../../web/state/session.ts";
import { addNotice, dismissNotice } from "../../../web/state/ui-store.ts";
import { formatTime } from "../../../web/widgets/format.ts";

/** Call it before the demo opens its run. The returned function makes the offer, if the run had interventions or branches and fits a link. */
export function rememberRun(session: Session): () => void {
  const { inputs = [], branchOrder = [], runId } = runStore.getState().assigns.timeline ?? {};
  const isUntouched = inputs.length === 0 && branchOrder.length < 2;
  const address =
    isUntouched || inputs.length > INPUTS_MAX ? null : addressOfHash(session.linkHash(), runStore);
  return () => {
    if (address === null) return;
    // The time keeps this offer apart from that of an earlier demo.
    const offer = `The demo replaced your run at ${formatTime(address.atUs)}.`;
    const press = (): void => {
      for (const { id, text } of uiStore.getState().notices) if (text === offer) dismissNotice(uiStore, id);
      void session.openLink({ ...address, runId }, false);
    };
    addNotice(uiStore, "info", offer, { label: "Back to my run", press });
  };
}
