/** Checkers for K1 and K2 (CRDT counters and registers). */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import {
  countViolationOf,
  growthViolationOf,
  readSharedData,
  SHARED_DATA,
  type SharedDataView,
} from "../../shared-data/index.ts";
import { serverRule, serviceChanges, serviceChecker } from "./service-checker.ts";

const servers = serviceChanges(SHARED_DATA, readSharedData);

const nothingForgotten = serverRule(
  {
    id: "shared_data_grows",
    title: "CRDT monotonicity: a replica never loses an update that it has merged.",
    source: "State-based CRDTs (N5)",
    appliesTo: ({ items }) => items.length > 0,
  },
  servers,
  growthViolationOf,
);

const countedOnce = serviceChecker(
  {
    id: "shared_data_counted_once",
    title: "CRDT counter validity: no replica has a higher count for an actor than the actor itself.",
    source: "State-based CRDTs (N5)",
    appliesTo: ({ items }) => items.length > 0,
  },
  servers,
  () => {
    const owners = new SmallMap<string, SharedDataView>();
    return {
      memory: [owners],
      inspect({ after }) {
        if (after === undefined) return undefined;
        owners.set(after.actor, after);
        return countViolationOf(after, (actor) => owners.get(actor));
      },
    };
  },
);

export const SHARED_DATA_CHECKERS: readonly Checker[] = [nothingForgotten, countedOnce];
