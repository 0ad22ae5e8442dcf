/** Replaces the primary. Prepared certificates carry over every request that may have been committed anywhere. */

import { adoptCheckpoint } from "./checkpoints.ts";
import { type NewView, sign, type ViewChange } from "./messages.ts";
import { planNewView } from "./new-view-plan.ts";
import { createProposal, onPrePrepare } from "./ordering.ts";
import { broadcast, isPrimary, type Turn, withLatest } from "./state.ts";

export function startViewChange(turn: Turn, view: number): void {
  const { state } = turn;
  const { group, self, stable, log } = state;
  state.view = view;
  state.isChangingView = true;
  state.newView = null;
  const prepared = group.carriesCertificates ? log.flatMap((slot) => slot?.prepared ?? []) : [];
  const message = sign(group, self, { kind: "view-change", view, stable, prepared });
  broadcast(turn, message);
  onViewChange(turn, message);
}

export function onViewChange(turn: Turn, message: ViewChange): void {
  const { state } = turn;
  if (message.view < state.view) return;
  state.viewChanges = withLatest(state.viewChanges, message);
  // Of f + 1 replicas that are ahead, one is correct. Fewer cannot force a view change.
  const ahead = state.viewChanges.map(({ view }) => view).filter((view) => view > state.view);
  const joined = ahead.sort((a, b) => b - a)[state.group.tolerated];
  if (joined !== undefined) startViewChange(turn, joined);
  else if (state.isChangingView && isPrimary(state)) announceView(turn);
}

function announceView(turn: Turn): void {
  const { state } = turn;
  const { group, self, view } = state;
  const viewChanges = state.viewChanges.filter((one) => one.view === view);
  if (viewChanges.length < group.quorum) return;
  const { stable, requests } = planNewView(viewChanges);
  const proposals = requests.map((request, index) =>
    createProposal(state, stable.snapshot.sequence + index + 1, request),
  );
  const message = sign(group, self, { kind: "new-view", view, viewChanges, proposals });
  broadcast(turn, message);
  onNewView(turn, message);
}

export function onNewView(turn: Turn, message: NewView): void {
  const { state } = turn;
  const { view, viewChanges, proposals } = message;
  if (view < state.view || (view === state.view && !state.isChangingView)) return;
  const { stable } = planNewView(viewChanges);
  state.view = view;
  state.isChangingView = false;
  state.newView = message;
  state.viewChanges = state.viewChanges.filter((one) => one.view > view);
  state.assigned = stable.snapshot.sequence + proposals.length;
  adoptCheckpoint(turn, stable);
  for (const proposal of proposals) onPrePrepare(turn, proposal);
}
