/** Linearizability of a lab's operations, with the verdict as one sentence. */

import type { Term } from "#beam/kernel/index.ts";
import { decide } from "../linearizability/decide.ts";
import { canonical, isCompleted, type Operation, sameJson } from "../linearizability/operation.ts";
import type { SequentialModel } from "../linearizability/sequential-model.ts";
import type { KeyModel, LabData, LabOperation } from "./lab.ts";

/**
 * Steps of the search in `whyNotLinearizable`. A history that needs more is undecided, which fails the check.
 *
 * @limit Labs
 */
const STEPS_MAX = 300_000;
const RESULTS_SHOWN = 3;

const KEY_VALUE: KeyModel = {
  initial: null,
  apply(state, op, value) {
    if (op === "read") return [state, state];
    if (op === "write") return ["ok", value];
    if (op === "append") return ["ok", [...(state ?? []), value]];
    if (op === "cas") return sameJson(state, value[0]) ? [true, value[1]] : [false, state];
    throw new Error(`the default model knows read, write, append and cas, but not "${op}"`);
  },
};

function sequentialModelOf(model: KeyModel): SequentialModel<LabData> {
  return {
    name: "lab",
    initial: model.initial,
    isPartitioned: true,
    step(state, operation) {
      const [result = null, next = null] = model.apply(state, operation.op, operation.value);
      return !isCompleted(operation) || sameJson(result as LabData, operation.result) ? next : undefined;
    },
    keyOf: canonical,
    isObservation: ({ op }) => model === KEY_VALUE && op === "read",
    explainsNothing: ({ op }) => model === KEY_VALUE && op === "read",
    describe: canonical,
  };
}

export function whyNotLinearizable(
  operations: readonly LabOperation[],
  show: (term: Term) => string,
  model: KeyModel = KEY_VALUE,
): string | undefined {
  const history = operations.map(
    ({ callMs, returnMs, ...rest }): Operation => ({
      ...rest,
      call: callMs,
      ...(returnMs !== undefined && { return: returnMs }),
    }),
  );
  const verdict = decide(history, sequentialModelOf(model), { stepsMax: STEPS_MAX });
  if (verdict.kind === "linearizable") return undefined;
  if (verdict.kind === "undecided")
    return `The checker could not decide whether the ${verdict.of} operations on ${verdict.key} are linearizable. Too many of them overlap or never got an answer.`;
  const { client, op, key, value, result, return: returnMs } = verdict.evidence.operation;
  // In a wrapper, a list is not taken for a tuple.
  const plain = (term: Term): string => show([term]).slice(1, -1);
  const possible = verdict.evidence.states.flatMap((text) => {
    const state = parsed(text);
    return state === undefined ? [] : plain(model.apply(state, op, value)[0]);
  });
  const allowed = [...new Set(possible)].slice(0, RESULTS_SHOWN).join(" or ");
  const asked = `${op} of ${key}${value === null ? "" : ` with ${plain(value)}`}`;
  const but =
    allowed === ""
      ? "which no order of the operations explains"
      : `but the operations before it lead to ${allowed}`;
  return `At ${Math.round(returnMs)} ms, ${client}'s ${asked} returned ${plain(result)}, ${but}.`;
}

function parsed(text: string): Term {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
