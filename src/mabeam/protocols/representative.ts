/** An agent's part as the representative of a cluster. It never waits, so the agent goes on training. */

import type { Context } from "#beam/kernel/index.ts";

import {
  askAgain,
  askMembers,
  type Gathering,
  hasAnswered,
  PATIENCE_PER_LEVEL_US,
  patienceUs,
  pollOf,
  withAnswer,
} from "./hierarchical.ts";
import { type Answer, answer, type Envelope, type Request, remind, type Sender } from "./messages.ts";

/** What the trace calls the message. */
export const KEEP_ALIVE = "still measuring";
/** Two in each period of patience, so that one may be late. */
const KEEP_ALIVE_US = PATIENCE_PER_LEVEL_US / 2;

export type Mandate = Gathering & { readonly request: Envelope<Request> };

function isFor({ request, cluster }: Mandate, proposal: string, poll: string): boolean {
  return request.proposal.id === proposal && pollOf(cluster) === poll;
}

function isDecided(mandate: Mandate): boolean {
  return hasAnswered(mandate.cluster, mandate, mandate.request.proposal);
}

function reportIfDecided(ctx: Context, name: string, mandate: Mandate): Mandate {
  if (isDecided(mandate)) answer(ctx, name, mandate.request, { ballots: mandate.ballots });
  return mandate;
}

function withTimer(ctx: Context, name: string, mandate: Mandate): Mandate {
  const sender = { proposal: mandate.request.proposal, name };
  remind(ctx, sender, patienceUs(mandate), { type: "ask_again", poll: pollOf(mandate.cluster) });
  return mandate;
}

/** A cluster that the agent represents already gets a new receiver for its report. */
export function onDelegate(
  ctx: Context,
  name: string,
  mandates: readonly Mandate[],
  request: Envelope<Request & { readonly type: "delegate" }>,
): readonly Mandate[] {
  const { proposal, body } = request;
  const known = mandates.find((one) => isFor(one, proposal.id, pollOf(body.cluster)));
  if (known !== undefined)
    return mandates.map((one) => (one === known ? reportIfDecided(ctx, name, { ...one, request }) : one));
  const mandate: Mandate = { request, cluster: body.cluster, attempt: body.attempt, ballots: [] };
  askMembers(ctx, { proposal, name }, mandate);
  remind(ctx, { proposal, name }, KEEP_ALIVE_US, { type: "keep_alive", poll: pollOf(body.cluster) });
  return [...mandates, withTimer(ctx, name, mandate)];
}

export function onMemberAnswer(
  ctx: Context,
  name: string,
  mandates: readonly Mandate[],
  { proposal, body, from }: Envelope<Answer>,
): readonly Mandate[] {
  return mandates.map((one) =>
    isFor(one, proposal.id, body.poll) && !isDecided(one)
      ? reportIfDecided(ctx, name, withAnswer(ctx, proposal, one, { ...body, from }))
      : one,
  );
}

export function onAskAgain(
  ctx: Context,
  sender: Sender,
  mandates: readonly Mandate[],
  poll: string,
): readonly Mandate[] {
  return mandates.map((one) => {
    if (!isFor(one, sender.proposal.id, poll) || isDecided(one)) return one;
    // Between interests, the ballots that it has count without the others.
    if (sender.proposal.hasInterests && one.ballots.length > 0)
      answer(ctx, sender.name, one.request, { ballots: one.ballots });
    return withTimer(ctx, sender.name, askAgain(ctx, sender, one));
  });
}

/**
 * Called while the representative itself is still measuring, as its members then are too. Once it has voted, a cluster that
 * stays undecided is better served by another representative.
 */
export function onKeepAlive(ctx: Context, sender: Sender, mandates: readonly Mandate[], poll: string): void {
  const request = mandates.find((one) => isFor(one, sender.proposal.id, poll) && !isDecided(one))?.request;
  if (request === undefined) return;
  answer(
    ctx,
    sender.name,
    { ...request, body: { ...request.body, answerKind: KEEP_ALIVE } },
    { ballots: [] },
  );
  remind(ctx, sender, KEEP_ALIVE_US, { type: "keep_alive", poll });
}
