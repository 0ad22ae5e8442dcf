/** The actions that every scenario supports, and the full set of one scenario. */

import type { Node } from "../../kernel/index.ts";
import { CONSOLE_SERVER, consoleRuntime, ENTRY_LENGTH_MAX } from "../console.ts";
import type { Scenario } from "../scenario.ts";
import { ActionSet } from "./action-set.ts";
import { type ActionSpec, defineAction, type FieldSpec, numberField } from "./action-spec.ts";
import { IMPAIRMENT_ACTIONS } from "./impairment-actions.ts";
import { NODE_ACTIONS, nodeNamed } from "./node-actions.ts";
import { PARTITION_ACTIONS } from "./partition-actions.ts";
import { PROCESS_ACTIONS } from "./process-actions.ts";

const ofConsole = { family: "process", role: "order", target: "node", samples: [] } as const;

const EXCERPT_LENGTH_MAX = 60;

/** The start of an entry on one line, without control characters. */
function excerpt(text: string): string {
  const line = text.replace(/[\s\p{Cc}\p{Cf}]+/gu, " ").trim();
  return `“${line.length > EXCERPT_LENGTH_MAX ? `${line.slice(0, EXCERPT_LENGTH_MAX)}…` : line}”`;
}

function whyStopped({ name, up, paused }: Node): string | undefined {
  if (!up) return `${name} is down; restart it first`;
  return paused ? `${name} is paused; resume it first` : undefined;
}

function whyIdle(node: Node): string | undefined {
  return whyStopped(node) ?? (node.names.has(CONSOLE_SERVER) ? undefined : `${node.name} has no console`);
}

/** Entries of the Elixir console, and their interruption. */
const CONSOLE_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofConsole,
    kind: "console",
    title: "Evaluate Elixir",
    what: "The console of the node evaluates the text.",
    fields: [
      {
        name: "text",
        title: "Elixir",
        unit: "",
        type: { is: "value" },
        isOptional: false,
        initial: "node()",
      },
    ],
    phrases: [{ words: "evaluate {text} on {target}" }],
    whyMalformed({ text }) {
      if (typeof text !== "string") return "a console entry is Elixir text in quotes";
      return text.length > ENTRY_LENGTH_MAX
        ? `a console entry may have ${ENTRY_LENGTH_MAX} characters; this one has ${text.length}`
        : undefined;
    },
    whySkipped: (world, { target }) => whyStopped(nodeNamed(world, target)),
    apply(world, { target, text }, inputSeq) {
      const node = nodeNamed(world, target);
      if (whyStopped(node) === undefined) consoleRuntime().evaluate(world.nodes, node, text, inputSeq);
    },
    // A short entry is described by its phrase, so that the description can be pasted into a plan.
    describe: ({ target, text }) =>
      text.length > EXCERPT_LENGTH_MAX || /[\p{Cc}\p{Cf}]/u.test(text)
        ? `evaluate ${excerpt(text)} on ${target}`
        : undefined,
    narration: { en: ({ text }, who, target) => `${who} evaluated ${excerpt(text)} on ${target}` },
  }),
  defineAction({
    ...ofConsole,
    kind: "interrupt_console",
    title: "Interrupt the console",
    what: "The entry that is running is stopped. The variables stay.",
    fields: [],
    phrases: [{ words: "interrupt the console of {target}" }],
    whySkipped: (world, { target }) => whyIdle(nodeNamed(world, target)),
    apply(world, { target }, inputSeq) {
      const node = nodeNamed(world, target);
      if (whyIdle(node) === undefined) consoleRuntime().interrupt(node, inputSeq);
    },
    narration: { en: (_, who, target) => `${who} interrupted the console of ${target}` },
  }),
];

function textField(name: string, title: string, initial: string): FieldSpec {
  return { name, title, unit: "", type: { is: "value" }, isOptional: false, initial };
}

/** The record of how a live class answered a question. It travels with the run, and no process ever sees it. */
const CLASS_TALLY: ActionSpec = defineAction({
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

export const CORE_ACTIONS: ActionSet = new ActionSet([
  ...PROCESS_ACTIONS,
  ...NODE_ACTIONS,
  ...PARTITION_ACTIONS,
  ...IMPAIRMENT_ACTIONS,
  ...CONSOLE_ACTIONS,
  CLASS_TALLY,
]);

const SETS = new WeakMap<object, ActionSet>();

export function actionsOf({ actions }: Pick<Scenario, "actions">): ActionSet {
  if (actions === undefined) return CORE_ACTIONS;
  const set = SETS.get(actions) ?? CORE_ACTIONS.with(actions);
  SETS.set(actions, set);
  return set;
}
