/** `run --compare-untuned`: the same run once more with `tuning=off`, and each objective's counts, tuned metric and constraint in both. */

import { formatCount, NBSP } from "../analysis/figures/numbers.ts";
import type { Run } from "../analysis/run/run.ts";
import { isTrainingObjectiveBesideService } from "../analysis/tuning/in-play.ts";
import { missesText, type ObjectiveCost, objectiveCosts } from "../analysis/tuning/objective-costs.ts";
import type { RunPlan } from "../host/node/run-options.ts";
import {
  breachTimeText,
  type GoalLevel,
  hasLoop,
  levelText,
  limitText,
  type PlatformParameters,
  readGoalLevels,
  readObjectives,
  readOutcomeTotals,
  shownLevel,
} from "../platform/cluster/index.ts";
import { openPlan, runPlan } from "./run-plan.ts";
import { printable } from "./summary-text.ts";

export function whyNotComparable({ world: { scenario, parameters } }: Run): string | undefined {
  if (scenario.features === undefined)
    return `the scenario ${scenario.id} does not run on the platform, so nothing tunes it`;
  if (!hasLoop(parameters)) return "edition 1 has no objectives; add --set edition=latest";
  const owner = scenario.features.find((one) => one.parameters?.some(({ name }) => name === "tuning"));
  if (owner !== undefined) return `the feature ${owner.id} has a parameter "tuning" of its own; rename it`;
  return (parameters as PlatformParameters).tuning === "off"
    ? "tuning is already off in this run"
    : undefined;
}

export interface UntunedComparison {
  readonly costs: readonly ObjectiveCost[];
  readonly goals: Readonly<Record<"tuned" | "untuned", readonly GoalLevel[]>>;
}

/** The second run ends where the first did, which is early if an invariant broke. */
export function compareUntuned({ world: { nodes, nowUs } }: Run, plan: RunPlan): UntunedComparison {
  const untuned = openPlan(
    { ...plan, parameters: { ...plan.parameters, tuning: "off" } },
    { checks: false, isLean: true },
  );
  runPlan(untuned, { ...plan, untilUs: nowUs, events: undefined });
  const others = untuned.world.nodes;
  return {
    costs: objectiveCosts(readObjectives(nodes), readOutcomeTotals(nodes), readOutcomeTotals(others)),
    goals: { tuned: readGoalLevels(nodes), untuned: readGoalLevels(others) },
  };
}

function goalLines({ tuned, untuned }: UntunedComparison["goals"]): string[] {
  const sideText = (goal: GoalLevel, side: string): string =>
    `${levelText(goal, shownLevel(goal))} ${side}${goal.breaches.length === 0 ? "" : ` (BROKEN ${breachTimeText(goal)})`}`;
  const linesOf = (title: string, hasLimit: boolean): string[] => {
    const lines = tuned.flatMap((goal, at) => {
      const other = untuned[at];
      if (other === undefined || (goal.limit !== null) !== hasLimit) return [];
      const name = hasLimit ? `${goal.name}, ${limitText(goal)}` : goal.name;
      return printable(`  ${name}: ${sideText(goal, "with tuning")}, ${sideText(other, "without")}`);
    });
    return lines.length === 0 ? [] : [title, ...lines];
  };
  return [...linesOf("tuned metric in the whole run:", false), ...linesOf("constraints:", true)];
}

/** The largest difference comes first. An empty line follows. */
export function comparisonLines({ world }: Run, { costs, goals }: UntunedComparison): string[] {
  const gapOf = ({ tuned, untuned }: ObjectiveCost): number => Math.abs(tuned.bad - untuned.bad);
  const lines = costs
    .filter((cost) => gapOf(cost) > 0 || !isTrainingObjectiveBesideService(world.nodes, cost.id))
    .toSorted((a, b) => gapOf(b) - gapOf(a))
    .map((cost) => {
      const { title, tuned, untuned } = cost;
      const verdict =
        gapOf(cost) === 0
          ? ""
          : `; tuning ${tuned.bad < untuned.bad ? "saved" : "cost"} ${formatCount(gapOf(cost))}`;
      return `  ${title}: ${missesText(tuned)} with tuning, ${missesText(untuned)} without${verdict}`;
    });
  const service = world.scenario.features?.find((one) => one.service);
  if (service && !service.objectiveIds?.length)
    lines.unshift(`  The requests of ${service.id} are not counted. Declare an objective to compare them.`);
  return [
    "missed in the whole run:",
    ...lines.map((line) => printable(line.replaceAll(NBSP, " "))),
    ...goalLines(goals),
    "",
  ];
}
