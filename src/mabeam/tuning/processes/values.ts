/** The values of variables as a feature's code sees them: a structured one is data, not text. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { leasedValues } from "#foundation/config/index.ts";
import { localView } from "../../coordination/index.ts";
import { decodeValue, type Proposal, type VariableValue, variableOf } from "../../variables/index.ts";
import { controlledValues, FEATURE_VARIABLES, TUNING } from "../model/index.ts";
import { loopView } from "./node/view.ts";

export function decodedValue(ctx: Context, name: string, value: VariableValue | undefined): Term {
  const own = FEATURE_VARIABLES.valuesIn(ctx).find(({ spec }) => spec.name === name);
  return own === undefined ? value : decodeValue(own.spec, value ?? own.spec.initial);
}

/** The newest value that this node knows, or the one that it has for a live trial. Until it knows one, a feature's variable has its initial value. */
export function currentValue(ctx: Context, name: string): Term {
  const key =
    FEATURE_VARIABLES.valuesIn(ctx).find(({ spec }) => spec.name === name)?.definition.setting ?? name;
  const [leased, controlled] = [leasedValues(ctx), controlledValues(loopView(ctx)[TUNING])];
  const inForce = Object.hasOwn(controlled, name)
    ? controlled[name]
    : variableOf(localView(ctx), name)?.value;
  return decodedValue(ctx, name, Object.hasOwn(leased, key) ? leased[key] : inForce);
}

/** A proposal as voting policies get it. */
export function changesForPolicy(
  ctx: Context,
  { changes }: Proposal,
): readonly { readonly variable: string; readonly from: Term; readonly to: Term }[] {
  return changes.map(({ variable, baseValue, value }) => ({
    variable,
    from: decodedValue(ctx, variable, baseValue),
    to: decodedValue(ctx, variable, value),
  }));
}
