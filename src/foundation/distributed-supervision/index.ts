/** Distributed supervision: children that run exactly once somewhere in the cluster. */

export type { ClusterChild } from "./cluster-child.ts";
export { EPOCH_PLACEHOLDER } from "./cluster-child.ts";
export { PLACEMENT_EVENTS } from "./events.ts";
export type { Placement, PlacementState } from "./placement.ts";
export { childOf, initialPlacements, NO_PLACEMENTS } from "./placement.ts";
export { PLACEMENT, PLACEMENT_MACHINE } from "./placement-machine.ts";
export type { SupervisionView } from "./read-supervision.ts";
export { readPlacedNodes, readSupervision } from "./read-supervision.ts";
export { startChild, whichChildren } from "./supervision-client.ts";
export type { SupervisionConfig } from "./supervision-state.ts";
export {
  DISTRIBUTED_SUPERVISOR,
  PLACEMENT_BUGS,
} from "./supervision-state.ts";
export {
  DISTRIBUTED_SUPERVISION_MODULES,
  distributedSupervisionChild,
} from "./supervision-tree.ts";
export {
  copyViolationOf,
  fencingViolationOf,
  leaseViolationOf,
  placementViolationOf,
} from "./supervision-violation.ts";
