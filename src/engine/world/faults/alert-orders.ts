/** Orders to the alerts of a node: another threshold, or silence for a while. */

import { type ActionSpec, type FieldSpec, numberField } from "./action-spec.ts";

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

export const ALERT_ORDERS: readonly ActionSpec[] = [
  {
    ...ofAlerts,
    kind: "set_threshold",
    title: "Another threshold",
    what: "From its next look on the rule calls at this value; the other rules stay as they are.",
    fields: [RULE, numberField("threshold", "Threshold", [-1e9, 100, 1e9])],
    phrases: [{ words: "let {target} call {rule} at {threshold}" }],
  },
  {
    ...ofAlerts,
    kind: "silence_alert",
    title: "Silence",
    what: "For so long nobody is called for this rule and subject; what is open stays open.",
    fields: [
      RULE,
      nameField("subject", "Subject", "n1"),
      numberField("seconds", "For", [1, 300, 86_400], { unit: "s" }),
    ],
    phrases: [{ words: "let {target} sleep {seconds} s over {rule} of {subject}" }],
  },
];
