/** Applying a stage, and switching one flag, on the running system. */

import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { deployFlags, takesFlags } from "#foundation/feature-flags/index.ts";
import { LAST_STAGE } from "./flag.ts";
import { FLAGS, flagsAtStage, STAGE } from "./flags.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    apply_stage: { readonly stage: number };
    switch_flag: { readonly flag: string; readonly to: "on" | "off" };
  }
}

const toEveryNode = {
  family: "process",
  role: "order",
  target: "world",
  whySkipped: ({ nodes }: Affected) =>
    nodes.some(takesFlags) ? undefined : "no running node has a flag server to take the change",
} as const;

export const STAGE_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toEveryNode,
    kind: "apply_stage",
    title: "Apply a stage",
    what: "Every flag is set as this stage of the roadmap has it. A lower stage is a rollback.",
    fields: [numberField("stage", "Stage", [0, LAST_STAGE, LAST_STAGE], { whole: true })],
    phrases: [{ words: "apply stage {stage}" }],
    apply: ({ nodes, nowUs }, { stage }, inputSeq) =>
      deployFlags(nodes, { [STAGE]: stage, ...flagsAtStage(stage) }, nowUs, inputSeq),
    narration: { en: ({ stage }, who) => `${who} applied stage ${stage}` },
  }),
  defineAction({
    ...toEveryNode,
    kind: "switch_flag",
    title: "Switch a flag",
    what: "One feature flag is switched on or off, until the next stage is applied.",
    fields: [
      choiceField(
        "flag",
        "Flag",
        FLAGS.map(({ id }) => id),
      ),
      choiceField("to", "To", ["on", "off"]),
    ],
    phrases: [{ words: "switch {flag} {to}" }],
    end: ({ target, flag, to }) => ({ kind: "switch_flag", target, flag, to: to === "on" ? "off" : "on" }),
    apply: ({ nodes, nowUs }, { flag, to }, inputSeq) =>
      deployFlags(nodes, { [flag]: to === "on" }, nowUs, inputSeq),
    narration: { en: ({ flag, to }, who) => `${who} switched ${flag} ${to}` },
  }),
];
