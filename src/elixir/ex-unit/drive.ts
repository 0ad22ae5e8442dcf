/** Steps a node that runs tests, within a budget of counted work, and collects what happens. */

import type { Node, Term } from "../../engine/kernel/index.ts";
import { TEST_EVENTS, type TestNews } from "../natives/ex-unit.ts";
import { HALT_EVENT } from "../natives/processes.ts";
import { OUTPUT_EVENT, outputTextOf } from "../runtime/output.ts";
import { UNSUPPORTED_EVENT, type UnsupportedUse } from "../runtime/unsupported.ts";
import { operationsOn } from "../scheduling/policies.ts";
import { METER } from "../terms/meter.ts";

export const DEADLOCK = "** (deadlock) the test waits for a message that no process will send\n";

/** In steps. It is above the limits that find an endless loop, because those name its line. */
export const TEST_BUDGET = 10_000_000;
/** This many function calls take about as long as one event. */
const WORK_PER_STEP = 100;

/** It must not change the node while the run lasts. */
export interface TestObserver {
  readonly onEmit?: (event: string, data: Term) => void;
  readonly afterStep?: () => void;
}

/** What happened while loading, or after it. */
export interface Phase {
  /** ExUnit's report of a failure. */
  readonly failure: string | undefined;
  /** Each place once, in the order in which they were reached. */
  readonly unsupported: readonly UnsupportedUse[];
  readonly isOverBudget: boolean;
  readonly output: string;
  /** Events, shared operations and the work of `METER` in hundreds. */
  readonly steps: number;
}

/** The report of a failure, if the event is one. */
export function failureIn(event: string, data: Term): string | undefined {
  if (event === HALT_EVENT && data !== 0) return `** (halt) System.halt(${String(data)}) was called\n`;
  return event === TEST_EVENTS.failed ? (data as TestNews).report : undefined;
}

export const placeKeyOf = ({ what, file, line }: UnsupportedUse): string => `${file}:${line} ${what}`;

/** Loading goes on after something unsupported, since the code may rescue it. A test does not, since it cannot pass any more. */
export function drive(node: Node, phase: "loading" | "task", budget: number, observer?: TestObserver): Phase {
  const lastEvent = phase === "loading" ? TEST_EVENTS.loaded : TEST_EVENTS.finished;
  const unsupported = new Map<string, UnsupportedUse>();
  let failure: string | undefined;
  let [output, isOver] = ["", false];
  node.onEmit = (event, data) => {
    const metered = METER.work;
    observer?.onEmit?.(event, data);
    METER.work = metered;
    if (isOver) return;
    if (event === UNSUPPORTED_EVENT)
      unsupported.set(placeKeyOf(data as UnsupportedUse), data as UnsupportedUse);
    if (event === OUTPUT_EVENT) output += outputTextOf(data);
    failure = failureIn(event, data);
    isOver = failure !== undefined || event === lastEvent || (phase === "task" && unsupported.size > 0);
  };
  const operationsBefore = operationsOn(node);
  let [events, work, steps] = [0, 0, 0];
  while (!isOver && steps <= budget) {
    METER.work = 0;
    if (!node.step()) break;
    work += METER.work;
    steps = ++events + operationsOn(node) - operationsBefore + Math.floor(work / WORK_PER_STEP);
    observer?.afterStep?.();
  }
  const isOverBudget = !isOver && steps > budget;
  if (!isOver && !isOverBudget) failure = DEADLOCK;
  isOver = true;
  return { failure, unsupported: [...unsupported.values()], isOverBudget, output, steps };
}
