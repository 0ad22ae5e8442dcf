/** Blocking client calls and operator requests. Separate from the non-blocking calls, which are all that a node's services need. */

import { type Blocking, type Context, receiveWithin } from "#beam/kernel/index.ts";
import { cast, tryCall } from "#beam/otp/index.ts";
import {
  type LocalRead,
  logTimeUs,
  type ReadOptions,
  type ReadResult,
  type Submit,
  type SubmitResult,
} from "./client.ts";
import type { Configuration } from "./entry.ts";
import { isAsWanted, type MembershipChange } from "./membership.ts";
import { outgoingCommand } from "./outgoing.ts";
import { CONSENSUS } from "./server-state.ts";

/** Extra time for the local server's reply to arrive after a request has timed out. */
const GRACE_US = 10_000;

/** How long to wait for a consensus server that is being restarted before asking for it again. */
const ABSENT_RETRY_US = 50_000;

/** Submits a command for exactly-once execution and waits for its result. */
export function* submit(ctx: Context, request: Submit): Blocking<SubmitResult> {
  const { session, sequence, timeoutUs, issuedUs = logTimeUs(ctx) } = request;
  const command = outgoingCommand(ctx, request);
  const deadlineUs = ctx.now() + timeoutUs;
  let hasReached = false;
  for (;;) {
    const leftUs = deadlineUs - ctx.now();
    if (leftUs <= 0) return ["error", hasReached ? "timeout" : "no_server"];
    const asked = ["submit", session, sequence, command, leftUs, issuedUs];
    const answer = yield* tryCall(ctx, CONSENSUS, asked, leftUs + GRACE_US);
    if (answer.ok) return resultOf(answer.value as SubmitResult, hasReached);
    if (answer.error !== "noproc") hasReached = true;
    yield* receiveWithin(Math.min(ABSENT_RETRY_US, leftUs), () => false);
  }
}

/** If a server crashed after it may have forwarded the command, a later "not forwarded" error proves nothing. */
function resultOf(result: SubmitResult, hasReached: boolean): SubmitResult {
  const isTold = result[0] === "ok" || result[1] === "stale_sequence" || result[1] === "session_expired";
  return hasReached && !isTold ? ["error", "timeout"] : result;
}

/** A linearizable read of the state machine, without a log entry. */
export function* readCurrent(ctx: Context, { by, timeoutUs }: ReadOptions): Blocking<ReadResult> {
  const deadlineUs = ctx.now() + timeoutUs;
  for (;;) {
    const leftUs = deadlineUs - ctx.now();
    if (leftUs <= 0) return ["error", "no_server"];
    const answer = yield* tryCall(ctx, CONSENSUS, ["read", by, leftUs], leftUs + GRACE_US);
    if (answer.ok) return answer.value as unknown as ReadResult;
    yield* receiveWithin(Math.min(ABSENT_RETRY_US, leftUs), () => false);
  }
}

/** The local server's state, without asking the cluster. Exits like a call when there is no local server. */
export function* readLocal(ctx: Context): Blocking<LocalRead | undefined> {
  const answer = yield* tryCall(ctx, CONSENSUS, "read");
  return answer.ok ? (answer.value as unknown as LocalRead) : undefined;
}

/** The polling interval while waiting for a membership change. */
const CHANGE_POLL_US = 50_000;

/**
 * Makes servers voters or learners (which receive the log but have no vote), or removes them, and waits until the local server
 * knows that the change is committed. Changing several voters at once uses joint consensus. After `timeout` the change may
 * still happen, and retrying is safe.
 */
export function* changeMembership(
  ctx: Context,
  { changes, timeoutUs }: { readonly changes: readonly MembershipChange[]; readonly timeoutUs: number },
): Blocking<readonly ["ok", Configuration] | readonly ["error", "timeout"]> {
  const deadlineUs = ctx.now() + timeoutUs;
  while (ctx.now() < deadlineUs) {
    const read = yield* readLocal(ctx);
    if (read?.isSettled === true && isAsWanted(read.configuration, changes))
      return ["ok", read.configuration];
    cast(ctx, CONSENSUS, ["reconfigure", changes]);
    yield* receiveWithin(CHANGE_POLL_US, () => false);
  }
  return ["error", "timeout"];
}

/** Asks the leader to hand over to the server of another node. It goes on leading if that does not succeed in time. */
export function transferLeadership(ctx: Context, to: number): void {
  cast(ctx, CONSENSUS, ["transfer_leadership", to]);
}
