/** Cancelling a proposal, and making an agent or the coordinator Byzantine. */

import { type ActionSpec, type Affected, choiceField, defineAction } from "#beam/world/faults/action-spec.ts";
import { unknownName } from "#beam/world/faults/unknown-name.ts";
import { deployFlags, takesFlags } from "#foundation/feature-flags/index.ts";
import type { TeamState } from "../../agents/roster.ts";
import {
  AGENT_BEHAVIOURS,
  BALLOT_HANDLINGS,
  type BallotHandling,
  type Behaviour,
  behaviourFlags,
  handlingFlags,
} from "../../protocols/index.ts";
import { readVariables, variablesService } from "../../variables/index.ts";
import type { PlatformParameters } from "../setup/parameters.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    cancel_decision: NoFields;
    set_agent_behaviour: { readonly behaviour: Behaviour };
    set_coordinator_behaviour: { readonly handling: BallotHandling };
  }
}

const MISBEHAVIOURS: Readonly<Record<Exclude<Behaviour, "correct">, string>> = {
  silent: "began to ignore new proposals",
  equivocating: "began to vote both ways",
  delayed: "began to vote late",
  forging: "began to forge its measurements",
  colluding: "began to vote for every proposal",
};

/** At time 0 no node has started yet, and a change of behaviour would reach nobody. */
function whyUnheard({ nodes, nowUs }: Affected): string | undefined {
  if (nodes.some(takesFlags)) return undefined;
  return nowUs === 0 ? "the nodes have not started yet" : "no node is running";
}

export const PROTOCOL_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...variablesService.action,
    kind: "cancel_decision",
    family: "load",
    role: "order",
    target: "variable",
    title: "Cancel a proposal",
    what: "The open proposal on a variable is withdrawn, and its vote ends.",
    fields: [],
    phrases: [{ words: "cancel the session on {target}" }],
    aliases: [{ words: "cancel the proposal on {target}" }],
    whyInvalid({ variables = [] }, { target }) {
      const names = variables.map(({ name }) => name);
      return names.includes(target) ? undefined : unknownName("variable", target, names);
    },
    apply: (world, { target }, inputSeq) => variablesService.send(world, ["cancel", target], inputSeq),
    narration: { en: (_, who, target) => `${who} cancelled the proposal on ${target}` },
  }),
  defineAction({
    kind: "set_agent_behaviour",
    family: "process",
    role: "order",
    target: "agent",
    title: "Make an agent Byzantine",
    what: "The agent goes on training, but misbehaves in votes until it is made correct again.",
    fault: ({ target, behaviour }) =>
      behaviour === "correct"
        ? undefined
        : {
            mark: "Byzantine",
            effect: "byzantine",
            began: () => `${target} ${MISBEHAVIOURS[behaviour]}`,
            ended: () => `${target} became honest again`,
            still: `${target} is still Byzantine`,
            cure: "Make it honest",
          },
    fields: [choiceField("behaviour", "Behaviour", AGENT_BEHAVIOURS)],
    phrases: [{ words: "make {target} {behaviour}" }],
    aliases: [{ words: "turn {target} {behaviour}" }],
    end: ({ target }) => ({ kind: "set_agent_behaviour", target, behaviour: "correct" }),
    whySkipped(world, { target }) {
      const unheard = whyUnheard(world);
      if (unheard !== undefined) return unheard;
      const { roster } = readVariables(world.nodes) as Partial<TeamState>;
      return roster?.every(({ agent }) => agent !== target) === true
        ? `there is no agent ${target}`
        : undefined;
    },
    apply: ({ nodes, nowUs }, { target, behaviour }, inputSeq) =>
      deployFlags(nodes, behaviourFlags(target, behaviour), nowUs, inputSeq),
    narration: { en: ({ behaviour }, who, target) => `${who} made ${target} ${behaviour}` },
  }),
  defineAction({
    kind: "set_coordinator_behaviour",
    family: "process",
    role: "order",
    target: "world",
    title: "Make the PBFT coordinator lie",
    what: "The coordinator tries to turn or block the verdict, until it counts ballots again.",
    fault: ({ handling }) =>
      handling === "count"
        ? undefined
        : {
            mark: "coordinator lies",
            effect: "byzantine",
            still: "the coordinator still lies",
            cure: "Make the coordinator honest",
          },
    fields: [choiceField("handling", "What it does with ballots", BALLOT_HANDLINGS)],
    phrases: [{ words: "let the coordinator {handling} ballots" }],
    samples: [],
    end: ({ target }) => ({ kind: "set_coordinator_behaviour", target, handling: "count" }),
    whySkipped: (world) =>
      (world.parameters as PlatformParameters).protocol === "pbft"
        ? whyUnheard(world)
        : "the coordinator can lie only with protocol=pbft",
    apply: ({ nodes, nowUs }, { handling }, inputSeq) =>
      deployFlags(nodes, handlingFlags(handling), nowUs, inputSeq),
    narration: { en: ({ handling }, who) => `${who} let the coordinator ${handling} ballots` },
  }),
];
