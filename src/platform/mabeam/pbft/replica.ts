/** A correct PBFT replica as a pure function: a state and an input give the next state and its effects. */

import type { Term } from "../../../engine/kernel/index.ts";
import { onCheckpoint } from "./checkpoints.ts";
import { executeDecided } from "./execution.ts";
import { onPrePrepare, onRequest, onVote, proposeNext } from "./ordering.ts";
import { onStateTransfer, onStatus, sendStatus } from "./retransmission.ts";
import {
  beginTurn,
  type Input,
  type Replica,
  type Service,
  type Step,
  type Timer,
  type Turn,
} from "./state.ts";
import { setTimers } from "./timers.ts";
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
