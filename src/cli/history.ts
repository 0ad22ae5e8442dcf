/**
 * `history SCENARIO`: prints the operations of a run's clients as JSON lines for external linearizability checkers, or
 * checks them itself.
 */

import { judgeHistory, LAG_US } from "#analysis/linearizability/judge.ts";
import { writeHistory } from "#analysis/linearizability/operation-lines.ts";
import { recordHistory } from "#analysis/linearizability/recorded-run.ts";
import { verdictLine } from "#analysis/linearizability/verdict.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { startProgress } from "#api/node/progress.ts";
import { PLAN_USAGE } from "#api/node/run-options.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  note,
  noteUnused,
  parseOptions,
} from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { askInPage } from "./browser/workers-in-page.ts";
import type { Judged, JudgeOrder } from "./history.worker.ts";
import { notesOf, openPlan, planOf, planOptions } from "./run-plan.ts";
import { reportFailure } from "./run-verdict.ts";

const SCENARIOS_WITH_CLIENTS = SCENARIOS.filter(({ recordsHistory }) => recordsHistory === true);
const NAMES = SCENARIOS_WITH_CLIENTS.map(({ id }) => id).join(", ");

const USAGE = `usage: mabeam history SCENARIO [options]

Writes one JSON object per line: {client, op, key, value, result, call, return}, in the order of calls. Times are µs of
virtual time. Without "return" the outcome is unknown: the operation may take effect at any time after its call, or
never. Operations that certainly did not happen are left out. Register operations: read (result: the value, null at
first), write (value: the new one), cas (value: [expected, new]; result: true or false), read_stale (as read, but from
the local replica).

Scenarios that have clients: ${NAMES}

${PLAN_USAGE}
  --check           check the history for linearizability and print the verdict instead
  --lag TIME        staleness allowed for a read_stale (default ${LAG_US / 1_000_000}s)
  --browser         with --check: run the check in Chromium and time it (needs the development tools)
  --json            with --check: the verdict as one JSON object

Exit code 0; 1 when the run violated an invariant, or with --check when the history is not linearizable or cannot be
decided; 2 for a usage error.`;

const OPTIONS = planOptions({ values: ["lag"], flags: ["check", "browser", "json"] });

export const historyCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { flags, values } = parsed.value;
    const plan = await planOf(parsed.value, findWithClients);
    if (!plan.ok) return fail(plan.error);
    const lagUs = durationOption(values, "lag", `${LAG_US}us`);
    if (!lagUs.ok) return fail(lagUs.error);
    const run = openPlan(plan.value, { checks: true });
    // The run must not stop at a violation, because clients may see its effects only later.
    run.goOn();
    const progress = startProgress(plan.value.untilUs / 1e6, "virtual s");
    run.onDomainEvent = ({ atUs }) => progress.update(atUs / 1e6);
    const history = recordHistory(run, plan.value.untilUs);
    progress.clear();
    for (const text of notesOf(plan.value, outcomesOf(run), run)) note(text);
    // A journal's hash may be that of the middle of an instant, and this run handles all of it.
    const hasFailed = reportFailure(run, { ...plan.value, expectedHash: undefined });
    if (!flags.has("check")) {
      noteUnused(parsed.value, ["lag", "browser"], "without --check");
      process.stdout.write(writeHistory(history));
      return hasFailed ? 1 : 0;
    }
    const { verdict, browserMs } = await judge([history, lagUs.value], flags.has("browser"));
    const took = browserMs === undefined ? "" : ` (${browserMs} ms in Chromium)`;
    const { seed } = plan.value;
    const scenario = plan.value.scenario.id;
    const text = flags.has("json")
      ? JSON.stringify({
          scenario,
          seed,
          operations: history.length,
          verdict,
          browserMs,
          ...tableNotesField(plan.value.parameters),
        })
      : `${scenario}, seed ${seed}: ${verdictLine(verdict)}${took}`;
    process.stdout.write(`${text}\n`);
    return verdict.kind === "linearizable" && !hasFailed ? 0 : 1;
  },
};

async function judge(order: JudgeOrder, isInBrowser: boolean): Promise<Judged> {
  if (!isInBrowser) return { verdict: judgeHistory(...order) };
  return (await askInPage<JudgeOrder, Judged>("src/cli/history.worker.ts", [order]))[0] as Judged;
}

function findWithClients(id: string): Result<Scenario> {
  const scenario = SCENARIOS_WITH_CLIENTS.find((known) => known.id === id);
  if (scenario !== undefined) return ok(scenario);
  const problem = SCENARIOS.some((known) => known.id === id)
    ? `the scenario ${id} has no clients whose operations are recorded`
    : `there is no scenario "${id}"`;
  return err(`${problem}; scenarios that have clients: ${NAMES}`);
}
