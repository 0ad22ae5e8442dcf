/** Operator commands to an alert server: change a rule's threshold, or silence it for a while. */

import type { Process } from "#beam/kernel/index.ts";
import type { ActionOf } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  defineAction,
  type FieldSpec,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { checkProcess, sendToProcess } from "#beam/world/faults/process-target.ts";
import { unknownName } from "#beam/world/faults/unknown-name.ts";
import { readAlerts } from "./alerts-state.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_threshold: { readonly rule: string; readonly threshold: number };
    silence_alert: { readonly rule: string; readonly subject: string; readonly seconds: number };
  }
}

/** The names come from the rules of the run, so any text will do here. */
const nameField = (name: string, title: string, initial: string): FieldSpec => ({
  name,
  title,
  unit: "",
  type: { is: "value" },
  isOptional: false,
  initial,
});

const ofAlerts = { family: "load", role: "order", target: "process" } as const;
const RULE = nameField("rule", "Rule", "slow");

export const ALERT_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofAlerts,
    kind: "set_threshold",
    title: "Change an alert threshold",
    what: "The rule uses this threshold from its next evaluation; other rules are unchanged.",
    fields: [RULE, numberField("threshold", "Threshold", [-1e9, 100, 1e9])],
    phrases: [{ words: "let {target} call {rule} at {threshold}" }],
    whySkipped: checkProcess(whyNoRule),
    apply: sendToProcess((action) => [action.kind, action]),
    narration: {
      en: ({ rule, threshold }, who) => `${who} changed an alert threshold: ${rule}, ${threshold}`,
    },
  }),
  defineAction({
    ...ofAlerts,
    kind: "silence_alert",
    title: "Silence an alert",
    what: "Suppresses notifications for this rule and subject; a firing alert keeps firing.",
    fields: [
      RULE,
      nameField("subject", "Subject", "n1"),
      numberField("seconds", "Duration", [1, 300, 86_400], { unit: "s" }),
    ],
    phrases: [{ words: "let {target} sleep {seconds} s over {rule} of {subject}" }],
    whySkipped: checkProcess(whyNoRule),
    apply: sendToProcess((action) => [action.kind, action]),
    narration: { en: ({ rule, seconds }, who) => `${who} silenced an alert: ${rule}, ${seconds} s` },
  }),
];

function whyNoRule(
  process: Process,
  { target, rule }: ActionOf<"set_threshold" | "silence_alert">,
): string | undefined {
  const rules = readAlerts(process)?.rules;
  if (rules === undefined) return `${target} has no alert rules`;
  const ids = rules.map(({ id }) => id);
  return ids.includes(rule)
    ? undefined
    : `${unknownName("rule", String(rule), ids)} (${target} has: ${ids.join(", ")})`;
}
