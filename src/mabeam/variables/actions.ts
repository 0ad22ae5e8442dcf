/**
 * Actions on shared variables: proposals, bursts of them, rollback and freeze. The target is the variable.
 *
 * They go to the process registered as "variables" on the first running node that has one.
 */

import { type Node, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import type { Action, ActionOf, ProposalValue } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  type Affected,
  defineAction,
  type FieldSpec,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { describeValue, writeField, writeTarget } from "#beam/world/faults/phrase-words.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { readSetting } from "#beam/world/faults/settings.ts";
import { unknownName } from "#beam/world/faults/unknown-name.ts";
import type { Scenario, VariableAction } from "#beam/world/scenario.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    /** `also`: other variables that change atomically with the target, each written like `momentum=0.95`. */
    propose: { readonly value: ProposalValue; readonly also?: readonly string[] };
    force: { readonly value: ProposalValue; readonly also?: readonly string[] };
    rollback: NoFields;
    freeze: NoFields;
    release: NoFields;
    burst: { readonly value: ProposalValue; readonly count: number; readonly overMs: number };
    herd: { readonly value: ProposalValue; readonly count: number };
  }
}

type ChangeAction = ActionOf<"propose"> | ActionOf<"force">;

const TAKER = "variables";

/** The process that takes a user's proposals. Apart from the actions, because the narration in the first load asks for it. */
function takesProposals(node: Node): boolean {
  return node.up && !node.paused && node.names.has(TAKER);
}

export const variablesService = requestsTo({ server: TAKER }, "a variables server");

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

const ofLoad = { family: "load", role: "fault", target: "variable", whyInvalid } as const;

const asOrder = { ...variablesService.action, whySkipped: whyNotManaged, apply: requestIfManaged };

export const VARIABLE_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofLoad,
    kind: "propose",
    title: "Propose",
    what: "Submits a new value for a variable to the first node that accepts proposals.",
    fields: [VALUE, ALSO],
    phrases: [
      { words: "propose {target} = {value} together with {also}" },
      { words: "propose {target} = {value}" },
    ],
    aliases: [{ words: "set {target} = {value}" }, { words: "set {target} to {value}" }],
    whyInvalid: whyChangeIsInvalid,
    whySkipped: whyNoTaker,
    apply: request,
    reportsOutcome: true,
    describe: (action) => `propose ${changeText(action)}`,
    narration: { en: (action, who) => `${who} proposed ${changeText(action)}` },
  }),
  defineAction({
    ...ofLoad,
    kind: "rollback",
    title: "Roll back",
    what: "Reverts the latest change of a variable: its previous value becomes the next version.",
    fields: [],
    phrases: [{ words: "roll back {target}" }],
    aliases: [{ words: "rollback {target}" }, { words: "roll {target} back" }],
    ...asOrder,
    narration: { en: (_, who, target) => `${who} rolled ${target} back` },
  }),
  defineAction({
    ...ofLoad,
    kind: "freeze",
    title: "Freeze",
    what: "New proposals on a variable are refused until it is unfrozen.",
    fields: [],
    phrases: [{ words: "freeze {target}" }],
    end: ({ target }) => ({ kind: "release", target }),
    ...asOrder,
    narration: { en: (_, who, target) => `${who} froze ${target}` },
  }),
  defineAction({
    ...ofLoad,
    kind: "release",
    role: "cure",
    title: "Unfreeze",
    what: "Allows proposals on a frozen variable again.",
    fields: [],
    phrases: [{ words: "release {target}" }],
    ...asOrder,
    narration: { en: (_, who, target) => `${who} unfroze ${target}` },
  }),
  defineAction({
    ...ofLoad,
    kind: "burst",
    title: "Burst of proposals",
    what: "Submits the same proposal repeatedly, spread evenly over a period.",
    fields: [VALUE, COUNT, numberField("overMs", "Within", [0, 1_000, 600_000], { unit: "ms" })],
    phrases: [{ words: "propose {target} = {value}, {count} times within {overMs} ms" }],
    inputCount: countOf,
    fitWithin: (action, leftMs) => ({ ...action, overMs: Math.min(action.overMs, leftMs) }),
    // The later proposals of a scheduled burst may still find a node that takes them.
    whySkipped: (world, { count, overMs }) => (count > 1 && overMs > 0 ? undefined : whyNoTaker(world)),
    whyRefused: whyNoTaker,
    apply(world, { target, value, count, overMs }, inputSeq) {
      // They are load, so none is retried.
      const action = { kind: "burst", target, value, count: 1, overMs: 0 } as const;
      for (let i = 1; i < count; i++) {
        const atUs = world.nowUs + Math.round((i * overMs * 1_000) / count);
        world.controls.schedule(atUs, { kind: "effect", action, inputSeq });
      }
      tell(world, ["propose", target, value], inputSeq);
    },
  }),
  defineAction({
    ...ofLoad,
    kind: "herd",
    title: "Thundering herd",
    what: "Every node receives this many proposals at the same instant, as when all clients reconnect after a partition.",
    fields: [VALUE, COUNT],
    phrases: [{ words: "propose {target} = {value} on every node, {count} times at once" }],
    inputCount: countOf,
    whySkipped: whyNoTaker,
    apply({ nodes }, { target, value, count }, inputSeq) {
      const message = ["propose", target, value];
      for (const node of nodes.filter(takesProposals)) {
        for (let i = 0; i < count; i++) sendFromOutside(node, TAKER, message, inputSeq);
      }
    },
  }),
];

