/** Checkpoints: a quorum's agreement on the state, which moves the watermarks and lets a late replica skip ahead. */

import { logSize } from "./group.ts";
import { type Checkpoint, digestOf, type StableCheckpoint, sign } from "./messages.ts";
import { broadcast, lowWatermark, slotAt, type Turn, wasExecuted } from "./state.ts";

export function takeCheckpoint(turn: Turn): void {
  const { state } = turn;
  const { group, self, current } = state;
  const vote = sign(group, self, {
    kind: "checkpoint",
    sequence: current.sequence,
    digest: digestOf(current),
  });
  state.snapshots = [...state.snapshots, current];
  broadcast(turn, vote);
  onCheckpoint(turn, vote);
}

export function onCheckpoint(turn: Turn, vote: Checkpoint): void {
  const { state } = turn;
  const { sequence } = vote;
  if (slotAt(state, sequence) === undefined) return;
  if (!state.checkpoints.some((one) => one.from === vote.from && one.sequence === sequence))
    state.checkpoints = [...state.checkpoints, vote];
  const snapshot = state.snapshots.find((one) => one.sequence === sequence);
  if (snapshot === undefined) return;
  const digest = digestOf(snapshot);
  const proof = state.checkpoints.filter((one) => one.digest === digest);
  if (proof.length >= state.group.quorum) adoptCheckpoint(turn, { snapshot, proof });
}

/** Discards the log up to the checkpoint, and installs its state if this replica has not got that far. */
export function adoptCheckpoint({ state }: Turn, stable: StableCheckpoint): void {
  const { snapshot } = stable;
  const shift = snapshot.sequence - lowWatermark(state);
  if (shift <= 0) return;
  const { log } = state;
  state.log = Array.from({ length: logSize(state.group) }, (_, index) => log[index + shift] ?? null);
  state.stable = stable;
  state.snapshots = state.snapshots.filter(({ sequence }) => sequence > snapshot.sequence);
  state.checkpoints = state.checkpoints.filter(({ sequence }) => sequence > snapshot.sequence);
  if (snapshot.sequence <= state.current.sequence) return;
  state.current = snapshot;
  state.pending = state.pending.filter((request) => !wasExecuted(snapshot, request));
  state.stateTransfers += 1;
}
