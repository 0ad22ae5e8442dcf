/** What the active coordinator does after each message: open a job, ask for its parts, close it, or commit a change. */

import type { Context } from "#beam/kernel/index.ts";
import { type LogClient, submitOnce } from "#foundation/consensus/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import {
  type AgentRecord,
  agentsOf,
  agentsUp,
  changeOf,
  isUndecidedOrPending,
  type VariablesState,
} from "#mabeam/variables/index.ts";
import { announceHolders } from "./events.ts";
import { ask, type Gathering, isComplete, withMissedDeadlines, withResult } from "./gather.ts";
import type { Agreed, Change, Commit } from "./machine.ts";
import { BOOSTING } from "./names.ts";
import type { Answer } from "./protocol.ts";
import type { Move, Trial } from "./search.ts";
import {
  assignShards,
  availableAgents,
  following,
  type Holders,
  type Standings,
  withAnswer,
  withFailure,
} from "./shards.ts";
import { firstAfter, keyOf, type Next, nextAfter } from "./steps.ts";
import { dataOf } from "./training-data.ts";
import { VARIABLE_NAMES } from "./variables.ts";

export const COMMIT_TIMEOUT_US = 1_000_000;
/** At boot the agents enter the log one by one. Their shards are not taken over before this time. */
const BOOT_US = 3_000_000;

export type CoordinatorState = {
  readonly log: LogClient;
  readonly agreed: Agreed | null;
  readonly open: Gathering | null;
  /** The last level of the open round, for the page. */
  readonly closed: Pick<Gathering, "job" | "answers"> | null;
  /** On its way into the log. */
  readonly outcome: { readonly change: Change; readonly sentUs: number } | null;
  readonly proposing: { readonly attempts: number; readonly lastUs: number } | null;
  readonly holders: Holders;
  readonly takeovers: number;
  readonly standings: Standings;
  /** When a job was last closed or a step committed, or a vote was seen to be open. */
  readonly progressUs: number;
  readonly isStalled: boolean;
};

export const IDLE = { open: null, closed: null, outcome: null, proposing: null } as const;

type Active = CoordinatorState & { readonly agreed: Agreed };

export function isActive(state: CoordinatorState): state is Active {
  return state.log.isLeader && state.agreed !== null && state.agreed.phase !== "done";
}

export function onAnswer(ctx: Context, state: CoordinatorState, answer: Answer): CoordinatorState {
  const { open, standings } = state;
  if (open === null || answer?.key !== open.key) return state;
  if (answer.result === null) return { ...state, standings: withFailure(standings, answer.agent, ctx.now()) };
  return { ...state, open: withResult(ctx, open, answer), standings: withAnswer(standings, answer.agent) };
}

export function drive(ctx: Context, state: CoordinatorState): CoordinatorState {
  if (!isActive(state)) return state;
  const { agreed, open, outcome } = state;
  if (outcome !== null)
    return ctx.now() - outcome.sentUs > COMMIT_TIMEOUT_US ? commit(ctx, state, outcome.change) : state;
  const view = localView(ctx);
  if (open !== null) return gather(ctx, staffed(ctx, state, view, false), view);
  const trial = agreed.trials.at(-1);
  if (trial?.outcome === "voting") return followVote(ctx, state, view, trial);
  const data = dataOf(ctx);
  const isBooting = ctx.now() < BOOT_US && agentsOf(view).length < teamSizeOf(ctx);
  const next = isBooting ? undefined : firstAfter(data, agreed, view);
  return next === undefined ? state : proceed(ctx, staffed(ctx, state, view, true), view, next);
}

function teamSizeOf(ctx: Context): number {
  const { nodes, agentsPerNode } = dataOf(ctx).parameters;
  return nodes * agentsPerNode;
}

/** Moves the shards of agents that have failed. Only between steps do shards go back, and do added agents get one. */
function staffed(ctx: Context, state: Active, view: VariablesState, isBetweenSteps: boolean): Active {
  const [nowUs, running] = [ctx.now(), agentsUp(view)];
  const followed = following(state.standings, running, nowUs);
  const standings = state.open === null ? followed : withMissedDeadlines(followed, state.open, nowUs);
  const known = state.holders.length;
  const shards = isBetweenSteps ? Math.max(known, teamSizeOf(ctx), agentsOf(view).length) : known;
  const holders = assignShards(
    state.holders,
    shards,
    availableAgents(standings, running, nowUs),
    isBetweenSteps,
  );
  if (holders === state.holders) return standings === state.standings ? state : { ...state, standings };
  return {
    ...state,
    standings,
    holders,
    takeovers: state.takeovers + announceHolders(ctx, state.holders, holders),
  };
}

