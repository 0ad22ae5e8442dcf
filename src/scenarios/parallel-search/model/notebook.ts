/** A team's notebook: the server that records its trials, suggests the next point and tracks the best. */

import { type Context, emit, type Process, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, reply, serverStateOf, started } from "#beam/otp/index.ts";
import { lossAt } from "./objective.ts";
import { nextPoint, type StrategyName, type Trial } from "./strategies.ts";

export const NOTEBOOK = "notebook";
const UNIT = 4_294_967_296;

export type Notebook = {
  readonly strategy: StrategyName;
  readonly agents: number;
  /** Known only to the simulator, for measuring regret. No strategy sees it. */
  readonly optimum: number;
  /** The team stops after this many trials. */
  readonly trialsMax: number;
  readonly trials: readonly Trial[];
  readonly given: number;
  /** The regret of the best point so far, after each trial. */
  readonly lossOfBest: readonly number[];
};

/** The name under which a team's notebook is registered on its node. */
export const notebookName = (strategy: StrategyName): string => `notebook_${strategy}`;

/** A notebook's state, for observers; undefined if the process is not a notebook or has not started yet. */
export function readNotebook(process: Process): Notebook | undefined {
  const server = serverStateOf(process);
  return server?.module === NOTEBOOK ? (server.state as Notebook) : undefined;
}

type NotebookArgs = Pick<Notebook, "strategy" | "agents" | "optimum" | "trialsMax">;

/** Keeps the trial, and tells observers when it is the best so far. */
function keep(ctx: Context, state: Notebook, trial: Trial): Notebook {
  const { strategy, optimum, lossOfBest } = state;
  const trials = [...state.trials, trial];
  const before = lossOfBest.at(-1) ?? 1;
  const loss = Math.min(before, lossAt(trial.place, optimum));
  if (loss < before) {
    const lossPercent = Math.round(loss * 1_000) / 10;
    emit(ctx, "search.improved", { team: strategy, trials: trials.length, lossPercent });
  }
  return { ...state, trials, lossOfBest: [...lossOfBest, loss] };
}

export const notebookModule = defineServer<Notebook>(NOTEBOOK, {
  init: (_ctx, args) =>
    started({ ...(args as unknown as NotebookArgs), trials: [], given: 0, lossOfBest: [] }),
  /** Answers `["next", agent]` with a point, `"wait"` (for pending trials) or `"rest"` (the search is over). */
  handleCall(ctx, request, _from, state) {
    const [, agent] = request as readonly ["next", number];
    const { strategy, agents, trials, given, trialsMax } = state;
    if (given >= trialsMax) return reply("rest", state);
    const chance = ctx.draw("places") / UNIT;
    const place = nextPoint(strategy, { trials, given, agents, agent, chance });
    return place === null ? reply("wait", state) : reply(place, { ...state, given: given + 1 });
  },
  /** `["tried", agent, place, loss]`. */
  handleCast(ctx, message: Term, state) {
    const [, agent, place, loss] = message as readonly ["tried", number, number, number];
    return noreply(keep(ctx, state, { agent, place, loss }));
  },
});
