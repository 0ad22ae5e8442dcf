/** What a user can do to the primitives. Parsers load this file for every scenario, so it imports only names. */

import { type ActionSpec, choiceField, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { MACHINE_OF, ROUNDS, type Safeguard, UPLOADER } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_safeguard: { readonly safeguard: string; readonly state: string };
    pause_lock_holder: { readonly ms: number; readonly waitedUs?: number };
  }
}

const host = requestsTo({ server: ROUNDS }, "a host of the rounds");

const LOOK_EVERY_US = 100_000;
const WAIT_MAX_US = 1_000_000;

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...host.action,
    kind: "set_safeguard",
    family: "load",
    role: "order",
    target: "world",
    title: "Switch a safeguard",
    what: "Switches the fencing check, the barrier, the merging of clocks or the budget's escrow off or on.",
    keywords: ["fencing", "barrier", "vector clocks", "escrow"],
    fields: [
      choiceField("safeguard", "Safeguard", Object.keys(MACHINE_OF)),
      choiceField("state", "State", ["off", "on"]),
    ],
    samples: [],
    phrases: [{ words: "switch the safeguard {safeguard} {state}" }],
    apply: (world, { safeguard, state }, inputSeq) =>
      host.send(world, [MACHINE_OF[safeguard as Safeguard], "switch", safeguard, state === "on"], inputSeq),
    narration: { en: ({ safeguard, state }, who) => `${who} switched the safeguard "${safeguard}" ${state}` },
  }),
  defineAction({
    kind: "pause_lock_holder",
    family: "node",
    role: "order",
    target: "world",
    title: "Pause the lock holder",
    what: "Pauses the node of the agent that is about to publish, if there is one within a second.",
    keywords: ["lock", "stall", "fencing token"],
    fields: [numberField("ms", "Pause", [1, 6_000, 60_000], { unit: "ms" })],
    samples: [],
    phrases: [{ words: "stall the lock holder by {ms} ms" }],
    apply({ nodes, controls, nowUs }, action, inputSeq) {
      const later = (us: number, effect: Parameters<ActionSpec["apply"]>[1]): void =>
        void controls.schedule(nowUs + Math.round(us), { kind: "effect", action: effect, inputSeq });
      const holder = nodes.find(
        (node) => node.up && !node.paused && node.processes().some(({ label }) => label === UPLOADER),
      );
      const waitedUs = (action.waitedUs ?? 0) + LOOK_EVERY_US;
      if (holder !== undefined) {
        later(1, { kind: "pause_node", target: holder.name });
        later(1_000 * action.ms, { kind: "resume_node", target: holder.name });
      } else if (waitedUs <= WAIT_MAX_US) later(LOOK_EVERY_US, { ...action, waitedUs });
    },
    narration: { en: ({ ms }, who) => `${who} paused the lock holder for ${ms} ms` },
  }),
];
