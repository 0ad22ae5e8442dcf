/** The record of how a live class answered a question. It travels with the run, and no process ever sees it. */

import { type ActionSpec, defineAction, type FieldSpec, numberField } from "./action-spec.ts";

function textField(name: string, title: string, initial: string): FieldSpec {
  return { name, title, unit: "", type: { is: "value" }, isOptional: false, initial };
}

export const CLASS_TALLY: ActionSpec = defineAction({
  kind: "class_tally",
  family: "load",
  role: "order",
  target: "world",
  samples: [],
  isAnnotation: true,
  title: "Record a class's answers",
  what: "The tally is kept in the journal and changes nothing.",
  fields: [
    numberField("round", "Question number", [1, 1, 1e6], { whole: true }),
    textField("question", "Question", "Who leads?"),
    numberField("students", "Students", [0, 3, 1e6], { whole: true }),
    textField("counts", "Counts", "3 n1"),
  ],
  phrases: [{ words: "record question {round} {question} with {students} answers {counts}" }],
  apply: () => undefined,
  // A description is one line.
  describe: ({ round, counts }) => (String(counts).includes("\n") ? `class question ${round}` : undefined),
});