/** A user's change without a trial or a vote. It is only for runs that keep a change on probation. */
export const FORCE_ACTION: ActionSpec = defineAction({
  ...ofLoad,
  kind: "force",
  title: "Force a value",
  what: "Sets a variable without a trial or a vote. The change is on probation, and is rolled back if it does harm.",
  fields: [VALUE, ALSO],
  samples: [],
  phrases: [
    { words: "force {target} = {value} together with {also}" },
    { words: "force {target} = {value}" },
  ],
  aliases: [{ words: "force {target} to {value}" }],
  whyInvalid: whyChangeIsInvalid,
  whySkipped: whyNoTaker,
  apply: request,
  reportsOutcome: true,
  describe: (action) => `force ${changeText(action)}`,
  narration: { en: (action, who) => `${who} forced ${changeText(action)}` },
});

function whyInvalid({ variables, takesSettings }: Scenario, action: VariableAction): string | undefined {
  // The path of a setting. The log knows which of them a run has.
  if (variables === undefined || (takesSettings === true && action.target.includes("."))) return undefined;
  const variable = variables.find(
    ({ name, takesAnyName }) => name === action.target || takesAnyName === true,
  );
  if (variable !== undefined) return variable.check?.(action);
  return unknownName(
    "variable",
    action.target,
    variables.map(({ name }) => name),
  );
}

function whyChangeIsInvalid(scenario: Scenario, action: ChangeAction): string | undefined {
  return [[action.target, action.value] as const, ...settingsOf(action)]
    .map(([target, value]) => whyInvalid(scenario, { kind: "propose", target, value }))
    .find((problem) => problem !== undefined);
}

function whyNotManaged(world: Affected): string | undefined {
  return isUnmanaged(world) ? "this scenario takes only proposals" : whyNoTaker(world);
}

/** The scenario's "variables" is a bare Raft client of its own, which may show on purpose how a write is lost. */
function isUnmanaged({ scenario }: Affected): boolean {
  return scenario.variables?.some(({ takesOnlyProposals }) => takesOnlyProposals === true) === true;
}

function whyNoTaker({ nodes }: Affected): string | undefined {
  return nodes.some(takesProposals)
    ? undefined
    : "no live node runs the variables service, so the proposal cannot be submitted";
}

function requestIfManaged(world: Affected, action: Action, inputSeq: number): void {
  if (!isUnmanaged(world)) request(world, action, inputSeq);
}

function request(world: Affected, action: Action, inputSeq: number): void {
  if (!isUnmanaged(world)) {
    variablesService.send(world, messageOf(action), inputSeq);
    return;
  }
  tell(world, messageOf(action), inputSeq);
  // Such a client reports nothing, so the action is done once it is delivered.
  world.nodes.find(takesProposals)?.onOutcome?.(inputSeq, undefined);
}

function messageOf(action: Action): Term {
  if (action.kind !== "propose" && action.kind !== "force") return [action.kind, action.target];
  const message = [action.kind, action.target, action.value];
  const others = settingsOf(action);
  return others.length === 0 ? message : [...message, others];
}

function tell(world: Affected, message: Term, inputSeq: number): void {
  const taker = world.nodes.find(takesProposals);
  if (taker !== undefined) sendFromOutside(taker, TAKER, message, inputSeq);
}

function settingsOf({ also = [] }: ChangeAction): readonly (readonly [string, ProposalValue])[] {
  return also.map(readSetting).filter((setting) => setting !== undefined);
}

function changeText({ target, value, also }: ChangeAction): string {
  if (also === undefined) return `${describeValue(target)} = ${describeValue(value)}`;
  return `${writeTarget(target, "variable")} = ${writeField(value, VALUE.type)} together with ${writeField(also, ALSO.type)}`;
}
