/**
 * The phases of the search: propose, select by vote or auction, train the winner; after the last round, test.
 *
 * Invariant: the test rows are read only after the best pipeline has been committed, and by no agent.
 */

import { type Context, type EventsOf, emit } from "#beam/kernel/index.ts";
import type { Answer, RoundProtocol } from "#mabeam/rounds/index.ts";
import { AUTOML, SELECTS_FIRST } from "./names.ts";
import { describePipeline, fullSplitOf, measure, type Pipeline } from "./pipeline.ts";
import { JOB_SECONDS_MAX } from "./role.ts";
import {
  bestRandomOf,
  type Candidate,
  hasRoundsLeft,
  INITIAL_CREDITS,
  phaseOf,
  type Reply,
  type Round,
  resultsOf,
  type Search,
  type Settings,
  winnerOf,
} from "./search.ts";
import { getSplit } from "./splits.ts";

export const AUTOML_EVENTS = {
  "automl.round_finished": {
    description: "The selected pipeline of a round has been trained and validated.",
    importance: 2,
    measurements: ["round", "score"],
    metadata: ["agent", "pipeline", "selection"],
  },
  "automl.tested": {
    description: "The best pipeline has been scored on the test rows.",
    importance: 3,
    measurements: ["score"],
    metadata: ["pipeline"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof AUTOML_EVENTS> {}
}

const SHORTLIST = 3;
const INCOME_PER_ROUND = 25;

type Answers = readonly Answer<Reply>[];

export function searchProtocol(settings: Settings, phaseMs: number): RoundProtocol<Search, Reply, Settings> {
  return {
    name: AUTOML,
    initial: { phase: "propose", rounds: [], credits: {}, testRowsRead: 0, testScore: null },
    settings,
    minUs: Math.round(phaseMs * 1_000),
    deadlineUs: (JOB_SECONDS_MAX + 1) * 1_000_000,
    isFinished: (search, current) => ["done", "wait"].includes(phaseOf(search, current)),
    invite(search, agents, current) {
      const { rounds, declinedBy = [] } = search;
      const phase = phaseOf(search, current);
      if (phase !== "train") return phase === "test" ? [] : agents;
      const untried = agents.filter((agent) => !declinedBy.includes(agent));
      if (untried.length === 0) return agents;
      const proposer = untried.filter((agent) => agent === winnerOf(rounds.at(-1))?.agent);
      return proposer.length > 0 ? proposer : untried.slice(0, 1);
    },
    conclude(ctx, { value, settings: current }, answers) {
      if (phaseOf(value, current) === "test") return tested(ctx, value);
      if (answers.length === 0) return undefined;
      const testRowsRead = answers.reduce(
        (sum, { payload }) => sum + payload.testRowsRead,
        value.testRowsRead,
      );
      const search = { ...value, testRowsRead };
      if (search.phase === "propose")
        return withDraws(proposed(ctx, served(search, answers), answers, current), answers);
      return search.phase === "vote"
        ? withDraws(voted(ctx, search, answers), answers)
        : trained(search, answers, current);
    },
    announce(ctx, { value: search }) {
      const [best] = resultsOf(search);
      const last = search.rounds.at(-1);
      const winner = winnerOf(last);
      if (search.testScore !== null && best !== undefined)
        return emit(ctx, "automl.tested", {
          score: rounded(search.testScore),
          pipeline: describePipeline(best.pipeline),
        });
      if (winner === undefined || last?.score == null) return;
      emit(ctx, "automl.round_finished", {
        round: search.rounds.length,
        score: rounded(last.score),
        agent: winner.agent,
        pipeline: describePipeline(winner.pipeline),
        selection: last.selection,
      });
    },
  };
}

function rounded(score: number): number {
  return Math.round(1_000 * score) / 1_000;
}

/** Agents that were asked before a user's request have not served it. */
function served(search: Search, answers: Answers): Search {
  const [varyRequestUs] = answers.flatMap(({ payload }) =>
    payload.kind === "proposal" ? (payload.varyRequestUs ?? []) : [],
  );
  return varyRequestUs === undefined ? search : { ...search, varyRequestUs };
}

/** Adds the answers' random pipelines to the baseline of the open round. */
function withDraws(search: Search, answers: Answers): Search {
  const draws = answers.flatMap(({ payload }) => payload.draws ?? []);
  if (draws.length === 0) return search;
  const round = search.rounds.at(-1) as Round;
  const { pipeline, estimate } = [round.random ?? [], draws]
    .flat()
    .reduce((best, one) => (one.estimate > best.estimate ? one : best));
  const random = { pipeline, estimate, fits: (round.random?.fits ?? 0) + draws.length, score: null };
  return { ...search, rounds: search.rounds.with(-1, { ...round, random }) };
}

function proposed(ctx: Context, search: Search, answers: Answers, { selection }: Settings): Search {
  const sorted = answers
    .flatMap(({ agent, payload }): Candidate[] => {
      if (payload.kind !== "proposal") return [];
      const { pipeline, parentRound, estimate, bid } = payload;
      return [{ agent, pipeline, parentRound, estimate, bid, points: null }];
    })
    .sort((a, b) => b.estimate - a.estimate);
  const open = { selection, candidates: sorted, winner: null, price: 0, score: null };
  if (selection === "auction") {
    const bids = sorted.map(({ bid }) => bid);
    const sold = { ...open, winner: indexOfMost(ctx, bids), price: bids.toSorted((a, b) => b - a)[1] ?? 0 };
    return { ...search, phase: "train", rounds: [...search.rounds, sold] };
  }
  // Two agents may propose the same pipeline, which must not take two places.
  const names = sorted.map(({ pipeline }) => describePipeline(pipeline));
  const shortlist = sorted.filter((_, i) => names.indexOf(names[i] as string) === i).slice(0, SHORTLIST);
  const candidates = sorted.map((one) => (shortlist.includes(one) ? { ...one, points: 0 } : one));
  return { ...search, phase: "vote", rounds: [...search.rounds, { ...open, candidates }] };
}

/** Borda count: on each ballot, a point for every rival beaten and half a point for a tie. */
function voted(ctx: Context, search: Search, answers: Answers): Search {
  const round = search.rounds.at(-1) as Round;
  const ballots = answers.flatMap(({ payload }) => (payload.kind === "ballot" ? [payload.scores] : []));
  const pointsOn = (scores: readonly number[], place: number): number =>
    scores.reduce((sum, rival) => sum + (1 + Math.sign((scores[place] as number) - rival)) / 2, -0.5);
  const shortlist = round.candidates.filter(({ points }) => points !== null);
  const candidates = round.candidates.map((one) => {
    const place = shortlist.indexOf(one);
    return place < 0
      ? one
      : { ...one, points: ballots.reduce((sum, scores) => sum + pointsOn(scores, place), 0) };
  });
  const winner = indexOfMost(
    ctx,
    candidates.map(({ points }) => points ?? -1),
  );
  return { ...search, phase: "train", rounds: search.rounds.with(-1, { ...round, candidates, winner }) };
}

/** A tie goes to the better estimate, which comes first. */
function indexOfMost(ctx: Context, values: readonly number[]): number {
  return ctx.hasDefect(SELECTS_FIRST) ? 0 : values.indexOf(Math.max(...values));
}

function trained(
  { declinedBy = [], ...search }: Search,
  answers: Answers,
  settings: Settings,
): Search | undefined {
  const answer = answers.find(({ payload }) => payload.kind === "result");
  if (answer?.payload.kind !== "result") {
    const added = answers.map(({ agent }) => agent).filter((agent) => !declinedBy.includes(agent));
    return added.length === 0 ? undefined : { ...search, declinedBy: [...declinedBy, ...added] };
  }
  const { score, randomScore = null } = answer.payload;
  const open = search.rounds.at(-1) as Round;
  const round = { ...open, score, ...(open.random && { random: { ...open.random, score: randomScore } }) };
  const isImprovement = round.score > (resultsOf(search)[0]?.score ?? -1);
  return {
    ...search,
    phase: settings.test === undefined && !hasRoundsLeft(search, settings) ? "test" : "propose",
    rounds: search.rounds.with(-1, round),
    credits: round.selection === "auction" ? settled(search.credits, round, isImprovement) : search.credits,
  };
}

/** The winner pays only if its pipeline did not improve on the best, so that others get the next turns. */
function settled(credits: Search["credits"], round: Round, isImprovement: boolean): Search["credits"] {
  const balances = round.candidates.map(({ agent }, i) => {
    const paid = i === round.winner && !isImprovement ? round.price : 0;
    return [agent, Math.min(INITIAL_CREDITS, (credits[agent] ?? INITIAL_CREDITS) + INCOME_PER_ROUND) - paid];
  });
  return { ...credits, ...Object.fromEntries(balances) };
}

function tested(ctx: Context, search: Search): Search | undefined {
  const [best] = resultsOf(search);
  const random = bestRandomOf(search);
  const scoreOf = (pipeline: Pipeline): number =>
    measure(pipeline, getSplit(ctx, fullSplitOf(pipeline)), getSplit(ctx, "test")).score;
  const compared = random && { randomTestScore: scoreOf(random.pipeline) };
  return best && { ...search, phase: "done", testScore: scoreOf(best.pipeline), ...compared };
}
