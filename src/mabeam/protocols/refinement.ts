/**
 * Iterative refinement. In each round every agent compares the best values so far with a variation, and suggests the
 * better of the two. All agents then measure all suggestions, and the best median score wins the round. A majority vote
 * decides on the last winner.
 */

import type { Blocking, Context } from "#beam/kernel/index.ts";
import { median } from "#beam/numeric/index.ts";
import { valuesAt } from "./amendment.ts";
import { FORGETS_ROUNDS } from "./bugs.ts";
import { keyOfValues, type Values, valuesOf } from "./messages.ts";
import { ballotsOf, isCutShort, poll, vote } from "./poll.ts";
import { observeProgress } from "./refinement-progress.ts";
import type { Conclusion, Session } from "./session.ts";
import { type Round, type StopRule, type StopSettings, stopRuleOf } from "./stop-rules.ts";

export type RefinementResult = {
  readonly protocol: "refinement";
  readonly rounds: readonly Round[];
  readonly stoppedBy: StopRule;
  readonly settings: StopSettings;
};

type Candidate = { readonly position: number; readonly values: Values };
type Played = Omit<Round, "values"> & { readonly winner: Candidate };

const FIRST_STEP = 0.5;
/** For the final vote and its entry in the log. */
const RESERVE_US = 500_000;

export function* refinement(ctx: Context, session: Session): Blocking<Conclusion<RefinementResult>> {
  const { roundsMax, qualityPercent, convergence } = session.settings;
  const settings = { roundsMax, qualityPercent, convergence };
  const rounds: Round[] = [];
  let best: Candidate = { position: 1, values: valuesOf(session.proposal) };
  let step = FIRST_STEP;
  let stoppedBy: StopRule | undefined;
  while (stoppedBy === undefined) {
    const startUs = ctx.now();
    observeProgress(ctx, session.proposal.number, { rounds, isVoting: false });
    const played: Played | undefined = yield* playRound(ctx, session, rounds.length + 1, { best, step });
    if (played === undefined) break;
    const { winner, ...round }: Played = played;
    rounds.push({ ...round, values: winner.values });
    if (winner === best) step /= 2;
    best = winner;
    const isForgotten = ctx.hasDefect(FORGETS_ROUNDS) && rounds.length < roundsMax;
    const isLate = session.leftUs() < ctx.now() - startUs + RESERVE_US;
    stoppedBy =
      stopRuleOf(isForgotten ? rounds.slice(-1) : rounds, settings) ?? (isLate ? "deadline" : undefined);
  }
  observeProgress(ctx, session.proposal.number, { rounds, isVoting: true });
  const outcome = yield* vote(ctx, session, best.values);
  return {
    ...outcome,
    result: { protocol: "refinement", rounds, stoppedBy: stoppedBy ?? "deadline", settings },
  };
}

/** Undefined if the suggestions do not come in time. Without feedback in time, the best values so far win the round. */
function* playRound(
  ctx: Context,
  session: Session,
  number: number,
  { best, step }: { readonly best: Candidate; readonly step: number },
): Blocking<Played | undefined> {
  const positions = [best.position + step, Math.max(best.position - step, best.position / 2)];
  const variations = positions.map((position) => {
    const values = valuesAt(session, position);
    return values === undefined || keyOfValues(values) === keyOfValues(best.values)
      ? best
      : { position, values };
  });
  const variationOf = (index: number): Candidate => variations[(index + number) % 2] ?? best;
  const tried = yield* poll(ctx, session, {
    label: `Round ${number}: suggestions`,
    kinds: ["call for suggestions", "suggestion"],
    candidates: (index) => [best.values, variationOf(index).values],
    isOptional: number > 1,
  });
  if (isCutShort(session, tried)) return undefined;
  const suggested = session.agents.flatMap((agent, index) => {
    const [kept, varied] = tried.get(agent)?.ballots ?? [];
    if (kept === undefined || varied === undefined) return [];
    return [[agent, varied.score > kept.score ? variationOf(index) : best] as const];
  });
  const offered = [...new Set([best, ...suggested.map(([, candidate]) => candidate)])];
  const answers =
    offered.length === 1
      ? tried
      : yield* poll(ctx, session, {
          label: `Round ${number}: feedback`,
          kinds: ["call for feedback", "feedback"],
          candidates: () => offered.map(({ values }) => values),
          isOptional: true,
        });
  const [candidates, feedback] = isCutShort(session, answers) ? [[best], tried] : [offered, answers];
  // Medians, so that one diverged or invented measurement does not pick the winner.
  const scores = candidates.map((_, at) => median(ballotsOf(feedback, at).map(({ score }) => score)));
  const at = scores.indexOf(Math.max(...scores));
  return {
    winner: candidates[at] ?? best,
    quality: median(ballotsOf(feedback, at).map(({ gain }) => gain)),
    suggestions: Object.fromEntries(suggested.map(([agent, { position }]) => [agent, position])),
  };
}
