/** Gives a node's config server the agreed values of the settings, and those that it holds under the lease of a trial. */

import type { Context } from "../../../../engine/kernel/index.ts";
import { type Lease, pinsHere, setPins } from "../../../foundation/config/index.ts";
import { variableOf } from "../../../mabeam/variables/index.ts";
import { LEASE_US } from "../../../tuning/log/index.ts";
import {
  areCurrent,
  holdsLease,
  isOverridden,
  type Loop,
  type LoopView,
  loopOf,
  nameOf,
  pathOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
} from "../../../tuning/model/index.ts";

/** A winner in an outage keeps the rest of its lease for the vote, because a moment on the old values would fill the queues again. */
function awaitsVote(view: LoopView, { isWide, verdict, basis, leaseUntilUs }: Trial): boolean {
  const isWinner = isWide === true && verdict === "better";
  return isWinner && areCurrent(view, basis) && view[TUNING].nowUs < leaseUntilUs;
}

function leasedTrial(ctx: Context, view: LoopView): Trial | undefined {
  return view[TUNING].trials.findLast(
    (one) => (holdsLease(one) || awaitsVote(view, one)) && one.leased.includes(ctx.node),
  );
}

/**
 * An old entry must grant nothing, so a lease ends by the coordinator's clock. Renewals that come at the pace at which they
 * were written are no replay, and count in full however far the clocks are apart.
 */
function leaseOf(ctx: Context, loop: Loop, trial: Trial, earlier: Trial | undefined): Lease {
  const { number, changes, purpose, leaseUntilUs } = trial;
  const passedUs = ctx.now() - (pinsHere(ctx)?.lease?.renewedUs ?? ctx.now());
  const isPaced = earlier?.number === number && 2 * passedUs >= Math.abs(leaseUntilUs - earlier.leaseUntilUs);
  const values = changes.map(({ variable, value, baseValue }) => [
    pathOf(loop, variable) ?? variable,
    purpose === "holdback" ? baseValue : value,
  ]);
  const leftUs = ctx.hasDefect(TUNING_BUGS.leaseNeverExpires)
    ? 3_600_000_000
    : Math.min(LEASE_US, isPaced ? LEASE_US : leaseUntilUs - ctx.systemTimeUs());
  return { values: Object.fromEntries(values), renewedUs: ctx.now(), untilUs: ctx.now() + leftUs };
}

/** Returns whether the pins have changed. */
export function followLog(ctx: Context, before: LoopView, view: LoopView, index: number): boolean {
  const loop = loopOf(ctx);
  const [earlier, trial] = [leasedTrial(ctx, before), leasedTrial(ctx, view)];
  const known = view[TUNING].configured;
  const pins = pinsHere(ctx);
  // After a restart the server may be shown an older state, while the node's Raft server replays its log.
  if (pins !== undefined && index < pins.index) return false;
  const isSameLease =
    trial === undefined ? pins?.lease === null : trial.leaseUntilUs === earlier?.leaseUntilUs;
  if (isSameLease && view.variables === before.variables && known === before[TUNING].configured) return false;
  const agreed = loop.settings.flatMap(({ path }) => {
    const variable = variableOf(view, nameOf(loop, path));
    return variable === undefined ? [] : [[path, variable.value]];
  });
  const lease = isSameLease
    ? (pins?.lease ?? null)
    : trial === undefined
      ? null
      : leaseOf(ctx, loop, trial, earlier);
  const adopted = Object.entries(known).filter(
    ([path]) => !isOverridden(view[TUNING], path, variableOf(view, nameOf(loop, path))?.version),
  );
  setPins(ctx, { index, agreed: Object.fromEntries(agreed), known: Object.fromEntries(adopted), lease });
  return true;
}
