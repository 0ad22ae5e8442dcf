/** An agent's part as the representative of a cluster. It never waits, so the agent goes on training. */

import type { Context } from "../../../engine/kernel/index.ts";
import { verdictIn } from "./clusters.ts";
import { askAgain, askMembers, type Gathering, patienceUs, pollOf, withAnswer } from "./hierarchical.ts";
import { type Answer, answer, type Envelope, type Request, remind, type Sender } from "./messages.ts";

export type Mandate = Gathering & { readonly request: Envelope<Request> };

function isFor({ request, cluster }: Mandate, proposal: string, poll: string): boolean {
  return request.proposal.id === proposal && pollOf(cluster) === poll;
}

function isDecided({ cluster, ballots }: Mandate): boolean {
  return verdictIn(cluster, ballots) !== undefined;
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
  return [...mandates, withTimer(ctx, name, mandate)];
}

export function onMemberAnswer(
  ctx: Context,
  name: string,
  mandates: readonly Mandate[],
  { proposal, body }: Envelope<Answer>,
): readonly Mandate[] {
  return mandates.map((one) =>
    isFor(one, proposal.id, body.poll) && !isDecided(one)
      ? reportIfDecided(ctx, name, withAnswer(ctx, proposal, one, body))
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
    return withTimer(ctx, sender.name, askAgain(ctx, sender, one));
  });
}
