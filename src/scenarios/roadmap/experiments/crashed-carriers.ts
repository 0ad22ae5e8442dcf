/** Crashes the first helper process of each kind on each node, and counts the operations that never complete. */

import { readAgents, readProposals, readTeam, readVariableValues } from "#mabeam/platform/index.ts";
import type { Experiment, Readings } from "../criteria/criterion.ts";
import { killPrimitives, PRIMITIVE_SYMPTOMS, type PrimitiveSymptom } from "./killed-primitives.ts";
import { named, THREE_AGENTS } from "./observe.ts";

const KINDS = [
  "proposal_carrier",
  "evaluation_courier",
  "vote_carrier",
  "commit_carrier",
  "version_courier",
  "enrolment_carrier",
  "model_selection",
  "replica_barrier",
];

export const SYMPTOMS = {
  undeclaredVariables: "Variables never announced",
  lostProposals: "Proposals lost",
  unaskedAgents: "Agents never asked to vote",
  uncountedBallots: "Proposals without a counted vote",
  uncommittedProposals: "Accepted proposals never committed",
  staleAgents: "Agents left on an old version",
  hungCallers: "Agents that wait for ever to start",
  unenrolledAgents: "Running agents outside the electorate",
  killedCallers: "Agents that died with their helper",
  overdueProposals: "Proposals open past their deadline",
} as const;

type Symptom = keyof typeof SYMPTOMS;

const DECLARED = 5;

const NOT_MEASURED = Object.fromEntries(
  Object.keys(PRIMITIVE_SYMPTOMS).map((name) => [name, null]),
) as Readings<PrimitiveSymptom>;

export const crashedCarriers: Experiment<Symptom | PrimitiveSymptom | "helperRestarts"> = {
  id: "crashed_carriers",
  setup: {
    parameters: { ...THREE_AGENTS, taskEveryMs: 400, deadlineMs: 1_000 },
    plan: `at 100 ms: fail handler of leader_announcer 1 times
${KINDS.map((kind) => `at 1.9 s: fail handler of ${kind} 1 times`).join("\n")}
at 2 s: propose learning_rate = 0.03
at 3.5 s: add an agent on n2
at 3.5 s: kill n1:agent_01
at 4.5 s: fail handler of proposal_runner 1 times
at 4.5 s: suspend n1:agent_01
at 4.5 s: suspend n2:agent_02
at 4.5 s: suspend n3:agent_03
at 4.6 s: propose momentum = 0.6`,
  },
  measure(context) {
    const observed = context.open();
    const { nodes } = observed.run.world;
    observed.runTo(3.4);
    const variables = readVariableValues(nodes);
    const [first] = readProposals(nodes);
    const ofVote = {
      undeclaredVariables: DECLARED - variables.length,
      lostProposals: Number(first === undefined),
      unaskedAgents: first?.votes.filter(({ stage }) => stage === "silent").length ?? 0,
      uncountedBallots: Number(first !== undefined && first.for + first.against === 0),
      uncommittedProposals: Number(first?.state === "accepted"),
      staleAgents: Math.max(0, ...variables.map(({ agents, appliedBy }) => agents - appliedBy)),
    };
    observed.runTo(4.4);
    const agents = readAgents(nodes);
    const electorate = Object.values(readTeam(nodes).agents).filter(({ isUp }) => isUp);
    const ofAgents = {
      hungCallers: agents.filter(({ status }) => status === "starting").length,
      unenrolledAgents: agents.filter(
        ({ agent, status }) => status === "running" && !electorate.some((one) => one.agent === agent),
      ).length,
      // The plan kills one agent.
      killedCallers: Math.max(0, named(observed, "agent.failed").length - 1),
    };
    observed.runTo(6.5);
    const failures = {
      ...ofVote,
      ...ofAgents,
      overdueProposals: readProposals(nodes).filter(({ state }) => state === "open").length,
    };
    // The second run costs more than the first, and cannot save a criterion that has failed already.
    const hasFailed = Object.values(failures).some((count) => count > 0);
    return {
      ...failures,
      ...(hasFailed ? NOT_MEASURED : killPrimitives(context)),
      helperRestarts: named(observed, "otp.child_restarted", { id: "helper" }).length,
    };
  },
};