function proceed(ctx: Context, state: Active, view: VariablesState, next: Next): CoordinatorState {
  if ("change" in next) return commit(ctx, state, next.change);
  const parts = next.job.kind === "trial" ? 1 : state.holders.length;
  const key = keyOf(state.agreed, next.job, parts);
  const open = { ...next, key, openedUs: ctx.now(), asked: Array(parts).fill(null), answers: [] };
  const { levelMs } = dataOf(ctx).parameters;
  if (levelMs > 0) ctx.sendAfter(Math.ceil(levelMs * 1_000), ctx.self, "wake");
  return gather(ctx, { ...state, open }, view);
}

function gather(ctx: Context, state: Active, view: VariablesState): CoordinatorState {
  const open = state.open as Gathering;
  const { agreed, holders } = state;
  const data = dataOf(ctx);
  const { job, answers } = open;
  // The holders take turns at the trials.
  const asked = job.kind === "trial" ? [holders[agreed.trials.length % holders.length] ?? null] : holders;
  if (!isComplete(ctx, open, asked)) {
    const asking = ask(ctx, open, asked, agentsUp(view));
    return asking === open ? state : { ...state, open: asking };
  }
  if (ctx.now() - open.openedUs < data.parameters.levelMs * 1_000) return state;
  const closed = job.kind === "histograms" ? { job, answers } : state.closed;
  return proceed(ctx, { ...state, closed, progressUs: ctx.now() }, view, nextAfter(data, agreed, view, open));
}

function followVote(ctx: Context, state: Active, view: VariablesState, trial: Trial): CoordinatorState {
  const vote = voteOn(view, trial);
  if (vote === "open") return { ...state, progressUs: ctx.now() };
  if (vote !== undefined) return commit(ctx, state, { kind: "verdict", outcome: vote });
  const { attempts = 0, lastUs } = state.proposing ?? {};
  if (lastUs !== undefined && ctx.now() - lastUs < PROPOSING.everyUs) return state;
  if (attempts >= PROPOSING.attempts) return commit(ctx, state, { kind: "verdict", outcome: "rejected" });
  askToPropose(ctx, trial, agentsUp(view), attempts);
  return { ...state, proposing: { attempts: attempts + 1, lastUs: ctx.now() } };
}

function commit(ctx: Context, state: Active, change: Change): CoordinatorState {
  const { agreed, holders, takeovers } = state;
  const command: Commit = { step: agreed.step, holders, takeovers, change };
  const log = submitOnce(ctx, state.log, [BOOSTING, "commit", command]);
  return { ...state, log, open: null, outcome: { change, sentUs: ctx.now() } };
}

// Puts a trial to the platform's vote, and reads the outcome from the variables.

/** The log refuses a proposal on a frozen variable without a trace, so attempts need an end. */
const PROPOSING = { everyUs: 1_000_000, attempts: 4 } as const;

function wantedBy({ values, move }: Trial): { readonly variable: string; readonly value: number } {
  const { field } = move as Move;
  return { variable: VARIABLE_NAMES[field], value: values[field] };
}

/** Undefined until its proposal has been opened. */
function voteOn(view: VariablesState, trial: Trial): "open" | "accepted" | "rejected" | undefined {
  const { variable, value } = wantedBy(trial);
  for (const proposal of view.proposals) {
    const change = proposal.number > trial.opened ? changeOf(proposal, variable) : undefined;
    if (change === undefined || (change.proposedValue ?? change.value) !== value) continue;
    if (isUndecidedOrPending(proposal.state)) return "open";
    return change.version > 0 ? "accepted" : "rejected";
  }
  return undefined;
}

/** The agent that ran the trial proposes it; at later attempts the others take turns. */
function askToPropose(ctx: Context, trial: Trial, running: readonly AgentRecord[], attempt: number): void {
  const own = running.findIndex(({ agent }) => agent === trial.agent);
  const proposer = running[(Math.max(0, own) + attempt) % running.length];
  if (proposer !== undefined)
    ctx.send({ name: proposer.agent, node: proposer.node }, [BOOSTING, "propose", [wantedBy(trial)]]);
}
