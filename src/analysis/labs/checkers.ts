/** A lab's checks as the checkers of its scenario, so that every replay stops where a check fails. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, RunningChecker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { isMistakeExit, mistakeText, readMistake } from "#mabeam/platform/index.ts";
import { type Conversions, INTERFACE, type Lab, type LabCheck, type LabHistory, RUNS } from "./lab.ts";
import { LabLog } from "./lab-log.ts";
import type { Budget, CheckInfo } from "./results.ts";

/**
 * Events of one run, beyond which the check `runs` fails.
 *
 * @limit Labs
 */
const EVENTS_MAX = 100_000;
/**
 * Observations of one run. Checks read the whole history after each.
 *
 * @limit Labs
 */
const OBSERVATIONS_MAX = 5_000;
/**
 * Messages on their way to one node.
 *
 * @limit Labs
 */
const WAITING_SIGNALS_MAX = 50_000;
/**
 * Processes on one node.
 *
 * @limit Labs
 */
const PROCESSES_MAX = 10_000;

const withCommas = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ",");

function whyOverLimit(world: WorldView, node: Node, events: number, log: LabLog): string | undefined {
  if (events > EVENTS_MAX)
    return `The run took more than ${withCommas(EVENTS_MAX)} events, so something loops or sends without pause.`;
  if (log.length > OBSERVATIONS_MAX)
    return `The lab observed more than ${withCommas(OBSERVATIONS_MAX)} requests and replies, so something sends without pause.`;
  if (node.processCount > PROCESSES_MAX)
    return `${node.name} runs more than ${withCommas(PROCESSES_MAX)} processes.`;
  const flooded = world.nodes.find(({ inbound }) => inbound.size > WAITING_SIGNALS_MAX);
  return (
    flooded && `More than ${withCommas(WAITING_SIGNALS_MAX)} messages are on their way to ${flooded.name}.`
  );
}

function watchRuns(world: WorldView, log: LabLog): RunningChecker {
  const events = new Cell(0);
  const wereUp = new Cell<readonly boolean[]>(world.nodes.map(({ up }) => up));
  const hasAgentFailed = new Cell(false);
  return watch({
    memory: [...log.memory, events, wereUp, hasAgentFailed],
    onExit(_node, _process, reason) {
      if (isMistakeExit(reason)) hasAgentFailed.value = true;
    },
    look(node, compared) {
      log.update();
      const { failure, isFinished } = log.status;
      if (isFinished === true) return undefined;
      compared();
      if (failure?.check === RUNS.id) return log.explain(failure.text);
      const mistake = hasAgentFailed.value ? readMistake(world.nodes) : undefined;
      if (mistake !== undefined) return mistakeText(mistake);
      if (node.up !== wereUp.value[node.index]) {
        wereUp.value = wereUp.value.with(node.index, node.up);
        if (world.inputs?.some(({ atUs }) => atUs === world.nowUs) !== true)
          return `The solution ${node.up ? "started" : "stopped"} the node ${node.name}, which only a fault may do.`;
      }
      return whyOverLimit(world, node, ++events.value, log);
    },
  });
}

function watchInterface(log: LabLog): RunningChecker {
  return watch({
    memory: log.memory,
    look(_node, compared) {
      log.update();
      const { failure, isFinished } = log.status;
      if (isFinished !== true) compared();
      return failure?.check === INTERFACE.id ? log.explain(failure.text) : undefined;
    },
  });
}

/** A check may throw on whatever the solution has answered. */
export function evaluate({ id, check }: LabCheck, history: LabHistory): string | undefined {
  try {
    const cause: unknown = check(history);
    if (cause === undefined || typeof cause === "string") return cause;
    return `The check ${id} must return a sentence or undefined; got ${String(cause)}.`;
  } catch (thrown) {
    return `The check ${id} could not be evaluated: ${(thrown as Error).message}`;
  }
}

/** The one that uses the largest share of what it is allowed. */
export function tightest(budgets: readonly (Budget | null)[]): Budget | null {
  const measured = budgets.filter((budget) => budget !== null);
  return measured.sort((a, b) => b.used * a.allowed - a.used * b.allowed)[0] ?? null;
}

export function budgetOf({ checks }: Lab, history: LabHistory): Budget | null {
  const usageOf = ({ usage }: LabCheck): Budget | null => {
    try {
      const budget = usage?.(history);
      return budget === undefined ? null : { used: budget.used, allowed: budget.allowed };
    } catch {
      // Evaluating the check reports the error.
      return null;
    }
  };
  return tightest(checks.map(usageOf));
}

function watchCheck(check: LabCheck, log: LabLog): RunningChecker {
  const judged = new Cell(0);
  return watch({
    memory: [...log.memory, judged],
    look(_node, compared) {
      log.update();
      const { layout, isFinished } = log.status;
      const due = isFinished === true ? Number.POSITIVE_INFINITY : check.kind === "safety" ? log.length : 0;
      if (layout === undefined || due === judged.value) return undefined;
      judged.value = due;
      compared();
      return log.explain(evaluate(check, log.history(layout)));
    },
  });
}

/** Safety checks are evaluated after each observation, and the others at the end of the stage. */
export function checkersOf(lab: Lab, solver: Conversions): readonly Checker[] {
  const logs = new WeakMap<WorldView, LabLog>();
  const checkerOf = (
    { id, title }: CheckInfo,
    create: (log: LabLog, world: WorldView) => RunningChecker,
  ): Checker => ({
    id,
    title,
    source: lab.info.title,
    create(world) {
      const log = logs.get(world) ?? new LabLog(world, lab, solver);
      logs.set(world, log);
      return create(log, world);
    },
  });
  return [
    checkerOf(RUNS, (log, world) => watchRuns(world, log)),
    checkerOf(INTERFACE, watchInterface),
    ...lab.checks.map((check) => checkerOf(check, (log) => watchCheck(check, log))),
  ];
}
