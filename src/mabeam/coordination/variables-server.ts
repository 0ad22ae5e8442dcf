/**
 * The variables server of a node, registered as "variables": the link between the local agents and the replicated log.
 *
 * It follows the log through the local consensus server, tells agents to evaluate and to switch, brings their votes
 * and acknowledgements into the log, and, where its node leads, does the leader's duties: activate what was accepted,
 * expire what waited too long, report agents of lost nodes as down.
 *
 * Invariants
 * - Handlers never wait; every message is looked at as it comes.
 * - The view never goes back: after a consensus server was restarted its replay is ignored up to what is known.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  defineServer,
  type From,
  type InitResult,
  type NoreplyResult,
  noreply,
  reply,
  started,
} from "#beam/otp/index.ts";
import { userRequestIn } from "#beam/world/requests.ts";
import { CONSENSUS, hold, release, subscribe } from "#foundation/consensus/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import {
  agentsUp,
  changeOf,
  findProposal,
  foldNotice,
  isTerminal,
  NEVER_EXPIRES,
  type Notice,
  type VariablesCommand,
  type VariablesState,
  variableOf,
  variablesOf,
} from "../variables/index.ts";
import { awaitSwitch, holdBack, SWITCH } from "./alignment.ts";
import { DEADLINE, pastDeadline, withRunners } from "./carriers.ts";
import {
  type CoordinatorState,
  initialCoordinator,
  NO_TICKS,
  revised,
  SILENCE_TICKS,
  STATE_ROW,
  TICK_US,
  VARIABLES_TABLE,
  type VariablesArgs,
} from "./coordinator-state.ts";
import { batched, dutiesOf, named, serverDuties } from "./duties.ts";
import {
  type AgentApplied,
  type AgentAway,
  type AgentJoin,
  type AgentVote,
  type LocalAgent,
  newLocalAgent,
  withLocal,
} from "./local-agent.ts";
import { narrate } from "./narrate.ts";
import { beginProposal, type ProposeRequest, proposalIn } from "./propose.ts";
import { beginRead, READ, readAnswered, renewed } from "./reads.ts";
import { VARIABLES } from "./server-name.ts";
import { answered, begin, ORDER, pursue, resubmit } from "./submissions.ts";
import { forgetDecided, tellAgents } from "./tell-agents.ts";

function init(ctx: Context, args: VariablesArgs): InitResult<CoordinatorState> {
  const state = initialCoordinator(ctx, args);
  ctx.tableNew(VARIABLES_TABLE);
  ctx.tablePut(VARIABLES_TABLE, STATE_ROW, state.view);
  ctx.startTimer(TICK_US, ctx.self, "tick");
  return started(connected(ctx, state));
}

function handleCall(
  ctx: Context,
  request: Term,
  from: From,
  state: CoordinatorState,
): CallResult<CoordinatorState> {
  if (isTagged(request, "rollback")) return noreply(beginRollback(ctx, state, String(request[1]), from));
  if (request === "read") return noreply(beginRead(ctx, state, from));
  if (!isTagged(request, "propose")) return reply(["error", "unknown_request"], state);
  return noreply(beginProposal(ctx, state, request[1] as ProposeRequest, from));
}

function handleCast(ctx: Context, request: Term, state: CoordinatorState): NoreplyResult<CoordinatorState> {
  const [kind, body] = request as readonly Term[];
  switch (kind) {
    case "join":
      return noreply(act(ctx, joined(ctx, state, body as AgentJoin)));
    case "vote":
      return noreply(act(ctx, voted(state, body as AgentVote)));
    case "applied":
      return noreply(act(ctx, applied(state, body as AgentApplied)));
    case "away":
      return noreply(act(ctx, away(state, body as AgentAway)));
    case "propose":
      return noreply(beginProposal(ctx, state, body as ProposeRequest, null));
    default:
      return noreply(state);
  }
}

function handleInfo(ctx: Context, message: Term, state: CoordinatorState): NoreplyResult<CoordinatorState> {
  if (!Array.isArray(message)) return noreply(state);
  const [tag, subject, ...rest] = message as readonly Term[];
  switch (tag) {
    case CONSENSUS:
      return noreply(heard(ctx, state, subject, rest));
    case "timeout":
      if (rest[0] === SWITCH) return noreply(act(ctx, state));
      ctx.startTimer(TICK_US, ctx.self, "tick");
      return noreply(ticked(ctx, state));
    case DEADLINE:
      return noreply(act(ctx, pastDeadline(state, String(subject))));
    case "DOWN":
      return noreply(act(ctx, ended(state, subject)));
    case "propose":
      return noreply(beginProposal(ctx, state, proposalIn(message), null));
    default: {
      const request = userRequestIn(message);
      if (request === undefined) return noreply(state);
      return noreply(submitRequests(ctx, revised(state, { $order: hold(ctx, state.$order, request) })));
    }
  }
}

/** Does all work that is due: messages the agents and submits commands. */
function act(ctx: Context, state: CoordinatorState, isTick = false): CoordinatorState {
  const told = tellAgents(ctx, state);
  const clockUs = ctx.systemTimeUs();
  if (state.args.isBatching !== true) return pursue(ctx, told, dutiesOf(told, ctx.node, clockUs));
  // The agents' duties wait for the next tick's batch.
  return pursue(
    ctx,
    told,
    isTick ? batched(dutiesOf(told, ctx.node, clockUs)) : serverDuties(told, ctx.node, clockUs),
  );
}

