/**
 * Signs ballots and updates where they are sent, and verifies them where they arrive. A refused one is dropped, so the real one
 * can still count. The receiver hands its decision to its node's console, which brings it into the audit log.
 */

import type { Context } from "../../../engine/kernel/index.ts";
import { localView } from "../../../platform/mabeam/coordination/index.ts";
import type { BallotRule } from "../../../platform/mabeam/protocols/index.ts";
import type { AnswerRule } from "../../../platform/mabeam/rounds/index.ts";
import { type Decided, decide, recordOf } from "./access.ts";
import { localPolicy } from "./local-policy.ts";
import { CONSOLE, DEFECTS, RECORD } from "./names.ts";
import type { AccessRequest } from "./requests.ts";
import type { Authority } from "./state.ts";
import { ballotRequest, updateRequest, withSignature } from "./statements.ts";

/** An accepted ballot is audited later, when the guard verifies it again in the session's result. */
export const SIGNED_BALLOTS: BallotRule = {
  outgoing: (ballot, topic) => withSignature(ballot, ballotRequest(ballot, topic)),
  accepts(ctx, ballot, topic) {
    const decided = decideHere(ctx, ballotRequest(ballot, topic), topic.proposal.electorate);
    if (decided.outcome === "denied") report(ctx, decided);
    return decided.outcome === "allowed";
  },
};

export const SIGNED_UPDATES: AnswerRule = {
  outgoing: (answer, protocol) => withSignature(answer, updateRequest(answer, protocol)),
  accepts(ctx, answer, protocol) {
    const decided = decideHere(ctx, updateRequest(answer, protocol), Object.values(localView(ctx).agents));
    report(ctx, decided);
    return decided.outcome === "allowed" || ctx.hasDefect(DEFECTS.ignoresUpdateCheck);
  },
};

/** No replay needs to be found here: an agent's ballot or update counts once, and only for what it names. */
function decideHere(ctx: Context, request: AccessRequest, roster: Authority["roster"]): Decided {
  const defect = Object.values(DEFECTS).find((id) => ctx.hasDefect(id));
  return recordOf(request, decide({ security: localPolicy(ctx), roster, audit: [] }, request, defect));
}

function report(ctx: Context, decided: Decided): void {
  const console = ctx.whereis(CONSOLE);
  if (console !== undefined) ctx.send(console, [RECORD, decided]);
}
