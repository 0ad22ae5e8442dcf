/** Offers `measure --search` after a comparison in which tuning did harm or did not help. */

import type { Run } from "../analysis/run/run.ts";
import { isTrainingObjectiveBesideService } from "../analysis/tuning/in-play.ts";
import { isTuningUnhelpful } from "../analysis/tuning/tuning-verdict.ts";
import { sumBy } from "../engine/numeric/index.ts";
import { type ParsedOptions, shellWord } from "../host/node/subcommand.ts";
import { hasRangesParameter, readClientFigures } from "../platform/cluster/index.ts";
import type { UntunedComparison } from "./compare-untuned.ts";
import { planOptions } from "./run-plan.ts";

/** The search of the run that these options describe. */
export function writeSearchCommand({ positional, values, flags }: ParsedOptions): string {
  const shared = planOptions({ values: [], flags: [] });
  const options = [...values].filter(([name]) => [...shared.values, ...(shared.lists ?? [])].includes(name));
  const words = [
    ...positional,
    ...options.flatMap(([name, value]) => [`--${name}`, value]),
    ...shared.flags.filter((name) => flags.has(name)).map((name) => `--${name}`),
  ];
  return ["mabeam measure", ...words.map(shellWord), "--search"].join(" ");
}

/** The offer and an empty line, or nothing. */
export function offerSearch({ world }: Run, comparison: UntunedComparison, command: string): string[] {
  const { costs, goals, lost } = comparison;
  const own = costs.filter(({ id }) => !isTrainingObjectiveBesideService(world.nodes, id));
  const sideOf = (side: "tuned" | "untuned") => ({
    bad: readClientFigures(world.nodes) ? lost[side] : sumBy(own, (cost) => cost[side].bad),
    goals: goals[side],
  });
  return hasRangesParameter(world.scenario.features ?? []) &&
    isTuningUnhelpful(sideOf("tuned"), sideOf("untuned"), "ranges" in world.parameters)
    ? ["Tuning did harm or helped little. Find good values before the run:", `  ${command}`, ""]
    : [];
}
