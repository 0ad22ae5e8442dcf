/** Turns the page's record of a run's branches into a request that rebuilds them in a new worker. */

import type { TimelineAssigns } from "./assigns/views.ts";
import type { BranchesRequest, BranchPlan, InputRecord } from "./protocol.ts";

/** Like `branchesOf`, but undefined when the open request's inputs and time are enough. */
export function knownBranches(
  timeline: TimelineAssigns | undefined,
  inputs: readonly InputRecord[],
  untilUs?: number,
): BranchesRequest | undefined {
  if (timeline === undefined) return undefined;
  const branches = branchesOf(timeline, inputs, untilUs);
  const { plans } = branches;
  const isOneMoment = plans.length < 2 && timeline.nowUs >= (plans[0]?.frontierUs ?? 0);
  return isOneMoment ? undefined : branches;
}

/**
 * `untilUs` cuts the open branch there and drops the
 * branches that fork from it later, with their descendants. `inputs` are those of the open branch, including any accepted
 * since `timeline` was received.
 */
export function branchesOf(
  timeline: TimelineAssigns,
  inputs: readonly InputRecord[],
  untilUs = Number.POSITIVE_INFINITY,
): BranchesRequest {
  const plans: BranchPlan[] = [];
  for (const id of timeline.branchOrder) {
    const fresh = id === timeline.branch ? inputs.slice(timeline.inputs.length) : [];
    const plan = planOf(timeline, id, fresh, untilUs);
    const isLate = plan?.parent === timeline.branch && plan.fork.nowUs > untilUs;
    const hasParent = plan?.parent === null || plans.some((other) => other.id === plan?.parent);
    if (plan !== undefined && hasParent && !isLate) plans.push(plan);
  }
  return { open: timeline.branch, plans };
}

function planOf(
  timeline: TimelineAssigns,
  id: string,
  fresh: readonly InputRecord[],
  untilUs: number,
): BranchPlan | undefined {
  const branch = timeline.branches[id];
  const recipe = timeline.recipes[id];
  if (branch === undefined || recipe === undefined) return undefined;
  const { name, parent, forkUs, frontierUs } = branch;
  const endUs = id === timeline.branch ? untilUs : Number.POSITIVE_INFINITY;
  return {
    id,
    name,
    parent,
    fork: { nowUs: forkUs, steps: recipe.forkSteps },
    inputs: [...recipe.inputs, ...fresh.filter(({ atUs }) => atUs > frontierUs)].filter(
      ({ atUs }) => atUs <= endUs,
    ),
    frontierUs: Math.min(frontierUs, endUs),
    left: recipe.left,
  };
}
