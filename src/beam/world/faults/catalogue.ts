/** The faults among a set of actions, as plain data for the dashboard and the nemesis. */

import { err, type Result } from "../../base/index.ts";
import type { Action } from "./action.ts";
import type { ActionSet } from "./action-set.ts";
import type { ActionSpec, FaultFamily, FieldSpec, TargetKind } from "./action-spec.ts";
import { parseAction } from "./parse-action.ts";

export type FaultParameter = FieldSpec;

export interface FaultFacts {
  /** The kind of its action. */
  readonly id: Action["kind"];
  readonly family: FaultFamily;
  readonly title: string;
  /** What happens, in one sentence. */
  readonly what: string;
  readonly target: TargetKind;
  readonly parameters: readonly FaultParameter[];
  /** Whether the fault accepts a duration, after which a plan ends it. */
  readonly canLast: boolean;
  readonly keywords?: readonly string[];
}

/** `isWanted` admits actions of other roles too. */
export function faultsOf(
  actions: ActionSet,
  isWanted?: (spec: ActionSpec) => boolean,
): readonly FaultFacts[] {
  return actions.specs
    .filter((spec) => spec.role === "fault" || isWanted?.(spec))
    .map(({ kind, family, title, what, target, fields, end, keywords }) => ({
      id: kind,
      family,
      title,
      what,
      target,
      parameters: fields,
      canLast: end !== undefined,
      ...(keywords && { keywords }),
    }));
}

/** The action of a fault on a target; required fields that are left out get their defaults. */
export function makeFault(
  actions: ActionSet,
  fault: FaultFacts,
  target: string,
  values: Readonly<Record<string, unknown>> = {},
): Result<Action> {
  const unknown = Object.keys(values).find((name) => !fault.parameters.some((known) => known.name === name));
  if (unknown !== undefined) return err(`${fault.id} has no parameter ${unknown}`);
  const required = fault.parameters.filter(({ isOptional }) => !isOptional);
  const initial = Object.fromEntries(required.map(({ name, initial }) => [name, initial]));
  return parseAction({ kind: fault.id, target, ...initial, ...values }, actions);
}
