/** Steps a world that runs tests, within a budget of counted work, and collects what happens. */

import type { Node, Pid, Term } from "#beam/kernel/index.ts";
import { DeadlockLog, describeDeadlock } from "#beam/world/deadlock.ts";
import type { World } from "#beam/world/world.ts";
import { hasName, NODEDOWN_EVENT } from "../distribution/net-kernel.ts";
import { nodeAt } from "../distribution/stream.ts";
import { TEST_EVENTS, type TestNews } from "../natives/ex-unit.ts";
import { HALT_EVENT } from "../natives/processes.ts";
import { MACHINE } from "../runtime/machine.ts";
import { OUTPUT_EVENT, outputTextOf } from "../runtime/output.ts";
import { placeOf, UNSUPPORTED_EVENT, type UnsupportedUse } from "../runtime/unsupported.ts";
import { operationsOn } from "../scheduling/policies.ts";
import { METER } from "../terms/meter.ts";

export const DEADLOCK = "** (deadlock) the test waits for a message that no process will send\n";

const OVERLAP_NOTE = `
:global has disconnected nodes to prevent overlapping partitions, as it does since OTP 25. A test that splits its
cluster needs: --erl "-kernel prevent_overlapping_partitions false"
`;

const NO_NAME_NOTE = `
The test's node has no name. If the project runs its tests with elixir --sname or --name, add: --erl "-sname main"
`;

/**
 * Steps of one run of a test, unless `--budget` is given. A step is an event, {@value OPERATIONS_PER_STEP} shared
 * operations, {@value WORK_PER_STEP} function calls or map entries, 10 list cells, or about 200 bytes.
 *
 * @limit Elixir
 */
export const TEST_BUDGET = 4_000_000;
/** This many function calls take about as long as one event. */
const WORK_PER_STEP = 50;
/** So that a busy wait reaches the scheduler's limit on operations, and fails as an endless loop, within the budget. */
const OPERATIONS_PER_STEP = 4;

/** It must not change the node while the run lasts. */
export interface TestObserver {
  readonly onEmit?: (event: string, data: Term) => void;
  /** After each event of the test's own node. */
  readonly afterStep?: () => void;
}

/** What happened while loading, or after it. */
export interface Phase {
  /** ExUnit's report of a failure. */
  readonly failure: string | undefined;
  /** Each place once, in the order in which they were reached. */
  readonly unsupported: readonly UnsupportedUse[];
  /** Those of them whose process has ended since. */
  readonly fatal: readonly UnsupportedUse[];
  readonly isOverBudget: boolean;
  /** The user's line that ran last, if the budget was used up. */
  readonly stoppedAt: Pick<UnsupportedUse, "file" | "line"> | undefined;
  readonly output: string;
  readonly steps: number;
}

/** The report of a failure, if the event is one. */
export function failureIn(event: string, data: Term): string | undefined {
  if (event === HALT_EVENT && data !== 0) return `** (halt) System.halt(${String(data)}) was called\n`;
  return event === TEST_EVENTS.failed ? (data as TestNews).report : undefined;
}

export const placeKeyOf = ({ what, file, line }: UnsupportedUse): string => `${file}:${line} ${what}`;

/** Loading goes on after something unsupported, since the code may rescue it. A test does not, since it cannot pass any more. */
export function drive(
  world: World,
  phase: "loading" | "task",
  budget: number,
  observer?: TestObserver,
): Phase {
  const main = nodeAt(world, 0);
  const lastEvent = phase === "loading" ? TEST_EVENTS.loaded : TEST_EVENTS.finished;
  const unsupported = new Map<string, UnsupportedUse>();
  const reachedBy = new Map<string, Pid | undefined>();
  let failure: string | undefined;
  let at: Term = null;
  let [output, isOver, hasOverlapped] = ["", false, false];
  const onEmit = (node: Node, event: string, data: Term): void => {
    const metered = METER.work;
    observer?.onEmit?.(event, data);
    METER.work = metered;
    if (isOver) return;
    if (event === UNSUPPORTED_EVENT) {
      unsupported.set(placeKeyOf(data as UnsupportedUse), data as UnsupportedUse);
      reachedBy.set(placeKeyOf(data as UnsupportedUse), node.current?.pid);
    }
    if (event === OUTPUT_EVENT) output += outputTextOf(data);
    hasOverlapped ||= event === NODEDOWN_EVENT && (data as { readonly cause: string }).cause === "overlap";
    failure = failureIn(event, data);
    isOver = failure !== undefined || event === lastEvent || (phase === "task" && unsupported.size > 0);
  };
  for (const node of world.nodes) node.onEmit = (event, data) => onEmit(node, event, data);
  const deadlocks = new DeadlockLog(world.nodes);
  world.observer = (node) => {
    if (!isOver) deadlocks.afterEvent(node);
    if (node === main) observer?.afterStep?.();
  };
  const operationsBefore = operationsOn(main);
  let [events, work, steps] = [0, 0, 0];
  while (!isOver && steps <= budget) {
    METER.work = 0;
    if (!world.step()) break;
    work += METER.work;
    at = MACHINE.at ?? at;
    const operations = Math.max(0, operationsOn(main) - operationsBefore);
    steps = ++events + Math.floor(operations / OPERATIONS_PER_STEP + work / WORK_PER_STEP);
  }
  world.observer = undefined;
  const isOverBudget = !isOver && steps > budget;
  if (!isOver && !isOverBudget) failure = DEADLOCK;
  const deadlock = deadlocks.found.at(-1);
  if (failure !== undefined && deadlock !== undefined) failure += `\n${describeDeadlock(deadlock)}\n`;
  if (failure !== undefined && hasOverlapped) failure += OVERLAP_NOTE;
  if (failure?.match(/:(not_alive|distribution_not_started)\b/) && !hasName(main)) failure += NO_NAME_NOTE;
  isOver = true;
  const uses = [...unsupported.values()];
  const fatal = uses.filter((use) => {
    const pid = reachedBy.get(placeKeyOf(use));
    return pid !== undefined && nodeAt(world, pid.node).find(pid) === undefined;
  });
  const stoppedAt = isOverBudget && at !== null ? placeOf(at) : undefined;
  return { failure, unsupported: uses, fatal, isOverBudget, stoppedAt, output, steps };
}
