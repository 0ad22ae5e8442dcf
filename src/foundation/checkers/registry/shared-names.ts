/** N5 and N6: registries that share their names over several nodes. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import {
  nameViolationOf,
  readSharedNames,
  replicaViolationOf,
  type SharedNames,
} from "../../registry/backends/replicated/index.ts";
import { PROCESS_REGISTRY } from "../../registry/index.ts";
import { serviceChanges, serviceChecker } from "../services/service-checker.ts";

const registries = serviceChanges(PROCESS_REGISTRY, readSharedNames);

const replicasAgree = serviceChecker(
  {
    id: "registry_replicas_agree",
    title: "Registry convergence: replicas that received the same updates hold the same names.",
    source: "Naming invariant N5",
    appliesTo: ({ own }) => own.entries.length > 0,
  },
  registries,
  () => {
    const known = new SmallMap<number, SharedNames>();
    return {
      memory: [known],
      inspect({ after }) {
        if (after === undefined) return undefined;
        known.set(after.own.node, after);
        return replicaViolationOf(after, (node) => known.get(node)?.own);
      },
    };
  },
);

const oneGivesWay = serviceChecker(
  {
    id: "registry_one_gives_way",
    title: "Name conflict resolution: after a netsplit, only the earliest registration of a name survives.",
    source: "Naming invariant N6",
    appliesTo: ({ own }) => own.entries.length > 0,
  },
  registries,
  () => ({
    memory: [],
    inspect: ({ after }) => (after === undefined ? undefined : nameViolationOf(after)),
  }),
);

export const SHARED_NAME_CHECKERS: readonly Checker[] = [replicasAgree, oneGivesWay];
