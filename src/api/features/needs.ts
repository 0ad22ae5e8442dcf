/** The servers behind locks, barriers and counters. They run only when a feature needs them. */

import type { Term } from "../../engine/kernel/index.ts";
import type { PlatformFeature, PlatformParameters } from "../../platform/cluster/index.ts";
import { LOCK_CHECKERS, SHARED_DATA_CHECKERS } from "../../platform/foundation/checkers/index.ts";
import { CONSENSUS, type StateMachine } from "../../platform/foundation/consensus/index.ts";
import {
  BARRIER_MACHINE,
  LOCK_MACHINE,
  PRIMITIVE_EVENTS,
  PRIMITIVES,
  primitivesChild,
  primitivesModule,
} from "../../platform/foundation/primitives/index.ts";
import {
  SHARED_DATA,
  SHARED_DATA_EVENTS,
  sharedDataChild,
  sharedDataModule,
} from "../../platform/foundation/shared-data/index.ts";

const GOSSIP_US = 200_000;

const LOCKS_AND_BARRIERS: PlatformFeature = {
  id: "shared:primitives",
  title: "Locks and barriers",
  summary: "",
  checkers: LOCK_CHECKERS,
  cluster: () => ({
    modules: [primitivesModule],
    children: () => [primitivesChild()],
    services: [{ name: PRIMITIVES, dependsOn: [CONSENSUS] }],
    machines: [LOCK_MACHINE, BARRIER_MACHINE] as unknown as readonly StateMachine<Term>[],
    catalogue: PRIMITIVE_EVENTS,
  }),
};

const COUNTERS: PlatformFeature = {
  id: "shared:counters",
  title: "Counters",
  summary: "",
  checkers: SHARED_DATA_CHECKERS,
  cluster({ parameters }) {
    const nodes = Array.from(
      { length: Number(parameters["nodes" satisfies keyof PlatformParameters]) },
      (_, node) => node,
    );
    return {
      modules: [sharedDataModule],
      children: () => [sharedDataChild({ nodes, gossipUs: GOSSIP_US, survivesDiskErrors: true })],
      services: [{ name: SHARED_DATA, dependsOn: [] }],
      catalogue: SHARED_DATA_EVENTS,
    };
  },
};

export const NEEDS: ReadonlyMap<string, PlatformFeature> = new Map([
  ["lock", LOCKS_AND_BARRIERS],
  ["barrier", LOCKS_AND_BARRIERS],
  ["counter", COUNTERS],
]);
