/** What students do to the platform. Parsers load this file for every scenario, so it imports only names of the model. */

/**
 * With `--with classroom`, a plan can say `at 1 s: let students "1,11,21" reject proposal 1 as agent_01`, and
 * `classify the drawing "…"` with 64 characters, from `0` to `g` for the pixel values 0 to 16. The summary's section
 * `classroom` has the votes and the answers. An agent that does not classify a drawing within
 * {@value model/classifier.ts#TIMEOUT_US} is left out.
 *
 * @reference plans Votes of a class #1
 */

import { sendFromOutside } from "#beam/kernel/index.ts";
import type { ActionOf } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  choiceField,
  defineAction,
  type FieldSpec,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { runsServer, whyLostBy } from "#beam/world/faults/request-action.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { findProposalNumbered } from "./model/find-proposal.ts";
import { CLASSIFY, DIGIT_CLASSIFIER, STUDENTS_VOTE, studentsIn } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    students_vote: {
      readonly students: ProposalValue;
      readonly decision: "accept" | "reject";
      readonly proposal: number;
    };
    /** 8 × 8 pixels row by row, each one character from `0` for no ink to `g` for 16. */
    classify_digit: { readonly pixels: ProposalValue };
  }
}

const SEVEN = "007dgg90000004c000000b50004bgd80000a8000000f1000005c000000a60000";
const STUDENTS_MAX = 1_000;

function valueField(name: string, title: string, initial: FieldSpec["initial"]): FieldSpec {
  return { name, title, unit: "", type: { is: "value" }, isOptional: false, initial };
}

export function votesText({ students, decision, proposal, target }: ActionOf<"students_vote">): string {
  const numbers = studentsIn(students);
  const who = numbers.length === 1 ? `Student ${numbers[0]}` : `${numbers.length} students`;
  return `${who} voted ${decision === "accept" ? "for" : "against"} proposal ${proposal} as ${target}`;
}

const hasClassifier = runsServer(DIGIT_CLASSIFIER);

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "students_vote",
    family: "load",
    role: "order",
    target: "agent",
    title: "Vote as an agent",
    what: "An agent that has not voted on the proposal yet casts the majority of its students.",
    fields: [
      valueField("students", "Students' numbers", 1),
      choiceField("decision", "Decision", ["accept", "reject"]),
      numberField("proposal", "Proposal", [1, 1, 1_000_000], { whole: true }),
    ],
    phrases: [{ words: "let students {students} {decision} proposal {proposal} as {target}" }],
    aliases: [{ words: "let student {students} {decision} proposal {proposal} as {target}" }],
    samples: [],
    whyInvalid(_scenario, { students }) {
      const numbers = studentsIn(students);
      return numbers.length <= STUDENTS_MAX && numbers.every((one) => Number.isSafeInteger(one) && one >= 1)
        ? undefined
        : `students must be a number from 1, or up to ${STUDENTS_MAX} of them like "3,7,12"`;
    },
    whySkipped({ nodes }, { target, proposal }) {
      if (!nodes.some(({ up, names }) => up && names.has(target))) return `${target} is not running`;
      const state = findProposalNumbered(nodes, proposal)?.state ?? "open";
      return state === "open" ? undefined : `proposal ${proposal} is already closed`;
    },
    reportsOutcome: true,
    whyLost: (world, { target }, inputSeq) => whyLostBy(world, target, [STUDENTS_VOTE, inputSeq]),
    apply({ nodes }, { target, students, decision, proposal }, inputSeq) {
      const message = [STUDENTS_VOTE, [proposal, decision, studentsIn(students)], inputSeq];
      for (const node of nodes) if (node.up) sendFromOutside(node, target, message, inputSeq);
    },
    narration: { en: votesText },
  }),
  defineAction({
    kind: "classify_digit",
    family: "load",
    role: "order",
    target: "world",
    title: "Classify a drawing",
    what: "Every running agent classifies 8 × 8 pixels with its current model, and the mean probability decides.",
    fields: [valueField("pixels", "Pixels (64 characters, 0 to g)", SEVEN)],
    phrases: [{ words: "classify the drawing {pixels}" }],
    samples: [],
    whyInvalid: (_scenario, { pixels }) =>
      typeof pixels === "string" && /^[0-9a-g]{64}$/.test(pixels)
        ? undefined
        : "a drawing is a text of 64 characters from 0 to 9 and a to g",
    whySkipped({ nodes, parameters }) {
      if ((parameters as PlatformParameters).data) return "the agents of this run learn a table, not digits";
      return nodes.some(hasClassifier) ? undefined : "no node is running";
    },
    apply(world, { student = null, pixels }, inputSeq) {
      const taker = world.nodes.find(hasClassifier);
      if (taker !== undefined && !(world.parameters as PlatformParameters).data)
        sendFromOutside(taker, DIGIT_CLASSIFIER, [CLASSIFY, [student, pixels], inputSeq], inputSeq);
    },
    narration: { en: (_, who) => `${who} drew a digit` },
  }),
];