function connected(ctx: Context, state: CoordinatorState): CoordinatorState {
  if (state.consensus !== null || ctx.whereis(CONSENSUS) === undefined) return state;
  subscribe(ctx);
  return revised(state, { consensus: ctx.monitor(CONSENSUS) });
}

function ticked(ctx: Context, before: CoordinatorState): CoordinatorState {
  const state = ctx.hasDefect(NEVER_EXPIRES) ? revised(before, { openTicks: {} }) : before;
  const next = withRunners(ctx, state, counted(connected(ctx, state), ctx.node, ctx.connectedNodes()));
  const after = holdBack(ctx, renewed(ctx, forgetDecided(submitRequests(ctx, resubmit(ctx, next)))));
  return isAtRest(after, ctx.node) ? after : act(ctx, after, true);
}

function heard(ctx: Context, state: CoordinatorState, kind: Term, rest: readonly Term[]): CoordinatorState {
  switch (kind) {
    case "notice": {
      const [index, notice] = rest as [number, Term];
      // Other state machines on the same log send their notices as tagged tuples.
      return Array.isArray(notice) ? state : noticed(ctx, state, index, notice as Notice);
    }
    case "state": {
      const [index, view] = rest as [number, Term];
      if (index < state.viewIndex) return state;
      return act(ctx, seen(ctx, state, index, view as VariablesState));
    }
    case "leader": {
      const [isLeader, term] = rest as [boolean, number];
      return act(ctx, revised(state, { isLeader, term, openTicks: {} }));
    }
    case "answer": {
      const [tag, result] = rest;
      if (isTagged(tag, READ)) return readAnswered(ctx, state, tag[1], result);
      return answered(ctx, state, tag, result);
    }
    default:
      return state;
  }
}

function noticed(ctx: Context, state: CoordinatorState, index: number, notice: Notice): CoordinatorState {
  if (index < state.viewIndex) return state;
  if (state.isLeader) narrate(ctx, notice, index);
  awaitSwitch(ctx, notice);
  return submitRequests(ctx, act(ctx, seen(ctx, state, index, foldNotice(state.view, notice))));
}

function seen(
  ctx: Context,
  state: CoordinatorState,
  viewIndex: number,
  view: VariablesState,
): CoordinatorState {
  ctx.tablePut(VARIABLES_TABLE, STATE_ROW, view);
  return revised(state, { view, viewIndex });
}

