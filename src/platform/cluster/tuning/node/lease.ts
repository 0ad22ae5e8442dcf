/** Gives a node's config server the agreed values of the settings, and those that it holds under the lease of a trial. */

import type { Context } from "../../../../engine/kernel/index.ts";
import { type Lease, pinsHere, setPins } from "../../../foundation/config/index.ts";
import { variableOf } from "../../../mabeam/variables/index.ts";
import { LEASE_US } from "../loop/apply-trials.ts";
import { TUNING_BUGS } from "../loop/bugs.ts";
import { type Loop, nameOf, pathOf } from "../loop/config.ts";
import { isRunning, type LoopView, type Trial, TUNING } from "../loop/state.ts";

function leasedTrial(ctx: Context, view: LoopView): Trial | undefined {
  return view[TUNING].trials.find(
    (one) => isRunning(one) && one.startedUs !== null && one.leased.includes(ctx.node),
  );
}

/** It ends by the coordinator's clock, so that an old entry grants nothing, and by this node's, in case that one is behind. */
function leaseOf(ctx: Context, loop: Loop, { changes, purpose, leaseUntilUs }: Trial): Lease {
  const values = changes.map(({ variable, value, baseValue }) => [
    pathOf(loop, variable) ?? variable,
    purpose === "holdback" ? baseValue : value,
  ]);
  const leftUs = ctx.hasDefect(TUNING_BUGS.leaseNeverExpires)
    ? 3_600_000_000
    : Math.min(LEASE_US, leaseUntilUs - ctx.systemTimeUs());
  return { values: Object.fromEntries(values), untilUs: ctx.now() + leftUs };
}

/** Returns whether the pins have changed. */
export function followLog(ctx: Context, loop: Loop, before: LoopView, view: LoopView): boolean {
  const [earlier, trial] = [leasedTrial(ctx, before), leasedTrial(ctx, view)];
  const known = view[TUNING].configured;
  const pins = pinsHere(ctx);
  const isSameLease =
    trial === undefined ? pins?.lease === null : trial.leaseUntilUs === earlier?.leaseUntilUs;
  if (isSameLease && view.variables === before.variables && known === before[TUNING].configured) return false;
  const agreed = loop.settings.flatMap(({ path }) => {
    const variable = variableOf(view, nameOf(loop, path));
    return variable === undefined ? [] : [[path, variable.value]];
  });
  const lease = isSameLease ? (pins?.lease ?? null) : trial === undefined ? null : leaseOf(ctx, loop, trial);
  setPins(ctx, { agreed: Object.fromEntries(agreed), known, lease });
  return true;
}
