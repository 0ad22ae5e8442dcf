/**
 * `speed SCENARIO`: how much faster than real time a world runs, and what its checkers cost.
 *
 * The world is run twice, with and without checkers, in alternating legs with the same events, so that a slow period of the
 * machine affects both. Medians over the legs leave out the first ones, in which the JIT compiles; "in all" includes them.
 */

import type { Run } from "#analysis/run/run.ts";
import { startProgress } from "#api/node/progress.ts";
import { type CommandBody, fail, parseOptions } from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { openPlan, planOf } from "#cli/run-plan.ts";
import { runName } from "#cli/settings.ts";
import { measurePairs, timeMs } from "./measuring/pairs.ts";
import { quartilesOf } from "./measuring/statistics.ts";

const USAGE = `usage: mabeam speed SCENARIO [options]

  --seed N          whole number from 0 to 4294967295 (default 42)
  --until TIME      virtual time to reach, e.g. 120min (default 60s); choose one that takes some seconds
  --preset          start from the parameters with which the gallery opens SCENARIO; --set and --with go on top
  --with A,B        add features to the platform
  --set NAME=VALUE  a parameter of the scenario; repeat the option, or separate several with commas
  --json            print one JSON object

Exit code 0 when every invariant held and checkers changed no hash, 1 when not, 2 for a usage error.`;

const LEGS = 40;

export const speedCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, {
      values: ["seed", "until"],
      lists: ["set", "with"],
      flags: ["preset", "json"],
      takesScenario: true,
    });
    if (!parsed.ok) return fail(parsed.error);
    const plan = await planOf(parsed.value);
    if (!plan.ok) return fail(plan.error);
    if (plan.value.untilUs < LEGS) return fail(`--until must be at least ${LEGS}us`);
    const checked = openPlan(plan.value, { checks: true, isLean: true });
    const bare = openPlan(plan.value, { checks: false, isLean: true });
    const report = await measureSpeed(checked, bare, plan.value.untilUs);
    const name = runName(report.scenario, checked.world.parameters);
    process.stdout.write(
      `${parsed.value.flags.has("json") ? JSON.stringify({ ...report, ...tableNotesField(plan.value.parameters) }) : asText(name, report)}\n`,
    );
    return report.violation === null && report.isEqual ? 0 : 1;
  },
};

async function measureSpeed(checked: Run, bare: Run, untilUs: number) {
  const progress = startProgress(untilUs / 1e6, "virtual s");
  const timeLeg = (run: Run) => (leg: number) => {
    progress.update(checked.world.nowUs / 1e6);
    return timeMs(() => run.advance(Math.round((untilUs * (leg + 1)) / LEGS), Number.POSITIVE_INFINITY));
  };
  const legs = await measurePairs(LEGS, timeLeg(checked), timeLeg(bare));
  progress.clear();
  const virtualMs = untilUs / 1000;
  return {
    scenario: checked.world.scenario.id,
    untilUs,
    events: checked.world.events,
    timesRealTime: quartilesOf(legs.map(([checkedMs]) => virtualMs / LEGS / checkedMs)),
    timesRealTimeInAll: virtualMs / legs.reduce((sum, [checkedMs]) => sum + checkedMs, 0),
    checkersPercent: quartilesOf(legs.map(([checkedMs, bareMs]) => 100 * (1 - bareMs / checkedMs))),
    violation: checked.checks.firstViolation?.text ?? null,
    isEqual: checked.world.hash() === bare.world.hash(),
  };
}

function asText(name: string, report: Awaited<ReturnType<typeof measureSpeed>>): string {
  if (report.violation !== null)
    return `Nothing was measured, because an invariant is violated: ${report.violation}`;
  const spread = (quartiles: readonly number[]): string => {
    const [low, median, high] = quartiles.map(Math.round);
    return `${median} (${low} to ${high})`;
  };
  return [
    `${name}: ${report.events} events in ${report.untilUs / 1e6} virtual s; median (interquartile range) of ${LEGS} intervals`,
    `  with all checkers  ${spread(report.timesRealTime)} times real time, ${Math.round(report.timesRealTimeInAll)} overall`,
    `  checkers cost      ${spread(report.checkersPercent)} % of event throughput`,
    `  hash               ${report.isEqual ? "the same" : "DIFFERENT"} without them`,
  ].join("\n");
}
