/** The normal case: pre-prepare, prepare and commit give each request a sequence number. */

import {
  type ClientRequest,
  digestOf,
  isSamePosition,
  type PrePrepare,
  sign,
  type Vote,
} from "./messages.ts";
import {
  broadcast,
  isPrimary,
  lowWatermark,
  putSlot,
  type Replica,
  type Slot,
  slotAt,
  type Turn,
  wasExecuted,
  withLatest,
} from "./state.ts";

export function onRequest({ state, replies }: Turn, request: ClientRequest): void {
  const { client, timestamp } = request;
  if (wasExecuted(state.current, request)) {
    const outcome = state.current.outcomes.find(
      (one) => one.client === client && one.timestamp === timestamp,
    );
    if (outcome !== undefined) replies.push(sign(state.group, state.self, { kind: "reply", ...outcome }));
  } else if (!state.pending.some((one) => one.client === client && one.timestamp === timestamp)) {
    state.pending = [...state.pending, request];
  }
}

export function createProposal(state: Replica, sequence: number, request: ClientRequest | null): PrePrepare {
  const { group, self, view } = state;
  return sign(group, self, { kind: "pre-prepare", view, sequence, digest: digestOf(request), request });
}

function isBeingOrdered(state: Replica, { tag }: ClientRequest): boolean {
  return state.log.some((slot) => {
    const proposal = slot?.proposal;
    return (
      proposal?.view === state.view &&
      proposal.sequence > state.current.sequence &&
      proposal.request?.tag === tag
    );
  });
}

/** Proposes the oldest request that needs it. False if there is none, or no room below the high watermark. */
export function proposeNext(turn: Turn): boolean {
  const { state } = turn;
  if (state.isChangingView || !isPrimary(state)) return false;
  const request = state.pending.find((one) => !isBeingOrdered(state, one));
  const sequence = Math.max(state.assigned, lowWatermark(state)) + 1;
  if (request === undefined || slotAt(state, sequence) === undefined) return false;
  state.assigned = sequence;
  const proposal = createProposal(state, sequence, request);
  broadcast(turn, proposal);
  onPrePrepare(turn, proposal);
  return true;
}

export function onPrePrepare(turn: Turn, proposal: PrePrepare): void {
  const { state } = turn;
  const slot = slotAt(state, proposal.sequence);
  if (slot === undefined || state.isChangingView || proposal.view !== state.view) return;
  // The first proposal of a view stands, so a correct replica never votes for two.
  if (slot.proposal?.view === proposal.view) return;
  const prepares = isPrimary(state)
    ? slot.prepares
    : withLatest(slot.prepares, vote(turn, "prepare", proposal));
  advance(turn, proposal.sequence, { ...slot, proposal, prepares });
}

export function onVote(turn: Turn, message: Vote): void {
  const { kind, view, sequence } = message;
  const slot = slotAt(turn.state, sequence);
  if (slot === undefined || view < turn.state.view) return;
  if (kind === "commit") {
    if (slot.decided === null)
      advance(turn, sequence, { ...slot, commits: withLatest(slot.commits, message) });
  } else if (slot.prepared?.proposal.view !== view) {
    advance(turn, sequence, { ...slot, prepares: withLatest(slot.prepares, message) });
  }
}

function vote(turn: Turn, kind: Vote["kind"], { view, sequence, digest }: PrePrepare): Vote {
  const message = sign(turn.state.group, turn.state.self, { kind, view, sequence, digest });
  broadcast(turn, message);
  return message;
}

function matching(votes: readonly Vote[], proposal: PrePrepare, needed: number): readonly Vote[] | undefined {
  if (votes.length < needed) return undefined;
  const found = votes.filter((one) => isSamePosition(one, proposal));
  return found.length >= needed ? found : undefined;
}

/** Stores the slot, after moving it on to prepared and committed as far as its votes allow. */
function advance(turn: Turn, sequence: number, changed: Slot): void {
  const { state } = turn;
  const { quorum } = state.group;
  const { proposal } = changed;
  let slot = changed;
  if (proposal?.view === state.view && !state.isChangingView) {
    const { view, digest, request } = proposal;
    // The pre-prepare counts as the primary's prepare.
    const prepares =
      slot.prepared?.proposal.view === view ? undefined : matching(slot.prepares, proposal, quorum - 1);
    if (prepares !== undefined) {
      const commits = withLatest(slot.commits, vote(turn, "commit", proposal));
      slot = { ...slot, prepared: { proposal, prepares }, commits };
    }
    const canDecide = slot.decided === null && slot.prepared?.proposal.view === view;
    const commits = canDecide ? matching(slot.commits, proposal, quorum) : undefined;
    if (commits !== undefined) slot = { ...slot, decided: { view, sequence, digest, request, commits } };
  }
  putSlot(state, sequence, slot);
}
