/**
 * The coordinator that replaces one that lies, stalls or withholds ballots.
 *
 * It relies on nothing that the first one says. If the proposal stays open, it asks the agents for their ballots itself, and
 * takes over if the proposal is still open a timeout after they have voted. Slow agents therefore cause no replacement.
 * The first coordinator need not be stopped: every verdict needs the replicas' certificate, and the first in the log binds.
 */

import type { Blocking, Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { TICK_US } from "../coordination/index.ts";
import type { Proposal } from "../variables/index.ts";
import { STANDBY_SLEEPS } from "./bugs.ts";
import { TALLY_FACTS } from "./coordinator-lies.ts";
import { collectBallots } from "./pbft-session.ts";
import { groupOf } from "./pbft-tally.ts";
import { pause, type Session } from "./session.ts";

const TIMEOUT_MAX_US = 1_000_000;

/** A replacement takes two of these, which must leave time for the ballots and the agreement. */
export function standbyTimeoutUs({ deadlineTicks }: Proposal): number {
  return Math.min(TIMEOUT_MAX_US, Math.ceil((deadlineTicks * TICK_US) / 5));
}

/** Returns when the standby has taken over. */
export function* standBy(ctx: Context, session: Session): Blocking<void> {
  const { proposal } = session;
  const timeoutUs = standbyTimeoutUs(proposal);
  yield* pause(ctx, session, ctx.hasDefect(STANDBY_SLEEPS) ? session.leftUs() : timeoutUs);
  yield* collectBallots(ctx, session, groupOf(ctx.self.toString(), proposal), "standby's call for votes");
  yield* pause(ctx, session, timeoutUs);
  ctx.observe(TALLY_FACTS, proposal.number, { replacedUs: ctx.now() });
  record(ctx, "protocol.coordinator_replaced", { proposal: proposal.id, number: proposal.number });
  session.activate();
}
