/** Byzantine behaviours. A faulty replica runs the correct protocol inside, and this layer rewrites what it sends. */

import { membersOf, primaryOf } from "./group.ts";
import {
  digestOf,
  type Message,
  NO_OP_DIGEST,
  type PrePrepare,
  type Reply,
  sign,
  type Vote,
} from "./messages.ts";
import type { Behaviour } from "./names.ts";
import { createProposal } from "./ordering.ts";
import { finishTurn, REGISTER, step } from "./replica.ts";
import { beginTurn, type Input, type Outgoing, type Replica, type Service, type Step } from "./state.ts";
import { startViewChange } from "./view-change.ts";

export type Fault = {
  readonly behaviour: Behaviour;
  /** The colluding replicas, this one included. They share their keys. Other behaviours ignore it. */
  readonly coalition: readonly number[];
};

/** Of the view-change timeout: as a primary, a delayed replica is slow but is not replaced. */
const DELAY_SHARE = 0.6;
const FALSE_RESULT = "false result";

/** `step` for a replica with this fault, or for a correct one if it is null. The fault may change between steps. */
export function stepWithFault(
  state: Replica,
  input: Input,
  fault: Fault | null,
  service: Service = REGISTER,
): Step {
  const correct = step(state, input, service);
  if (fault === null) return correct;
  switch (fault.behaviour) {
    case "silent":
      return { ...correct, messages: [], replies: [] };
    case "delayed":
      return input.kind === "timer" && input.timer.kind === "release" ? correct : delay(correct);
    case "equivocating":
      return lie(correct, equivocate);
    case "forging":
      return lie(correct, forge);
    case "colluding":
      return lie(seekPrimary(correct, fault.coalition, service), (own, sent) =>
        collude(own, sent, fault.coalition),
      );
  }
}

function delay(correct: Step): Step {
  const { state, messages, replies, timers } = correct;
  if (messages.length + replies.length === 0) return correct;
  const afterUs = Math.round(state.group.viewTimeoutUs * DELAY_SHARE);
  const held = { afterUs, timer: { kind: "release", messages, replies } } as const;
  return { ...correct, messages: [], replies: [], timers: [...timers, held] };
}

function lie(correct: Step, rewrite: (state: Replica, sent: Outgoing) => readonly Outgoing[]): Step {
  const { state } = correct;
  const falsify = (reply: Reply): Reply => sign(state.group, state.self, { ...reply, result: FALSE_RESULT });
  return {
    ...correct,
    messages: correct.messages.flatMap((sent) => rewrite(state, sent)).filter(({ to }) => to.length > 0),
    replies: correct.replies.map(falsify),
  };
}

function isVote(message: Message): message is Vote {
  return message.kind === "prepare" || message.kind === "commit";
}

/** A primary cannot invent a client's request, but it can always propose a no-op in its place. */
function noOpFor(state: Replica, { view, sequence }: PrePrepare): PrePrepare {
  return createProposal({ ...state, view }, sequence, null);
}

/** Tells every second replica something else. */
function equivocate(state: Replica, sent: Outgoing): readonly Outgoing[] {
  const { group, self } = state;
  const { to, message } = sent;
  if (message.kind !== "pre-prepare" && !isVote(message)) return [sent];
  const other = isVote(message)
    ? sign(group, self, { ...message, digest: digestOf([message.digest]) })
    : noOpFor(state, message);
  const isDeceived = (replica: number): boolean => (replica + self) % 2 === 1;
  return [
    { to: to.filter((replica) => !isDeceived(replica)), message },
    { to: to.filter(isDeceived), message: other },
  ];
}

/** Alters the client's request, and claims that a quorum has committed a no-op. It has only its own key for both. */
function forge(state: Replica, sent: Outgoing): readonly Outgoing[] {
  const { group, self } = state;
  const { to, message } = sent;
  if (message.kind === "pre-prepare" && message.request !== null) {
    const request = { ...message.request, operation: "forged operation" };
    return [{ to, message: sign(group, self, { ...message, request, digest: digestOf(request) }) }];
  }
  if (message.kind !== "prepare") return [sent];
  const position = { view: message.view, sequence: message.sequence, digest: NO_OP_DIGEST };
  const own = sign(group, self, { kind: "commit", ...position });
  const commits = membersOf(group).map((from) => ({ ...own, from }));
  const decided = [{ ...position, request: null, commits }];
  const forged = sign(group, self, { kind: "state-transfer", stable: null, decided });
  return [{ to: to.filter((replica) => replica % 2 === 0), message: forged }, sent];
}

/** Under a correct primary, asks for the next view that the coalition would lead. */
function seekPrimary(correct: Step, coalition: readonly number[], service: Service): Step {
  const { group, view } = correct.state;
  const ahead = membersOf(group).find((count) => coalition.includes(primaryOf(group, view + count)));
  if (ahead === undefined || ahead === 0) return correct;
  const turn = beginTurn(correct.state);
  startViewChange(turn, view + ahead);
  const next = finishTurn(turn, service);
  return {
    state: next.state,
    messages: [...correct.messages, ...next.messages],
    replies: [...correct.replies, ...next.replies],
    timers: [...correct.timers, ...next.timers],
    executed: [...correct.executed, ...next.executed],
  };
}

/**
 * The primary splits the correct replicas in two, proposes the request to one half and a no-op to the other, and backs
 * each proposal with the votes of the whole coalition. Both halves reach a quorum only if more than f collude.
 */
function collude(state: Replica, sent: Outgoing, coalition: readonly number[]): readonly Outgoing[] {
  const { group, self } = state;
  const { to, message } = sent;
  if (message.kind !== "pre-prepare" && !isVote(message)) return [sent];
  const truth = { to: to.filter((replica) => coalition.includes(replica)), message };
  if (isVote(message)) return [truth];
  const correct = membersOf(group).filter((replica) => !coalition.includes(replica));
  const halves = [message, noOpFor(state, message)].flatMap((proposal, half) => {
    const { view, sequence, digest } = proposal;
    const audience = correct.filter((replica, rank) => rank % 2 === half && to.includes(replica));
    const votes = (kind: Vote["kind"], voters: readonly number[]): Vote[] =>
      voters.map((from) => sign(group, from, { kind, view, sequence, digest }));
    const backups = coalition.filter((replica) => replica !== self);
    const story = [proposal, ...votes("prepare", backups), ...votes("commit", coalition)];
    return story.map((one) => ({ to: audience, message: one }));
  });
  return [truth, ...halves];
}
