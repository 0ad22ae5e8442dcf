/** Cancelling a proposal, and making an agent Byzantine. */

import { type ActionSpec, choiceField, defineAction } from "../../../engine/world/faults/action-spec.ts";
import { unknownName } from "../../../engine/world/faults/unknown-name.ts";
import { deployFlags, takesFlags } from "../../foundation/feature-flags/index.ts";
import { AGENT_BEHAVIOURS, type Behaviour, behaviourFlags } from "../../mabeam/protocols/index.ts";
import { readVariables, variablesService } from "../../mabeam/variables/index.ts";
import type { TeamState } from "../model/roster.ts";

declare module "../../../engine/world/faults/action.ts" {
  interface ActionsByKind {
    cancel_decision: NoFields;
    set_agent_behaviour: { readonly behaviour: Behaviour };
  }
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
    fields: [choiceField("behaviour", "Behaviour", AGENT_BEHAVIOURS)],
    phrases: [{ words: "make {target} {behaviour}" }],
    aliases: [{ words: "turn {target} {behaviour}" }],
    end: ({ target }) => ({ kind: "set_agent_behaviour", target, behaviour: "correct" }),
    whySkipped({ nodes, nowUs }, { target }) {
      // At time 0 no node has started yet, and the change would reach nobody.
      if (!nodes.some(takesFlags))
        return nowUs === 0 ? "the nodes have not started yet" : "no node is running";
      const { roster } = readVariables(nodes) as Partial<TeamState>;
      return roster?.every(({ agent }) => agent !== target) === true
        ? `there is no agent ${target}`
        : undefined;
    },
    apply: ({ nodes, nowUs }, { target, behaviour }, inputSeq) =>
      deployFlags(nodes, behaviourFlags(target, behaviour), nowUs, inputSeq),
    narration: { en: ({ behaviour }, who, target) => `${who} made ${target} ${behaviour}` },
  }),
];
