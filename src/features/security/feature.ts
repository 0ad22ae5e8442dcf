/** The platform behind access control: signatures, roles and an audit log. */

import { MACHINE_GUARDS, type PlatformFeature } from "../../platform/cluster/index.ts";
import { COMMAND_RULES, CONSENSUS } from "../../platform/foundation/consensus/index.ts";
import { VOTE_RULES } from "../../platform/mabeam/agents/index.ts";
import { TICK_US } from "../../platform/mabeam/coordination/index.ts";
import { ACTIONS } from "./actions.ts";
import { SECURITY_CHECKERS, whyForgeryExpected } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { consoleModule } from "./model/console.ts";
import { guarded } from "./model/guarded-machine.ts";
import { CONSOLE } from "./model/names.ts";
import { initialPolicy } from "./model/policy.ts";
import { signCommand, signVote } from "./model/signing.ts";
import { readSecurity } from "./readings.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

export const FEATURE: PlatformFeature = {
  ...manifest.platformFeature,
  parameters: [{ name: "signatures", title: "Signatures", initial: "on", choices: ["on", "off"] }],
  hooks: ({ parameters }) => [
    VOTE_RULES.add(signVote),
    COMMAND_RULES.add(signCommand),
    MACHINE_GUARDS.add((inner) => guarded(inner, initialPolicy(parameters["signatures"] === "on"))),
  ],
  cluster: ({ parameters }) => ({
    modules: [consoleModule(Math.ceil((Number(parameters["deadlineMs"]) * 1_000) / TICK_US))],
    children: () => [
      { id: CONSOLE, start: ["gen_server", "start_link", [CONSOLE, null, { name: CONSOLE }]] },
    ],
    services: [{ name: CONSOLE, dependsOn: [CONSENSUS] }],
  }),
  checkers: SECURITY_CHECKERS,
  whyExpected: whyForgeryExpected,
  actions: ACTIONS,
  messages: en,
  outcome,
  summarize: (nodes) => ({ security: readSecurity(nodes) }),
};
