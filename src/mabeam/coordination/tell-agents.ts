/** What the variables server tells the agents of its node: evaluate an open proposal, switch to a version. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { isUnsupervised } from "#foundation/spawn-sites/index.ts";
import {
  type Proposal,
  SENDS_ONCE,
  type Variable,
  type VariablesState,
  variablesOf,
} from "../variables/index.ts";
import { isDue } from "./alignment.ts";
import { deliver, EVALUATION_COURIER, VERSION_COURIER } from "./carriers.ts";
import { ASK_AGAIN_TICKS, type CoordinatorState, revised, SEND_AGAIN_TICKS } from "./coordinator-state.ts";
import { mayStillVote } from "./duties.ts";
import type { AppliedValue, LocalAgent } from "./local-agent.ts";
import { RAFT_LOG, traceReceived, traceSent } from "./session-trace.ts";

/** Tells each local agent what it has not been told, or has not answered for long. Asking twice is harmless. */
export function tellAgents(ctx: Context, state: CoordinatorState): CoordinatorState {
  const open = state.view.proposals.filter((one) => one.state === "open" && one.protocol === undefined);
  const locals = state.locals.map((local) => {
    return askToEvaluate(ctx, sendVersions(ctx, local, state.view, state.tick), open, state.tick);
  });
  return locals.every((local, i) => local === state.locals[i]) ? state : revised(state, { locals });
}

function sendVersions(ctx: Context, local: LocalAgent, view: VariablesState, tick: number): LocalAgent {
  let { sent } = local;
  const due: AppliedValue[] = [];
  for (const variable of variablesOf(view)) {
    const { name } = variable.spec;
    const newest = variable.history.at(-1);
    if (newest === undefined || !isDue(newest, ctx.systemTimeUs())) continue;
    const before = sent[name];
    const isSent =
      before?.version === variable.version &&
      (tick - before.tick < SEND_AGAIN_TICKS || isUnsupervised(ctx, VERSION_COURIER));
    if ((local.applied[name] ?? 0) >= variable.version || isSent) continue;
    if (before !== undefined && ctx.hasDefect(SENDS_ONCE)) continue;
    due.push(...versionsAfter(variable, local.applied[name] ?? 0));
    sent = { ...sent, [name]: { version: variable.version, tick } };
  }
  // In one message and in the order of the log: what was changed together is switched together.
  if (due.length > 0) {
    const message = ["variables", "apply", due.sort((a, b) => a.token - b.token)];
    deliver(ctx, VERSION_COURIER, {
      to: local.pid,
      message,
      subject: local.agent,
      againTicks: SEND_AGAIN_TICKS,
    });
  }
  return sent === local.sent ? local : { ...local, sent };
}

/** The versions an agent has to apply to catch up: the newest, or every one when none may be skipped. */
export function versionsAfter(variable: Variable, applied: number): readonly AppliedValue[] {
  const { spec, history } = variable;
  // An agent without any version starts at the newest, since it never used the earlier ones.
  const isJump = spec.skippable === true || applied === 0;
  const due = isJump ? history.slice(-1) : history.filter(({ version }) => version > applied);
  return due.map(({ version, value, index }) => ({ variable: spec.name, value, version, token: index }));
}

function askToEvaluate(ctx: Context, local: LocalAgent, open: readonly Proposal[], tick: number): LocalAgent {
  let { asked } = local;
  for (const proposal of open) {
    const { id } = proposal;
    const before = asked[id];
    const hasVoted = local.votes.some((vote) => vote.proposal === id);
    if (hasVoted || !mayStillVote(proposal, local)) continue;
    if (before !== undefined && (tick - before < ASK_AGAIN_TICKS || isUnsupervised(ctx, EVALUATION_COURIER)))
      continue;
    const message = ["variables", "evaluate", proposal as Term];
    deliver(ctx, EVALUATION_COURIER, { to: local.pid, message, subject: id, againTicks: ASK_AGAIN_TICKS });
    const sent = { from: RAFT_LOG, kind: "evaluate" };
    traceSent(ctx, proposal.number, { ...sent, to: [local.agent] });
    traceReceived(ctx, proposal.number, { ...sent, to: local.agent, sentUs: null });
    asked = { ...asked, [id]: tick };
  }
  return asked === local.asked ? local : { ...local, asked };
}

/** Whether the agent has any votes or questions to clean up. Usually none has. */
function remembers({ votes, asked }: LocalAgent): boolean {
  return votes.length > 0 || Object.keys(asked).length > 0;
}

/** Forgets votes and questions about proposals that are decided. */
export function forgetDecided(state: CoordinatorState): CoordinatorState {
  if (!state.locals.some(remembers)) return state;
  const isOpen = (id: string): boolean => {
    return state.view.proposals.some((proposal) => proposal.id === id && proposal.state === "open");
  };
  const locals = state.locals.map((local) => {
    const votes = local.votes.filter(({ proposal }) => isOpen(proposal));
    const asked = Object.fromEntries(Object.entries(local.asked).filter(([id]) => isOpen(id)));
    const isSame =
      votes.length === local.votes.length && Object.keys(asked).length === Object.keys(local.asked).length;
    return isSame ? local : { ...local, votes, asked };
  });
  return locals.every((local, i) => local === state.locals[i]) ? state : revised(state, { locals });
}
