/** Actions that make work: proposals, one or very many. */

import type { Action } from "./action.ts";
import { type ActionSpec, type FieldSpec, numberField } from "./action-spec.ts";

const VALUE: FieldSpec = {
  name: "value",
  title: "Value",
  unit: "",
  type: { is: "value" },
  isOptional: false,
  initial: 0.01,
};
const ALSO: FieldSpec = {
  name: "also",
  title: "Together with",
  unit: "",
  type: { is: "settings" },
  isOptional: true,
  initial: ["momentum=0.95"],
};
const COUNT = numberField("count", "Proposals", [1, 50, 10_000], { whole: true });

const countOf = ({ count }: { readonly count: number }): number => count;

const ofLoad = { family: "load", role: "fault", target: "variable" } as const;

export const LOAD_ACTIONS: readonly ActionSpec[] = [
  {
    ...ofLoad,
    kind: "propose",
    title: "Propose",
    what: "A proposal for a variable reaches the first node that takes proposals.",
    fields: [VALUE, ALSO],
    phrases: [
      { words: "propose {target} = {value} together with {also}" },
      { words: "propose {target} = {value}" },
    ],
    aliases: [{ words: "set {target} = {value}" }, { words: "set {target} to {value}" }],
  },
  {
    ...ofLoad,
    kind: "rollback",
    title: "Roll back",
    what: "The newest change of a variable is taken back: its earlier value becomes the next version.",
    fields: [],
    phrases: [{ words: "roll back {target}" }],
    aliases: [{ words: "rollback {target}" }, { words: "roll {target} back" }],
  },
  {
    ...ofLoad,
    kind: "freeze",
    title: "Freeze",
    what: "New proposals on a variable are refused until it is released.",
    fields: [],
    phrases: [{ words: "freeze {target}" }],
    end: ({ target }: Action) => ({ kind: "release", target }),
  },
  {
    ...ofLoad,
    kind: "release",
    role: "cure",
    title: "Release",
    what: "Proposals on a frozen variable are taken again.",
    fields: [],
    phrases: [{ words: "release {target}" }],
  },
  {
    ...ofLoad,
    kind: "burst",
    title: "Burst of proposals",
    what: "The same proposal over and over, evenly over a time.",
    fields: [VALUE, COUNT, numberField("overMs", "Within", [0, 1_000, 600_000], { unit: "ms" })],
    phrases: [{ words: "propose {target} = {value}, {count} times within {overMs} ms" }],
    inputCount: countOf,
  },
  {
    ...ofLoad,
    kind: "herd",
    title: "Thundering herd",
    what: "Every node gets so many proposals at the same instant, as when all clients come back after a partition.",
    fields: [VALUE, COUNT],
    phrases: [{ words: "propose {target} = {value} on every node, {count} times at once" }],
    inputCount: countOf,
  },
];
