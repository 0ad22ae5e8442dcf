/** What a larger step has shown about a smaller one. Without it, a refused change could pass in steps too small to measure. */

import type { VariableSpec } from "../../variables/index.ts";
import type { Estimate } from "../measure/index.ts";
import type { Interest, Trial } from "../model/index.ts";
import { isNumeric, positionOf } from "../search/index.ts";
import { hasMoved } from "./positions.ts";

/** The error of a linear interpolation, as a share of its result. */
const INTERPOLATION_ERROR = 0.5;

/** The interest's loss from a change of one number, by the newest trial that spans it. Undefined if that suggests no loss. */
export function interpolatedLoss(
  earlier: readonly Trial[],
  { changes }: Pick<Trial, "changes">,
  spec: VariableSpec,
  interest: Interest,
): Estimate | undefined {
  const stepOf = ([change, other]: Trial["changes"]): readonly number[] =>
    change?.variable === spec.name && other === undefined && isNumeric(spec)
      ? [change.baseValue, change.value].map((one) => positionOf(spec, Number(one)))
      : [];
  const lengthOf = ([from = 0, to = 0]: readonly number[]): number => to - from;
  const own = stepOf(changes);
  const spanning = earlier.findLast((one) => {
    const step = stepOf(one.changes);
    const spans = own.every((at) => at >= Math.min(...step) && at <= Math.max(...step));
    return spans && one.isWide === undefined && hasMoved(one, interest);
  });
  const effect = spanning?.effects?.[interest.id];
  if (lengthOf(own) === 0 || spanning === undefined || effect?.error == null) return undefined;
  const share = lengthOf(own) / lengthOf(stepOf(spanning.changes));
  const gain = share * effect.gain;
  return gain < 0
    ? { gain, error: Math.max(Math.abs(share) * effect.error, -INTERPOLATION_ERROR * gain) }
    : undefined;
}
