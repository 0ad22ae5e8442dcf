/** The view-change and retransmission timers. Each is derived from the state, and starts again when what it waits for changes. */

import { lowWatermark, type Replica, type Turn } from "./state.ts";

const DOUBLINGS_MAX = 4;

/** Watching the oldest request keeps a primary from starving one client while it serves the others. */
function viewTimerKey({ group, view, isChangingView, pending, viewChanges }: Replica): string | null {
  if (group.lacksViewTimer) return null;
  if (!isChangingView) return pending[0] === undefined ? null : `${view}/${pending[0].tag}`;
  // Without a quorum behind it, a replica that is cut off would run through views on its own.
  return viewChanges.filter((one) => one.view >= view).length >= group.quorum ? `${view}` : null;
}

function retransmitTimerKey(state: Replica): string | null {
  const { view, isChangingView, pending, log, current } = state;
  const firstOpen = current.sequence - lowWatermark(state);
  const isWaiting =
    isChangingView || pending.length > 0 || log.some((slot, index) => slot !== null && index >= firstOpen);
  return isWaiting ? `${view}/${isChangingView}/${current.sequence}` : null;
}

export function setTimers({ state, timers }: Turn): void {
  const { viewTimeoutUs, retransmitUs } = state.group;
  const viewKey = viewTimerKey(state);
  if (viewKey !== null && viewKey !== state.viewTimer) {
    const doublings = Math.max(0, Math.min(DOUBLINGS_MAX, state.view - state.productiveView - 1));
    timers.push({ afterUs: viewTimeoutUs * (1 << doublings), timer: { kind: "view", key: viewKey } });
  }
  const retransmitKey = retransmitTimerKey(state);
  if (retransmitKey !== null && retransmitKey !== state.retransmitTimer)
    timers.push({ afterUs: retransmitUs, timer: { kind: "retransmit", key: retransmitKey } });
  state.viewTimer = viewKey;
  state.retransmitTimer = retransmitKey;
}
