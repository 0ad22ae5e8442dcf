/**
 * Signs ballots and updates where they are sent, and verifies them where they arrive. A refused one is dropped, so the real one
 * can still count. The receiver hands its decision to its node's console, which brings it into the audit log.
 */

import type { Context } from "#beam/kernel/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import type { BallotRule } from "#mabeam/protocols/index.ts";
import type { AnswerRule } from "#mabeam/rounds/index.ts";
import { type Decided, decide, recordOf } from "./access.ts";
import { localPolicy } from "./local-policy.ts";
import { BUGS, CONSOLE, RECORD, SEND_BALLOT } from "./names.ts";
import type { AccessRequest } from "./requests.ts";
import type { Authority } from "./state.ts";
import { ballotRequest, updateRequest, withSignature } from "./statements.ts";

/** A result holds only the last round's ballots, and a session may end without one, so each is audited where it arrives. */
export const SIGNED_BALLOTS: BallotRule = {
  outgoing: (ballot, subject) => withSignature(ballot, ballotRequest(ballot, subject)),
  accepts(ctx, ballot, subject) {
    const decided = decideHere(ctx, ballotRequest(ballot, subject), subject.proposal.electorate);
    const isAllowed = decided.outcome === "allowed";
    const detail =
      subject.values === null ? decided.detail : `${decided.detail} at ${subject.values.join(", ")}`;
    report(ctx, isAllowed ? { ...decided, action: SEND_BALLOT, detail } : decided);
    return isAllowed;
  },
};

export const SIGNED_UPDATES: AnswerRule = {
  outgoing: (answer, protocol) => withSignature(answer, updateRequest(answer, protocol)),
  accepts(ctx, answer, protocol) {
    const decided = decideHere(ctx, updateRequest(answer, protocol), Object.values(localView(ctx).agents));
    report(ctx, decided);
    return decided.outcome === "allowed" || ctx.hasDefect(BUGS.ignoresUpdateCheck);
  },
};

/** No replay needs to be found here: an agent's ballot or update counts once, and only for what it names. */
function decideHere(ctx: Context, request: AccessRequest, roster: Authority["roster"]): Decided {
  const seededBug = Object.values(BUGS).find((id) => ctx.hasDefect(id));
  return recordOf(request, decide({ security: localPolicy(ctx), roster, audit: [] }, request, seededBug));
}

function report(ctx: Context, decided: Decided): void {
  const console = ctx.whereis(CONSOLE);
  if (console !== undefined) ctx.send(console, [RECORD, decided]);
}
