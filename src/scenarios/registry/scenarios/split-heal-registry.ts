/**
 * split-heal-registry: five nodes share a global name registry. Each has a candidate for every singleton role ("desk"); the one
 * that holds the name does the work, and another takes over when it is gone. During a partition, each side fills the other's
 * roles. When it heals, one of each pair of holders steps down and hands over its work.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ROOT } from "#beam/world/root.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { REGISTRY_CHECKERS, SHARED_NAME_CHECKERS } from "#foundation/checkers/index.ts";
import { REPLICATED_BACKEND } from "#foundation/registry/backends/replicated/index.ts";
import { REGISTRY_MODULES, registryChild } from "#foundation/registry/index.ts";
import { manifest } from "../manifest.ts";
import { DESKS, deskChild, deskModule } from "../model/desk.ts";

const NODES = [0, 1, 2, 3, 4];

const registryRoot = defineSupervisor("names_root", () => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 30, period: 10 },
    [registryChild({ backend: "replicated", nodes: NODES }), ...DESKS.map(deskChild)],
  ],
]);

export const splitHealRegistry: Scenario = {
  ...summaryIn(manifest, "split-heal-registry"),
  nodes: NODES.length,
  link: { latencyUs: { kind: "shifted_exponential", shift: 2_000, mean: 3_000 }, minUs: 2_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  parameters: [{ name: "scripted", title: "Cut off n4 and n5 from 4 s to 10 s", initial: true }],
  withParameters: ({ scripted }) => (scripted === false ? { script: [] } : {}),
  resources: [],
  checkers: [...REGISTRY_CHECKERS, ...SHARED_NAME_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [...PLATFORM_MODULES, ROOT, registryRoot, ...REGISTRY_MODULES, REPLICATED_BACKEND, deskModule],
  boot: () => ["root", "start", ["names_root", null]],
  script: scriptOf(`
    at 4 s: cut off n4, n5 for 6 s
  `),
};
