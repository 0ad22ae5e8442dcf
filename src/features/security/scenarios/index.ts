/** security: the platform behind access control, with a viewer who oversteps and an operator who forges votes. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import { CONSENSUS } from "../../../platform/foundation/consensus/index.ts";
import { TICK_US } from "../../../platform/mabeam/coordination/index.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { SECURITY_CHECKERS, whyForgeryExpected } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { consoleModule } from "../model/console.ts";
import { CONSOLE } from "../model/names.ts";
import { initialPolicy } from "../model/policy.ts";
import { secureModules } from "../model/secure-modules.ts";
import { readSecurity } from "../readings.ts";
import { en } from "../text/en.ts";
import { outcome } from "../text/outcome.ts";

const SCRIPT = `
  at 2 s: have bob propose weight_decay = 0.1
  at 4 s: forge votes for learning_rate = 0.00001`;

const base = extendPlatform({
  summary: summaryIn(manifest, "security"),
  parameters: [{ name: "signatures", title: "Signatures", initial: "on", choices: ["on", "off"] }],
  defaults: { nodes: 3 },
  cluster: ({ parameters }) => ({
    modules: [consoleModule(Math.ceil((Number(parameters["deadlineMs"]) * 1_000) / TICK_US))],
    children: () => [
      { id: CONSOLE, start: ["gen_server", "start_link", [CONSOLE, null, { name: CONSOLE }]] },
    ],
    services: [{ name: CONSOLE, dependsOn: [CONSENSUS] }],
  }),
  checkers: SECURITY_CHECKERS,
  actions: ACTIONS,
  messages: en,
  summarize: (nodes) => ({ security: readSecurity(nodes) }),
});

const security: Scenario = {
  ...base,
  // Other protocols collect their votes outside the Raft log, where the guard does not see them.
  parameters: base.parameters.map((spec) =>
    spec.name === "protocol" ? { ...spec, choices: ["majority"] } : spec,
  ),
  code: (parameters, resources) =>
    secureModules(base.code(parameters, resources), initialPolicy(parameters["signatures"] === "on")),
  whyExpected: (checker, nodes) => whyForgeryExpected(checker, nodes) ?? base.whyExpected?.(checker, nodes),
  messages: { ...base.messages, outcome },
  script: scriptOf(SCRIPT, ACTIONS),
};

export const SCENARIOS: readonly Scenario[] = [security];
