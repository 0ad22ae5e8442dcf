/** A fault plan is a list of actions with start times and optional durations. It compiles to ordinary inputs. */

import { assert } from "../../base/index.ts";
import type { Action, InputRecord } from "./action.ts";
import type { ActionSet } from "./action-set.ts";

export interface PlannedFault {
  readonly atUs: number;
  /** How long it lasts; absent: until something else ends it. Only for an action that has an `end`. */
  readonly forUs?: number;
  readonly action: Action;
}

/** In the order written, which need not be chronological. */
export type FaultPlan = readonly PlannedFault[];

/** How many inputs one entry of a plan counts as, towards the input limit. */
export function inputCountOf({ forUs, action }: PlannedFault, actions: ActionSet): number {
  return (actions.get(action.kind).inputCount?.(action) ?? 1) + (forUs === undefined ? 0 : 1);
}

/** The inputs of a plan, sorted by time. Ties keep plan order, so a fault ends before a later entry starts. */
export function compilePlan(plan: FaultPlan, actions: ActionSet): readonly InputRecord[] {
  const records = plan.flatMap(({ atUs, forUs, action }): InputRecord[] => {
    const begin = { atUs, action };
    if (forUs === undefined) return [begin];
    const end = actions.endOf(action);
    assert(end !== undefined && forUs > 0, `${action.kind} has no duration: remove it`);
    return [begin, { atUs: atUs + forUs, action: end }];
  });
  return records.sort((a, b) => a.atUs - b.atUs);
}

/** The plan that does what these inputs did. */
export function planOfInputs(inputs: readonly InputRecord[]): FaultPlan {
  return inputs.map(({ atUs, action }) => ({ atUs, action }));
}
