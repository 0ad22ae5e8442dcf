/** Executes decided requests in the order of their sequence numbers, each at most once. */

import { takeCheckpoint } from "./checkpoints.ts";
import { type CommitCertificate, digestOf, sign } from "./messages.ts";
import { type Service, slotAt, type Turn, wasExecuted } from "./state.ts";

export function executeDecided(turn: Turn, service: Service): void {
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
