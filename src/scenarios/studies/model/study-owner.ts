/**
 * The study's owner puts its result to a vote: when all trials have ended, it proposes the best trial's settings to the cluster's
 * agents as one change. The agents decide whether to accept it, and a guard whether to roll it back.
 *
 *   searching ──ended──▶ asking ──in the log──▶ voting ──settled, rejected, rolled back──▶ over
 *                          ▲                      │
 *                          └── no decision came ──┘
 *
 * Invariants
 * - The proposal is exactly what the best trial was trained with.
 * - Each stage is on disk before it begins, and a proposal's id is fixed before it is submitted, so an owner that crashes
 *   resumes where it was and proposes nothing twice.
 *
 * Voters evaluate from their current weights and the study from fresh ones, so they may reject the best trial.
 */

import { type Blocking, type Context, emit, getDoubleWritten, putDoubleWritten } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { defineServer, multiCall, type NoreplyResult, noreply, started, tryCall } from "#beam/otp/index.ts";
import { ACCURACIES, AGENT_STATES } from "#mabeam/agents/core/index.ts";
import { localView, propose } from "#mabeam/coordination/index.ts";
import {
  findProposal,
  isTerminal,
  isUndecidedOrPending,
  type Proposal,
  type RefusalCode,
  type VariablesState,
  variableOf,
} from "#mabeam/variables/index.ts";
import { STUDY, STUDY_OWNER } from "./names.ts";
import { RESULT, type Settings } from "./study-server.ts";

type Asking = Settings & {
  readonly stage: "asking";
  /** Counts the proposals; part of the name of the next one. */
  readonly attempt: number;
  /** The agents' accuracy before the change; null if none has been measured. */
  readonly beforePercent: number | null;
};
type Voting = Omit<Asking, "stage"> & { readonly stage: "voting"; readonly proposal: string };
type OwnerState = { readonly stage: "searching" | "over" } | Asking | Voting;

const LOOK_EVERY_US = 200_000;
const ANSWER_WITHIN_US = 500_000;

/** Transient refusals, which are worth retrying. */
const PASSING: readonly RefusalCode[] = ["proposal_open", "stale_version", "frozen", "no_electorate"];

export const studyOwnerModule = defineServer<OwnerState>(STUDY_OWNER, {
  init(ctx) {
    ctx.sendAfter(LOOK_EVERY_US, ctx.self, "look");
    return started((getDoubleWritten(ctx, STUDY_OWNER) ?? { stage: "searching" }) as OwnerState);
  },
  handleInfo: (ctx, message, state) => (message === "look" ? look(ctx, state) : noreply(state)),
});

function* look(ctx: Context, state: OwnerState): Blocking<NoreplyResult<OwnerState>> {
  const next = yield* goOn(ctx, state);
  if (next !== state) putDoubleWritten(ctx, STUDY_OWNER, next);
  if (next.stage !== "over") ctx.sendAfter(LOOK_EVERY_US, ctx.self, "look");
  return noreply(next);
}

function* goOn(ctx: Context, state: OwnerState): Blocking<OwnerState> {
  switch (state.stage) {
    case "searching":
      return yield* askStudy(ctx, state);
    case "asking":
      return yield* ask(ctx, state);
    case "voting":
      return yield* follow(ctx, state);
    case "over":
      return state;
  }
}

function* askStudy(ctx: Context, state: OwnerState): Blocking<OwnerState> {
  const answer = yield* tryCall(ctx, STUDY, RESULT, ANSWER_WITHIN_US);
  const result = answer.ok ? (answer.value as Settings | null) : null;
  if (result === null) return state;
  const beforePercent = yield* measureAgents(ctx);
  emit(ctx, "study.ended", { trial: result.trial + 1, accuracyPercent: beforePercent });
  return { stage: "asking", trial: result.trial, point: result.point, attempt: 1, beforePercent };
}

function* ask(ctx: Context, state: Asking): Blocking<OwnerState> {
  const { trial, point, attempt, beforePercent } = state;
  if (Object.keys(point).some((name) => isTaken(localView(ctx), name))) return state;
  const changes = Object.entries(point).map(([variable, value]) => ({ variable, value }));
  const retryOf = { session: STUDY, sequence: attempt };
  const answer = yield* propose(ctx, { changes, proposer: STUDY, retryOf });
  if (answer[0] === "unknown") return state;
  if (answer[0] === "refused") {
    if (PASSING.includes(answer[1])) return { ...state, attempt: attempt + 1 };
    emit(ctx, "study.answered", { trial: trial + 1, state: "refused", beforePercent, reason: answer[2] });
    return { stage: "over" };
  }
  const [, proposal] = answer;
  return { stage: "voting", trial, point, attempt, beforePercent, proposal };
}

/** Whether a proposal on the variable would be refused now, as far as is known here. */
function isTaken(view: VariablesState, name: string): boolean {
  const isOpen = ({ state, changes }: Proposal): boolean =>
    isUndecidedOrPending(state) && changes.some(({ variable }) => variable === name);
  return variableOf(view, name)?.isFrozen !== false || view.proposals.some(isOpen);
}

/** An expired or stale proposal is submitted again. Any other outcome is final. */
function* follow(ctx: Context, state: Voting): Blocking<OwnerState> {
  const { trial, point, attempt, beforePercent, proposal } = state;
  const became = findProposal(localView(ctx), proposal)?.state;
  if (became === undefined || !isTerminal(became)) return state;
  if (became === "expired" || became === "stale")
    return { stage: "asking", trial, point, attempt: attempt + 1, beforePercent };
  const accuracyPercent = yield* measureAgents(ctx);
  emit(ctx, "study.answered", { trial: trial + 1, proposal, state: became, beforePercent, accuracyPercent });
  return { stage: "over" };
}

/** The mean of the latest accuracy measured by each agent on every node. */
function* measureAgents(ctx: Context): Blocking<number | null> {
  const [replies] = yield* multiCall(ctx, { name: AGENT_STATES }, ACCURACIES, ANSWER_WITHIN_US);
  const accuracies = replies.flatMap(([, shares]) => shares as readonly number[]);
  if (accuracies.length === 0) return null;
  return Math.round((1_000 * sum(accuracies)) / accuracies.length) / 10;
}
