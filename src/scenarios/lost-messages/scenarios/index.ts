/** The scenarios of this folder. Every message takes the same time, so a run is the same for every seed. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Module } from "#beam/kernel/index.ts";
import { CORE_MODULES, defineSupervisor, namedServer } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { BROADCAST } from "../model/broadcast.ts";
import { PARTICIPANT, TRIP_US } from "../model/participant.ts";
import { PRIMARY_BACKUP } from "../model/primary-backup.ts";
import { RPC } from "../model/rpc.ts";
import { en } from "../text/en.ts";

function scenarioOf(id: (typeof manifest.scenarios)[number]["id"], byNode: readonly Module[]): Scenario {
  const supervisor = defineSupervisor("protocol_root", (ctx) => [
    "ok",
    [
      { strategy: "one_for_one", intensity: 3, period: 5 },
      [namedServer(PARTICIPANT, null, byNode[ctx.node]?.name)],
    ],
  ]);
  const modules = [...CORE_MODULES, ROOT, supervisor, ...new Set(byNode)];
  return {
    ...summaryIn(manifest, id),
    nodes: byNode.length,
    link: { latencyUs: { kind: "constant", value: TRIP_US }, minUs: TRIP_US, lossPpm: 0 },
    schedulers: 1,
    handlerCostUs: 0,
    parameters: [],
    resources: [],
    checkers: SUPERVISION_CHECKERS,
    code: () => modules,
    boot: () => ["root", "start", [supervisor.name, null]],
  };
}

export const SCENARIOS: readonly Scenario[] = withMessages({ en }, [
  scenarioOf("lost-reply", RPC),
  scenarioOf("partial-broadcast", BROADCAST),
  scenarioOf("stale-primary", PRIMARY_BACKUP),
]);
