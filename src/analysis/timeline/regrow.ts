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

import { ensure } from "../../engine/base/index.ts";
import type { InputRecord } from "../../engine/world/input.ts";
import type { Branch } from "./branch.ts";
import type { Moment } from "./checkpoint.ts";
import type { Move, Timeline } from "./timeline.ts";

/** What a branch is a function of, and how far it was known. */
export interface BranchPlan {
  readonly id: string;
  readonly name: string;
  readonly parent: string | null;
  /** Where it left its parent. */
  readonly fork: Moment;
  /** Inputs from outside, inherited and coming ones included. */
  readonly inputs: readonly InputRecord[];
  readonly frontierUs: number;
  /** Where it was when another was opened. */
  readonly left: Moment;
}

/**
 * The moves that make `plans` again in a timeline that has only its first branch, given the inputs of the first plan, and
 * that end with the branch `open`. Each has to be completed before the next is asked for, and the run then to rest, so that
 * the hash of a frontier is known. A run that stops at a violation has to go on.
 */
export function* regrow(timeline: Timeline, plans: readonly BranchPlan[], open: string): Generator<Move> {
  const made = new Map<string, Branch>([["main", timeline.branch]]);
  for (const plan of plans) {
    if (plan.parent !== null) {
      const parent = ensure(made.get(plan.parent), "a parent is made before its branches");
      if (timeline.branch !== parent) timeline.open(parent, plan.fork.nowUs - 1);
      yield moveTo(timeline, { kind: "moment", moment: plan.fork });
      made.set(plan.id, timeline.fork(plan.name));
      timeline.plan(plan.inputs.slice(timeline.branch.given.length), plan.name);
    }
    timeline.branch.name = plan.name;
    yield moveTo(timeline, { kind: "time", us: plan.frontierUs });
  }
  const wanted = ensure(made.get(open), "the open branch is one of those made");
  if (timeline.branch !== wanted) timeline.open(wanted, wanted.frontier.nowUs);
  for (const { id, left } of plans) ensure(made.get(id), "all are made").left = left;
}

function moveTo(timeline: Timeline, target: Move["target"]): Move {
  timeline.seek(target);
  return { target };
}
