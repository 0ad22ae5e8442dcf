/** Recovery from lost messages. A replica that is stuck says where it is, and the others send what it lacks. */

import { adoptCheckpoint } from "./checkpoints.ts";
import { primaryOf } from "./group.ts";
import { type Message, type StateTransfer, type Status, sign } from "./messages.ts";
import { broadcast, isPrimary, lowWatermark, putSlot, type Replica, slotAt, type Turn } from "./state.ts";

export function sendStatus(turn: Turn): void {
  const { state } = turn;
  const { group, self, view, isChangingView, current, pending } = state;
  const position = { view, isChangingView, executed: current.sequence, lowWatermark: lowWatermark(state) };
  broadcast(turn, sign(group, self, { kind: "status", ...position }));
  if (isChangingView || isPrimary(state)) return;
  for (const request of pending)
    turn.messages.push({
      to: [primaryOf(group, view)],
      message: sign(group, self, { kind: "forward", request }),
    });
}

export function onStatus({ state, messages }: Turn, peer: Status): void {
  const { group, self } = state;
  if (peer.from === self) return;
  const stable = lowWatermark(state) > peer.lowWatermark ? state.stable : null;
  const decided = state.log
    .flatMap((slot) => slot?.decided ?? [])
    .filter(({ sequence }) => sequence > peer.executed);
  const missing: Message[] = [
    ...(stable === null && decided.length === 0
      ? []
      : [sign(group, self, { kind: "state-transfer", stable, decided })]),
    ...state.checkpoints.filter(({ from, sequence }) => from === self && sequence > peer.lowWatermark),
    ...missingInView(state, peer),
  ];
  for (const message of missing) messages.push({ to: [peer.from], message });
}

function missingInView(state: Replica, peer: Status): readonly Message[] {
  const { self, view } = state;
  if (peer.view > view) return [];
  if (state.isChangingView) return state.viewChanges.filter(({ from }) => from === self);
  if (peer.view < view || peer.isChangingView) return state.newView === null ? [] : [state.newView];
  return state.log
    .flatMap((slot) =>
      slot?.proposal && slot.decided === null ? [slot.proposal, ...slot.prepares, ...slot.commits] : [],
    )
    .filter((one) => one.from === self && one.view === view && one.sequence > peer.executed);
}

/** Certificates hold in any view, so even a replica that has left the current view keeps executing. */
export function onStateTransfer(turn: Turn, { stable, decided }: StateTransfer): void {
  if (stable !== null) adoptCheckpoint(turn, stable);
  for (const certificate of decided) {
    const slot = slotAt(turn.state, certificate.sequence);
    if (slot?.decided === null) putSlot(turn.state, certificate.sequence, { ...slot, decided: certificate });
  }
}
