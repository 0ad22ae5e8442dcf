/** Checkers for the invariants P1–P4 of distributed supervision. */

import type { Node } from "#beam/kernel/index.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import {
  copyViolationOf,
  DISTRIBUTED_SUPERVISOR,
  fencingViolationOf,
  leaseViolationOf,
  placementViolationOf,
  readSupervision,
  type SupervisionView,
} from "../../distributed-supervision/index.ts";
import { LeftUndone } from "./left-undone.ts";
import { localTimeAt, serverRule, serviceChanges, serviceChecker, viewsOf } from "./service-checker.ts";

const supervisors = serviceChanges(DISTRIBUTED_SUPERVISOR, readSupervision);

export const epochsRise = serverRule(
  {
    id: "placement_epochs",
    title: "Failover epochs: a distributed child moves to another node only with a larger epoch.",
    source: "Distributed supervision, P1",
    appliesTo: ({ children }) => children.length > 0,
  },
  supervisors,
  placementViolationOf,
);

/**
 * Ignores a node whose lease has expired unnoticed (it is paused, or its supervisor is backlogged). Its copies are fenced by the
 * epoch, which every resource checks.
 */
export const oneCopy = serviceChecker(
  {
    id: "placement_one_copy",
    title: "Cluster singleton: no distributed child runs on two nodes at once.",
    source: "Distributed supervision, P2",
    appliesTo: ({ copies }) => copies.length > 0,
  },
  supervisors,
  (world) => {
    const { nodes } = world;
    const views = new SmallMap<number, SupervisionView | undefined>();
    const viewOf = (node: Node, nowUs: number): SupervisionView | undefined => {
      const view = node.up && !node.paused ? views.get(node.index) : undefined;
      return view !== undefined && view.leaseUntilUs > localTimeAt(node, nowUs) ? view : undefined;
    };
    return {
      memory: [views],
      inspect({ after, node }) {
        views.set(node.index, after);
        if (after === undefined || nodes.some(({ clock }) => clock !== undefined)) return undefined;
        return copyViolationOf(viewsOf(nodes, (other) => viewOf(other, world.nowUs)));
      },
    };
  },
);

export const nothingWithoutLease = serviceChecker(
  {
    id: "placement_lease",
    title: "Self-fencing: a node that has lost its lease runs no distributed child.",
    source: "Distributed supervision, P3",
    appliesTo: ({ copies }) => copies.length > 0,
  },
  supervisors,
  () => {
    const undone = new LeftUndone(DISTRIBUTED_SUPERVISOR);
    return {
      memory: [undone],
      inspect({ after, node }) {
        if (after === undefined) return undefined;
        const nowUs = node.localUs(0);
        const isUnnoticed = after.hasLease && nowUs > after.leaseUntilUs;
        return undone.look(node, isUnnoticed) || !isUnnoticed ? leaseViolationOf(after, nowUs) : undefined;
      },
    };
  },
);

export const noFencedCopy = serviceChecker(
  {
    id: "placement_fenced",
    title: "Fencing after a partition: a node stops its children that were restarted elsewhere.",
    source: "Distributed supervision, P4",
    appliesTo: ({ copies }) => copies.length > 0,
  },
  supervisors,
  () => ({ memory: [], inspect: ({ after }) => after && fencingViolationOf(after) }),
);
