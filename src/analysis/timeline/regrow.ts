/**
 * Rebuilds a timeline's branches from their inputs, in a new worker, from what the page remembers.
 *
 * Each branch is replayed to its known end, and the next forks from its parent at the original event. The caller requests one
 * move at a time, so it can work in slices.
 *
 * Invariants
 * - The branches come to be in the order given, parents before children, with the same ids.
 * - Inputs that two branches share are the same records, as they were: undo goes by that.
 */

import { ensure } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Branch } from "./branch.ts";
import { type Moment, momentOf } from "./checkpoint.ts";
import type { Target } from "./target.ts";
import type { Move, Timeline } from "./timeline.ts";

/** An exact moment, or only its time where the count of steps is unknown. */
type PlannedMoment = Moment | { readonly nowUs: number };

/** The data needed to rebuild a branch up to its frontier. */
export interface BranchPlan {
  readonly id: string;
  readonly name: string;
  readonly parent: string | null;
  /** Where it left its parent. */
  readonly fork: PlannedMoment;
  /** External inputs, including inherited and future ones. */
  readonly inputs: readonly InputRecord[];
  readonly frontierUs: number;
  /** Where it was when another was opened. */
  readonly left: PlannedMoment;
}

/**
 * Yields the moves that rebuild `plans` and end on the branch `open`. The timeline must have only its first branch, with
 * the first plan's inputs. The caller must complete each move and pause the run before requesting the next, so that the
 * frontier's hash is known, and must continue past violations.
 */
export function* regrow(timeline: Timeline, plans: readonly BranchPlan[], open: string): Generator<Move> {
  const made = new Map<string, Branch>([["main", timeline.branch]]);
  const leftAt = new Map<Branch, Moment>();
  for (const plan of plans) {
    if (plan.parent !== null) {
      const parent = ensure(made.get(plan.parent), "a parent is made before its branches");
      if (timeline.branch !== parent) timeline.open(parent, plan.fork.nowUs - 1);
      yield moveTo(timeline, targetOf(plan.fork));
      made.set(plan.id, timeline.fork(plan.name));
      timeline.plan(plan.inputs.slice(timeline.branch.given.length), plan.name);
    }
    timeline.branch.name = plan.name;
    if (!("steps" in plan.left)) yield moveTo(timeline, targetOf(plan.left));
    leftAt.set(timeline.branch, "steps" in plan.left ? plan.left : momentOf(timeline.run));
    yield moveTo(timeline, { kind: "time", us: plan.frontierUs });
  }
  const wanted = ensure(made.get(open), "the open branch is one of those made");
  if (timeline.branch !== wanted) timeline.open(wanted, wanted.frontier.nowUs);
  for (const [branch, left] of leftAt) branch.left = left;
}

function targetOf(moment: PlannedMoment): Target {
  return "steps" in moment ? { kind: "moment", moment } : { kind: "time", us: moment.nowUs };
}

function moveTo(timeline: Timeline, target: Target): Move {
  timeline.seek(target);
  return { target };
}
