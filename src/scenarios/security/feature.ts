/** The platform behind access control: signatures, roles and an audit log. */

import { namedServer } from "#beam/otp/index.ts";
import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { COMMAND_RULES, CONSENSUS } from "#foundation/consensus/index.ts";
import { VOTE_RULES } from "#mabeam/agents/core/index.ts";
import { TICK_US } from "#mabeam/coordination/index.ts";
import { MACHINE_GUARDS, type PlatformFeature, type PlatformParameters } from "#mabeam/platform/index.ts";
import { BALLOT_RULES } from "#mabeam/protocols/index.ts";
import { ANSWER_RULES } from "#mabeam/rounds/index.ts";
import { ACTIONS } from "./actions.ts";
import { SECURITY_CHECKERS, whyForgeryExpected } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { editVotes, FALSE_BALLOTS, FALSE_UPDATES } from "./model/attacks.ts";
import { consoleModule } from "./model/console.ts";
import type { Voting } from "./model/console-commands.ts";
import { guarded } from "./model/guarded-machine.ts";
import { CONSOLE } from "./model/names.ts";
import { initialPolicy } from "./model/policy.ts";
import { SIGNED_BALLOTS, SIGNED_UPDATES } from "./model/receivers.ts";
import { signCommand, signVote } from "./model/signing.ts";
import { countForgedVotes, readSecurity, takeSecuritySample } from "./readings.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

function votingOf({ deadlineMs, protocol }: SecurityParameters): Voting {
  const deadlineTicks = Math.ceil((Number(deadlineMs) * 1_000) / TICK_US);
  return protocol === "majority" ? { deadlineTicks } : { deadlineTicks, protocol: String(protocol) };
}

const PARAMETERS = [
  { name: "signatures", title: "Signatures", initial: "on", choices: ["on", "off"] },
] as const satisfies readonly ParameterSpec[];

export type SecurityParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

/**
 * The threat model: the attacker can send messages and submit to the log, but controls no node. A coordinator is trusted to
 * tally and aggregate, except under `pbft` with `protocolSafeguards`, and an agent that lies under its own name has a valid
 * signature. Raft's messages, the cluster's bookkeeping, other features' state machines and reads are not guarded. There is no
 * key distribution or rotation, and signing takes no virtual time.
 */
export const FEATURE: PlatformFeature<SecurityParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  hooks: ({ parameters }) => [
    VOTE_RULES.add(signVote),
    COMMAND_RULES.add(signCommand),
    COMMAND_RULES.add(editVotes),
    BALLOT_RULES.add(SIGNED_BALLOTS),
    BALLOT_RULES.add(FALSE_BALLOTS),
    ANSWER_RULES.add(SIGNED_UPDATES),
    ANSWER_RULES.add(FALSE_UPDATES),
    MACHINE_GUARDS.add((inner) => guarded(inner, initialPolicy(parameters.signatures === "on"))),
  ],
  cluster: ({ parameters }) => ({
    modules: [consoleModule(votingOf(parameters))],
    children: () => [namedServer(CONSOLE)],
    services: [{ name: CONSOLE, dependsOn: [CONSENSUS] }],
  }),
  checkers: SECURITY_CHECKERS,
  whyExpected: whyForgeryExpected,
  actions: ACTIONS,
  messages: en,
  outcome,
  sample: takeSecuritySample,
  sampleTelemetry: countForgedVotes,
  keyResults: ["signatures", "allowed", "denied", "unverified", "auditEntries", "forgeries", "forgedUpdates"],
  summarize: (nodes) => ({ security: readSecurity(nodes) }),
};