function joined(ctx: Context, state: CoordinatorState, join: AgentJoin): CoordinatorState {
  const before = state.locals.find(({ agent }) => agent === join.agent);
  if (before !== undefined) ctx.demonitor(before.ref, { flush: true });
  const local = newLocalAgent(join, ctx.monitor(join.pid));
  return revised(state, { locals: withLocal(state.locals, local) });
}

function voted(state: CoordinatorState, vote: AgentVote): CoordinatorState {
  return changed(state, vote, (local) => {
    const isKnown = local.votes.some(({ proposal }) => proposal === vote.proposal);
    return isKnown ? local : { ...local, votes: [...local.votes, vote] };
  });
}

function applied(state: CoordinatorState, said: AgentApplied): CoordinatorState {
  return changed(state, said, (local) => ({ ...local, applied: { ...local.applied, ...said.versions } }));
}

function away(state: CoordinatorState, said: AgentAway): CoordinatorState {
  return changed(state, said, (local) => ({ ...local, isAway: said.isAway }));
}

/** Updates a local agent, unless the message came from another incarnation. */
function changed(
  state: CoordinatorState,
  { agent, incarnation }: { readonly agent: string; readonly incarnation: number },
  change: (local: LocalAgent) => LocalAgent,
): CoordinatorState {
  const local = state.locals.find((one) => one.agent === agent && one.incarnation === incarnation);
  return local === undefined ? state : revised(state, { locals: withLocal(state.locals, change(local)) });
}

function ended(state: CoordinatorState, ref: Term): CoordinatorState {
  if (ref === state.consensus) return revised(state, { consensus: null, isLeader: false, openTicks: {} });
  const locals = state.locals.filter((local) => local.ref !== ref);
  return revised(state, { locals });
}

// Operator commands on a variable: roll back the newest change, block or allow new proposals, and cancel the open one.

type Order = "rollback" | "freeze" | "release" | "cancel";

type Request = readonly [kind: Order | "propose" | "force", variable: string];

const isChange = (kind: Request[0]): kind is "propose" | "force" => kind === "propose" || kind === "force";

/** Rolls back a proposal by its id, for a process that waits for the answer. */
function beginRollback(
  ctx: Context,
  state: CoordinatorState,
  proposal: string,
  from: From,
): CoordinatorState {
  const [session, sequence, taken] = named(state, null);
  const command = { kind: "rollback", proposal, reason: "operator", tick: 0 } as const;
  return begin(ctx, taken, { key: `rollback:${sequence}`, session, sequence, command, from });
}

/**
 * Submits the users' requests whose turn it is: proposals, and orders as `[order, variable]`. An order that makes no sense
 * is refused here, with a reason. Call it when the view is complete, not between an answer and the notices of its entry.
 */
function submitRequests(ctx: Context, before: CoordinatorState): CoordinatorState {
  let state = before;
  while (state.$order.held.length > 0) {
    const next = release(ctx, state.$order, ({ message }) => {
      const [kind, variable] = message as Request;
      const command = isChange(kind) ? null : commandFor(before, kind, variable);
      return typeof command === "string" ? { refusal: command } : { command: command as unknown as Term };
    });
    if (next === undefined) break;
    const message = next.request.message as Request;
    const [order, variable] = message;
    state = revised(state, { $order: next.queue });
    if ("refusal" in next) record(ctx, "variables.order_refused", { variable, order, reason: next.refusal });
    else if (isChange(order))
      state = beginProposal(ctx, state, { ...proposalIn(message), $order: next.order }, null);
    else {
      const [session, sequence, taken] = named(state, null);
      const key = `${ORDER}${order}:${variable}:${sequence}`;
      state = begin(ctx, taken, {
        key,
        session,
        sequence,
        command: next.command,
        from: null,
        $order: next.order,
      });
    }
  }
  return state;
}

