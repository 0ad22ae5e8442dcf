/** Sets the open run beside the other runs, over the seconds that all of them have covered. */

import type { Band, Contender } from "#analysis/variants/band.ts";
import { isClearlyMore } from "#analysis/variants/chance.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { levelText, limitText } from "#mabeam/platform/index.ts";
import type { RunSecond, TuningData } from "../view/assigns.ts";

export interface Standing extends Pick<Contender, "value" | "lost" | "breaksConstraint" | "problem"> {
  readonly seconds: readonly RunSecond[];
  readonly goals: readonly Pick<
    Contender["goals"][number],
    "id" | "name" | "unit" | "limit" | "isMaximized" | "level"
  >[];
}

type Rival = "best" | "chosen" | "untuned" | "rule" | "builtIn";

export interface Standings extends Readonly<Record<Rival, Standing | null>> {
  readonly unit: NonNullable<Band["unit"]>;
  readonly sent: number;
  readonly agents: Standing & { readonly lost: number };
}

/** Null where there is nothing to compare: the run counts nothing, or the variable has no effect on what it counts. */
export function compareRuns({ seconds, goals, variable }: TuningData, band: Band | null): Standings | null {
  if (band?.unit == null || !band.variables.includes(variable.name)) return null;
  const { unit, untilS, untuned } = band;
  const measure = (rival: Contender | null): Standing | null =>
    rival && {
      ...rival,
      seconds: rival.seconds.slice(0, untilS).map(({ sent, lost }, at) => ({ atS: at + 1, sent, lost })),
    };
  const own = seconds.filter(({ atS }) => atS <= untilS);
  // As for the other runs, a constraint on the requests themselves is left to the totals.
  const isJudged = (id: string): boolean =>
    untuned?.goals.some((one) => one.id === id && !one.isCounted) === true;
  return {
    unit,
    // Each run draws its own requests, so the total is the open run's, until that has forgotten its first seconds.
    sent: (seconds[0]?.atS === 1 ? null : untuned?.sent) ?? sumBy(own, ({ sent }) => sent),
    agents: {
      ...{ value: null, seconds, goals, problem: null },
      lost: sumBy(own, ({ lost }) => lost),
      breaksConstraint: goals.some(
        ({ id, breaches }) => isJudged(id) && breaches.some(({ provedUs }) => provedUs <= untilS * SECOND_US),
      ),
    },
    best: measure(band.best),
    chosen: measure(band.chosen),
    untuned: measure(untuned),
    rule: measure(band.rule),
    builtIn: measure(band.builtIn),
  };
}

export function losesMoreThanUntuned({ agents, untuned }: Standings): boolean {
  return untuned?.lost != null && isClearlyMore(agents.lost, untuned.lost);
}

/** "p99 latency is 180 ms, against 440 ms without tuning", for each tuned metric and constraint that both runs have measured. */
export function compareGoals({
  agents,
  untuned,
}: Standings): readonly { readonly text: string; readonly isTuned: boolean }[] {
  return agents.goals.flatMap((goal) => {
    const other = untuned?.goals.find(({ id }) => id === goal.id)?.level ?? null;
    if (goal.level === null || other === null) return [];
    const name = goal.limit === null ? goal.name : `${goal.name} (${limitText(goal)})`;
    return {
      text: `${name} is ${levelText(goal, goal.level)}, against ${levelText(goal, other)} without tuning`,
      isTuned: goal.limit === null,
    };
  });
}
