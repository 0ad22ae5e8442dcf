/** Orderly exits: a leader resigns, and a node leaves the membership. Compare them with a crash, which has to be detected. */

import { sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, defineAction } from "#beam/world/faults/action-spec.ts";
import { nodeNamed } from "#beam/world/faults/node-actions.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    resign_leadership: NoFields;
    leave_membership: NoFields;
  }
}

/** The module whose functions, named as the actions, carry them out. */
export const OPERATOR = "operator";

type Command = Pick<
  ActionSpec,
  "family" | "role" | "target" | "fields" | "reportsOutcome" | "whySkipped" | "apply"
> & { readonly samples: readonly never[] };

/** Runs as a temporary child of the root supervisor, as from a remote shell. `server` is the one that it asks. */
function commandTo(server: string): Command {
  return {
    family: "node",
    role: "order",
    target: "node",
    fields: [],
    // A node that has left stays out, so a campaign would find that the cluster never recovers.
    samples: [],
    reportsOutcome: true,
    whySkipped(world, { target }) {
      const { up, names } = nodeNamed(world, target);
      return up && names.has(server) ? undefined : `${target} runs no ${server} server now`;
    },
    apply(world, { kind, target }, inputSeq) {
      const node = nodeNamed(world, target);
      const child = {
        id: `${OPERATOR}_${inputSeq}`,
        start: [OPERATOR, "start_link", [kind, inputSeq]],
        restart: "temporary",
      };
      // Nobody waits for the supervisor's reply, so it goes to the server, which ignores it.
      const from = [node.names.get(server), OPERATOR];
      sendFromOutside(node, "root", ["$gen_call", from, ["start_child", child]], inputSeq);
    },
  };
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...commandTo("election"),
    kind: "resign_leadership",
    title: "Resign as leader",
    what: "The elected leader steps down and tells the others, so they need not wait for a timeout.",
    phrases: [{ words: "let {target} resign" }],
    narration: { en: (_, who, target) => `${who} asked ${target} to resign` },
  }),
  defineAction({
    ...commandTo("membership"),
    kind: "leave_membership",
    title: "Leave the membership",
    what: "The node tells the others that it leaves, so nobody suspects it. A restart joins again.",
    phrases: [{ words: "let {target} leave the membership" }],
    narration: { en: (_, who, target) => `${who} asked ${target} to leave the membership` },
  }),
];