/** The command for the order, or why it is refused. */
function commandFor({ view }: CoordinatorState, order: Order, name: string): VariablesCommand | string {
  const variable = variableOf(view, name);
  if (variable === undefined) return `there is no variable "${name.slice(0, 40)}"`;
  if (order === "cancel") {
    const open = view.proposals.find((one) => one.state === "open" && changeOf(one, name) !== undefined);
    if (open === undefined) return `no proposal on ${name} is being decided`;
    return { kind: "withdraw", proposal: open.id, session: open.session };
  }
  if (order !== "rollback") return { kind: "freeze", variable: name, isFrozen: order === "freeze" };
  const newest = variable.history.at(-1);
  if (newest === undefined || newest.proposal === null) return `${name} is as it began: nothing to take back`;
  if (newest.rollback !== null) {
    return `version ${newest.version} of ${name} has brought back version ${newest.rollback.to} already`;
  }
  if (findProposal(view, newest.proposal) === undefined) {
    return `the proposal that became version ${newest.version} of ${name} is no longer kept`;
  }
  return { kind: "rollback", proposal: newest.proposal, reason: "operator", tick: 0 };
}

type Locals = readonly LocalAgent[];

interface Answer {
  readonly locals: Locals;
  readonly isLeader: boolean;
  readonly isAtRest: boolean;
}

/** The newest answer for each view: a node has one view at a time, and its agents seldom change under it. */
const answers = new WeakMap<VariablesState, Answer>();

/**
 * A fast check for whether a variables server has any work. It runs five times a second and the answer is nearly always no. Its
 * inputs are immutable, so the answer is memoized.
 *
 * Invariant: when it reports no work, `tellAgents` sends nothing and `dutiesOf` is empty.
 */
function isAtRest(state: CoordinatorState, node: number): boolean {
  const { view, locals, isLeader, outstanding, tick, silentTicks } = state;
  if (outstanding.length > 0 || tick < SILENCE_TICKS || silentTicks !== NO_TICKS) return false;
  const known = answers.get(view);
  if (known?.locals === locals && known.isLeader === isLeader) return known.isAtRest;
  const isDecided = view.proposals.every((proposal) => isTerminal(proposal.state));
  const isAtRest = isDecided && isUpToDate(view, locals) && dutiesOf(state, node).length === 0;
  answers.set(view, { locals, isLeader, isAtRest });
  return isAtRest;
}

function isUpToDate(view: VariablesState, locals: Locals): boolean {
  const variables = variablesOf(view);
  return locals.every(({ applied }) =>
    variables.every(({ spec, version }) => (applied[spec.name] ?? 0) >= version),
  );
}

/** The module of the variables server; list it in a scenario's code. */
export const variablesModule: Module = defineServer<CoordinatorState>(VARIABLES, {
  init,
  handleCall,
  handleCast,
  handleInfo,
});

// Counting time in ticks: how long proposals have been open under this leader, how long nodes have been silent.

/** The state one tick later. */
export function counted(
  state: CoordinatorState,
  self: number,
  connected: readonly number[],
): CoordinatorState {
  const tick = state.tick + 1;
  if (!state.isLeader) return revised(state, { tick, openTicks: NO_TICKS, silentTicks: NO_TICKS });
  const { view } = state;
  const openTicks = view.proposals
    .filter(({ state: is }) => is === "open")
    .map(({ id }) => [id, (state.openTicks[id] ?? 0) + 1] as const);
  const silent = agentsUp(view)
    .filter(({ node }) => node !== self && !connected.includes(node))
    .map(({ node }) => [node, (state.silentTicks[node] ?? 0) + 1] as const);
  return revised(state, { tick, openTicks: ticksOf(openTicks), silentTicks: ticksOf(silent) });
}

function ticksOf(counted: readonly (readonly [subject: string | number, ticks: number])[]): typeof NO_TICKS {
  return counted.length === 0 ? NO_TICKS : Object.fromEntries(counted);
}
