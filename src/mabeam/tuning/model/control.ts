/** The vocabulary of the fast loop: the nodes' pulses, the guard's warnings, pre-approved ranges and the controller's moves. */

import { type FloatSpec, type IntegerSpec, type VariableSpec, variableOf } from "../../variables/index.ts";
import type { LiveStudy, Loop } from "./config.ts";
import type { Counted } from "./readings.ts";
import type { LoopView } from "./state.ts";

export const PULSE_US = 100_000;
/** A controlled value is proposed once it has lasted so long. Until then, the search for a gain waits. */
export const LASTED_US = 5_000_000;

/** What one node has counted for a study since its last pulse. `waitedUs` is the total latency of the answered requests. */
export type Pulse = Counted & {
  readonly arrived: number;
  readonly answered: number;
  readonly waitedUs: number;
};

/**
 * Why the guard undoes changes: a backlog grows while the latency rises, an SLO is missed, the objective has got worse,
 * a constraint is broken, or the agents' models are ruined.
 */
export type Warning = "backlog" | "slo" | "level" | "constraint" | "model";

/** What else may explain a warning: a surge that has lost no request yet, or a fault of the few nodes that show it. */
export type Doubt = "surge" | "few_nodes";

/** A variable, the direction in which it adds capacity, and how far it may go that way. */
export type Range = { readonly variable: string; readonly sign: 1 | -1; readonly bound: number };

/** A value, and the requests per second that a node has answered with it at most. */
export type Anchor = { readonly value: number; readonly capacity: number };

export type Move = {
  readonly value: number;
  /** `hand_over`: the controller has failed, and leaves the value to the trials. `cure`: they have found it. */
  readonly cause: "backlog" | "late" | "load_fell" | "hand_over" | "cure";
  /** Requests per second and node, just before the move. */
  readonly load: number;
  readonly anchor: Anchor | null;
};

export type MoveRecord = Pick<Move, "value" | "cause"> & {
  readonly variable: string;
  readonly from: number;
  readonly atUs: number;
};

export type Control = Omit<Move, "value"> &
  Pick<Range, "variable" | "sign"> & {
    /** Null once the agreed value is in force. */
    readonly value: number | null;
    /** The values before the last move, and before the first. The controller returns to `base` as the load falls. */
    readonly from: number;
    readonly base: number;
    readonly movedUs: number;
  };

const SUFFIXES = { 1: ".up_to", [-1]: ".down_to" } as const;

/** A range is agreed as a variable of its own, such as `workers.up_to`, whose value is the bound. */
export function boundName({ variable, sign }: Omit<Range, "bound">): string {
  return variable + SUFFIXES[sign];
}

/** The study's numbers that a controller could move. A feature's own list of candidates may leave out values that are unsafe. */
export function listControllable({ variables, load }: LiveStudy): readonly (FloatSpec | IntegerSpec)[] {
  return variables.flatMap(({ spec, candidates }) => (load && !candidates && "min" in spec ? spec : []));
}

/** What the variable of this name is the bound of; undefined for any other variable. */
export function parseBoundName(
  { studies }: Pick<Loop, "studies">,
  name: string,
): (Omit<Range, "bound"> & { readonly study: LiveStudy }) | undefined {
  const variable = name.slice(0, name.indexOf("."));
  const sign = ([1, -1] as const).find((one) => boundName({ variable, sign: one }) === name);
  const study = sign && studies.find((one) => listControllable(one).some((spec) => spec.name === variable));
  return study && sign && { variable, sign, study };
}

/** A bound starts at the end of its variable's limits that allows no move. */
export function specOfBound(
  { type, min, max }: FloatSpec | IntegerSpec,
  range: Omit<Range, "bound">,
): VariableSpec {
  return { name: boundName(range), type, min, max, initial: range.sign > 0 ? min : max, skippable: true };
}

/** The study's pre-approved range. Of several, the one that was agreed last counts. */
export function findApprovedRange(view: Pick<LoopView, "variables">, study: LiveStudy): Range | undefined {
  const approved = listControllable(study).flatMap(({ name: variable }) =>
    ([1, -1] as const).flatMap((sign) => {
      const known = variableOf(view, boundName({ variable, sign }));
      if (known === undefined || known.value === known.spec.initial) return [];
      return { token: known.token, range: { variable, sign, bound: Number(known.value) } };
    }),
  );
  return approved.toSorted((a, b) => b.token - a.token)[0]?.range;
}

/** The other end of a range: of the values that the variable has had, the one with the least capacity. */
export function findRangeStart(view: Pick<LoopView, "variables">, { variable, sign }: Range): number {
  const history = variableOf(view, variable)?.history ?? [];
  return sign * Math.min(...history.map(({ value }) => sign * Number(value)));
}
