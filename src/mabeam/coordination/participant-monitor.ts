/**
 * The gen_server "coordination_monitor": the health of each proposal in flight, and of each of its participants.
 *
 * It judges from the replicated state, and only where its node leads: the copy of a node that is cut off would make
 * everybody look silent. A participant owes a vote while the proposal is open, and an acknowledgement once it is active.
 * Voters that wait for a trial owe nothing until it has ended, unless it asks for their measurements and has had none.
 * Where a protocol decides, votes reach the log only at the end, so the monitor asks for the status of the session.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, reply, started } from "#beam/otp/index.ts";
import { CONSENSUS, subscribe } from "#foundation/consensus/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { agentOf, findProposal, isTerminal, type Proposal, type VariablesState } from "../variables/index.ts";
import { localView } from "./client.ts";
import { TICK_US } from "./coordinator-state.ts";
import type { SessionStatus } from "./session-trace.ts";

export const COORDINATION_MONITOR = "coordination_monitor";

/** Longer than a vote that queues behind a task, a validation and a trial. */
const SUSPECT_AFTER_US = 1_500_000;
const PROPOSALS_KEPT = 20;

/** Seeded bug: every look at a proposal restarts its clock, so nobody is ever overdue. */
const RESTARTS_CLOCK = "coordination_monitor_restarts_clock";

export type Suspicion = {
  readonly agent: string;
  readonly owes: "vote" | "acknowledgement";
  /** From when the monitor first saw the answer owed until it was suspected. */
  readonly delayUs: number;
  readonly hasAnswered: boolean;
};

export type ProposalHealth = {
  readonly id: string;
  readonly number: number;
  readonly state: Proposal["state"];
  readonly sinceUs: number;
  /** `stalled`: it has been in its state for twice as long as a participant may be silent. */
  readonly status: "healthy" | "at risk" | "stalled" | "ended";
  readonly participants: number;
  readonly suspicions: readonly Suspicion[];
};

export type MonitorState = {
  readonly consensus: Ref | null;
  readonly isLeader: boolean;
  readonly timer: Ref | null;
  /** Oldest first. */
  readonly proposals: readonly ProposalHealth[];
};

export interface AwaitedTrial {
  readonly startedUs: number | null;
  readonly endedUs: number | null;
  /** While agents measure it, and once its first round has closed: those that have reported. */
  readonly reporters: readonly string[] | undefined;
}

type TrialOf = (ctx: Context, proposal: string) => AwaitedTrial | undefined;

/** From when a voter has no reason to be silent. Without an agent: one that has done its part of the trial. */
function excusedUntilUs(trial: AwaitedTrial | undefined, agent?: string): number {
  if (trial === undefined) return 0;
  const isAbsent = agent !== undefined && trial.reporters?.includes(agent) === false;
  return (isAbsent ? trial.startedUs : trial.endedUs) ?? Number.POSITIVE_INFINITY;
}

/** By the number of the proposal. */
type Statuses = ReadonlyMap<number, SessionStatus | undefined>;
const NO_SESSIONS: Statuses = new Map();

interface Sources {
  readonly sessions: Statuses;
  readonly trialOf: TrialOf;
}

function hasAnswered(
  view: VariablesState,
  proposal: Proposal,
  { agent, owes }: Omit<Suspicion, "delayUs" | "hasAnswered">,
  session: SessionStatus | undefined,
): boolean {
  if (owes === "vote" && proposal.state === "open" && proposal.protocol !== undefined)
    return session?.awaited.includes(agent) === false;
  if (owes === "vote") return proposal.votes.some((vote) => vote.agent === agent);
  const applied = agentOf(view, agent)?.applied ?? {};
  return proposal.changes.every(({ variable, version }) => (applied[variable] ?? 1) >= version);
}

