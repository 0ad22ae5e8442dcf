/** A correct PBFT replica as a pure function: a state and an input give the next state and its effects. */

import type { Term } from "#beam/kernel/index.ts";
import { adoptCheckpoint, onCheckpoint, takeCheckpoint } from "./checkpoints.ts";
import { primaryOf } from "./group.ts";
import {
  type CommitCertificate,
  digestOf,
  type Message,
  type StateTransfer,
  type Status,
  sign,
} from "./messages.ts";
import { onPrePrepare, onRequest, onVote, proposeNext } from "./ordering.ts";
import {
  beginTurn,
  broadcast,
  type Input,
  isPrimary,
  lowWatermark,
  putSlot,
  type Replica,
  type Service,
  type Step,
  slotAt,
  type Timer,
  type Turn,
  wasExecuted,
} from "./state.ts";
import { isValid, isValidRequest } from "./verify.ts";
import { onNewView, onViewChange, startViewChange } from "./view-change.ts";

/** The default service: its state, and the result of a request, are the last operation. */
export const REGISTER: Service = (_state, operation) => ({ state: operation, result: operation });

export function step(state: Replica, input: Input, service: Service = REGISTER): Step {
  const turn = beginTurn(state);
  if (input.kind === "message") onMessage(turn, input.message);
  else if (input.kind === "timer") onTimer(turn, input.timer);
  else if (input.kind === "restart") onRestart(turn);
  else if (isValidRequest(state.group, input.request)) onRequest(turn, input.request);
  else turn.state.rejected += 1;
  return finishTurn(turn, service);
}

export function finishTurn(turn: Turn, service: Service): Step {
  do executeDecided(turn, service);
  while (proposeNext(turn));
  setTimers(turn);
  return turn;
}

function onMessage(turn: Turn, message: Term): void {
  if (!isValid(turn.state.group, message)) turn.state.rejected += 1;
  else if (message.kind === "prepare" || message.kind === "commit") onVote(turn, message);
  else if (message.kind === "pre-prepare") onPrePrepare(turn, message);
  else if (message.kind === "checkpoint") onCheckpoint(turn, message);
  else if (message.kind === "view-change") onViewChange(turn, message);
  else if (message.kind === "new-view") onNewView(turn, message);
  else if (message.kind === "status") onStatus(turn, message);
  else if (message.kind === "state-transfer") onStateTransfer(turn, message);
  else if (message.kind === "forward") onRequest(turn, message.request);
}

function onTimer(turn: Turn, timer: Timer): void {
  const { state } = turn;
  if (timer.kind === "release") {
    turn.messages.push(...timer.messages);
    turn.replies.push(...timer.replies);
  } else if (timer.kind === "view") {
    if (timer.key === state.viewTimer) startViewChange(turn, state.view + 1);
  } else if (timer.key === state.retransmitTimer) {
    state.retransmitTimer = null;
    sendStatus(turn);
  }
}

function onRestart(turn: Turn): void {
  turn.state.viewTimer = null;
  turn.state.retransmitTimer = null;
  sendStatus(turn);
}

/** Executes decided requests in the order of their sequence numbers, each at most once. */
function executeDecided(turn: Turn, service: Service): void {
  const { state } = turn;
  for (;;) {
    const decided = slotAt(state, state.current.sequence + 1)?.decided;
    if (decided === undefined || decided === null) return;
    execute(turn, decided, service);
    if (decided.sequence % state.group.checkpointInterval === 0) takeCheckpoint(turn);
  }
}

function execute(turn: Turn, { sequence, view, digest, request }: CommitCertificate, service: Service): void {
  const { state } = turn;
  const before = state.current;
  const history = digestOf([before.history, digest]);
  if (request === null || wasExecuted(before, request)) {
    state.current = { ...before, sequence, history };
    turn.executed.push({ sequence, view, digest, request: null, result: null });
    return;
  }
  const { client, timestamp, operation } = request;
  const { state: next, result } = service(before.service, operation);
  const outcome = { client, timestamp, sequence, result };
  const outcomes = [...before.outcomes.filter((one) => one.client !== client), outcome];
  state.current = { sequence, history, outcomes, service: next };
  state.pending = state.pending.filter((one) => !wasExecuted(state.current, one));
  state.productiveView = Math.max(state.productiveView, view);
  turn.executed.push({ sequence, view, digest, request, result });
  turn.replies.push(sign(state.group, state.self, { kind: "reply", ...outcome }));
}

// The view-change and retransmission timers. Each is derived from the state, and starts again when what it waits for changes.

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

function setTimers({ state, timers }: Turn): void {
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

// Recovery from lost messages. A replica that is stuck says where it is, and the others send what it lacks.

function sendStatus(turn: Turn): void {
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

function onStatus({ state, messages }: Turn, peer: Status): void {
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
function onStateTransfer(turn: Turn, { stable, decided }: StateTransfer): void {
  if (stable !== null) adoptCheckpoint(turn, stable);
  for (const certificate of decided) {
    const slot = slotAt(turn.state, certificate.sequence);
    if (slot?.decided === null) putSlot(turn.state, certificate.sequence, { ...slot, decided: certificate });
  }
}
