/** Checkers for D1–D4 (failure detectors) and M1–M4 (membership). */

import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { detectorViolationOf, FAILURE_DETECTOR, readDetector } from "../../detectors/index.ts";
import {
  incarnationViolationOf,
  MEMBERSHIP,
  type MembershipView,
  membershipViolationOf,
  readMembership,
} from "../../membership/index.ts";
import { serverRule, serviceChanges, serviceChecker, viewsOf } from "./service-checker.ts";

const detectors = serviceChanges(FAILURE_DETECTOR, readDetector);
const membership = serviceChanges(MEMBERSHIP, readMembership);

export const detectorRules = serverRule(
  {
    id: "detector_rules",
    title:
      "Failure detector monotonicity: suspicion rises only during silence, and a new heartbeat resets it.",
    source: "Phi accrual failure detector (N10)",
  },
  detectors,
  detectorViolationOf,
);

export const deadIsFinal = serverRule(
  {
    id: "membership_order",
    title: "SWIM suspicion: dead is final for an incarnation, and every suspicion is resolved.",
    source: "SWIM §4.2 (N8, N9)",
  },
  membership,
  membershipViolationOf,
);

export const ownIncarnation = serviceChecker(
  {
    id: "membership_incarnation",
    title: "SWIM incarnations: only a member itself increments its incarnation number.",
    source: "SWIM §4.2 (N8)",
  },
  membership,
  ({ nodes }) => {
    /** Each member with the highest incarnation it has ever taken, whatever its disk remembers. */
    const owners = new SmallMap<number, MembershipView>();
    return {
      memory: [owners],
      inspect({ after }) {
        if (after === undefined) return undefined;
        const { node, incarnation } = after;
        if (incarnation > (owners.get(node)?.incarnation ?? 0)) owners.set(node, { ...after, members: [] });
        return incarnationViolationOf([after, ...viewsOf(nodes, ({ index }) => owners.get(index))]);
      },
    };
  },
);