function judge(
  ctx: Context,
  view: VariablesState,
  proposal: Proposal,
  { known, sessions, trialOf }: Sources & { readonly known?: ProposalHealth },
): ProposalHealth {
  const { id, number, state, electorate } = proposal;
  const sinceUs = known?.state === state && !ctx.hasDefect(RESTARTS_CLOCK) ? known.sinceUs : ctx.now();
  const session = sessions.get(number);
  const askedUs = session?.phases.at(-1)?.startUs ?? sinceUs;
  const isLate = state === "open" && ctx.now() - askedUs >= SUSPECT_AFTER_US;
  const nowUs = ctx.now();
  const trial = isLate ? trialOf(ctx, id) : undefined;
  const silenceOf = (agent?: string): number => nowUs - Math.max(askedUs, excusedUntilUs(trial, agent));
  const suspicions = (known?.suspicions ?? []).map((one) => {
    if (one.hasAnswered || !hasAnswered(view, proposal, one, session)) return one;
    record(ctx, "coordination.participant_answered", {
      proposal: id,
      number,
      agent: one.agent,
      owes: one.owes,
    });
    return { ...one, hasAnswered: true };
  });
  const owes = state === "open" ? "vote" : "acknowledgement";
  const isAsked = state === "open" && (proposal.protocol === undefined || session !== undefined);
  for (const { agent } of isAsked || state === "active" ? electorate : []) {
    const silentUs = silenceOf(agent);
    if (silentUs < SUSPECT_AFTER_US) continue;
    const isKnown = suspicions.some((one) => one.agent === agent && one.owes === owes);
    if (isKnown || hasAnswered(view, proposal, { agent, owes }, session)) continue;
    record(ctx, "coordination.participant_suspected", { proposal: id, number, agent, owes, silentUs });
    suspicions.push({ agent, owes, delayUs: silentUs, hasAnswered: false });
  }
  const health = suspicions.some((one) => !one.hasAnswered) ? "at risk" : "healthy";
  const status = isTerminal(state) ? "ended" : silenceOf() >= 2 * SUSPECT_AFTER_US ? "stalled" : health;
  return { id, number, state, sinceUs, status, participants: electorate.length, suspicions };
}

function look(ctx: Context, known: readonly ProposalHealth[], sources: Sources): readonly ProposalHealth[] {
  const view = localView(ctx);
  const updated = known.flatMap((one) => {
    if (one.status === "ended") return [one];
    const proposal = findProposal(view, one.id);
    return proposal === undefined ? [] : [judge(ctx, view, proposal, { ...sources, known: one })];
  });
  const fresh = view.proposals.filter(
    ({ id, state }) => !isTerminal(state) && !known.some((one) => one.id === id),
  );
  return [...updated, ...fresh.map((one) => judge(ctx, view, one, sources))].slice(-PROPOSALS_KEPT);
}

/** The timer runs only while there is something to do, so followers are idle. */
function armed(ctx: Context, state: MonitorState): MonitorState {
  if (state.timer !== null || (state.consensus !== null && !state.isLeader)) return state;
  return { ...state, timer: ctx.startTimer(TICK_US, ctx.self, "look") };
}

function connected(ctx: Context, state: MonitorState): MonitorState {
  if (state.consensus !== null || ctx.whereis(CONSENSUS) === undefined) return state;
  subscribe(ctx, []);
  return { ...state, consensus: ctx.monitor(CONSENSUS) };
}

function isWatching(ctx: Context, { isLeader }: MonitorState): boolean {
  return isLeader && !isFlagOff(ctx, "coordination_health");
}

function handle(ctx: Context, message: Term, state: MonitorState, sources: Sources): MonitorState {
  if (isTagged(message, "timeout")) {
    const proposals = isWatching(ctx, state)
      ? look(ctx, state.proposals, sources)
      : state.proposals.filter(({ status }) => status === "ended");
    return connected(ctx, { ...state, timer: null, proposals });
  }
  if (isTagged(message, CONSENSUS) && message[1] === "leader")
    return { ...state, isLeader: message[2] === true };
  const isLost = isTagged(message, "DOWN") && message[1] === state.consensus;
  return isLost ? { ...state, consensus: null, isLeader: false } : state;
}

/** `statusOf` asks the protocol engine about the session of a proposal, and may wait. */
export function createCoordinationMonitor(
  statusOf: (ctx: Context, proposalNumber: number) => Blocking<SessionStatus | undefined>,
  trialOf: TrialOf,
): Module {
  const withoutSessions = { sessions: NO_SESSIONS, trialOf };
  function* askFirst(ctx: Context, message: Term, state: MonitorState, open: readonly Proposal[]) {
    const sessions = new Map<number, SessionStatus | undefined>();
    for (const { number } of open) sessions.set(number, yield* statusOf(ctx, number));
    return noreply(armed(ctx, handle(ctx, message, state, { sessions, trialOf })));
  }
  return defineServer<MonitorState>(COORDINATION_MONITOR, {
    init: (ctx) =>
      started(armed(ctx, connected(ctx, { consensus: null, isLeader: false, timer: null, proposals: [] }))),
    handleCall(ctx, request: Term, _from, state) {
      if (request !== "assess") return reply(["error", "unknown_request"], state);
      const proposals = isWatching(ctx, state)
        ? look(ctx, state.proposals, withoutSessions)
        : state.proposals;
      return reply(proposals, { ...state, proposals });
    },
    handleInfo(ctx, message, state) {
      const watched = isTagged(message, "timeout") && isWatching(ctx, state) ? localView(ctx).proposals : [];
      const open = watched.filter((one) => one.state === "open" && one.protocol !== undefined);
      if (open.length > 0) return askFirst(ctx, message, state, open);
      return noreply(armed(ctx, handle(ctx, message, state, withoutSessions)));
    },
  });
}
