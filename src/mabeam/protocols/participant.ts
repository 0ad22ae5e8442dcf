/**
 * An agent's part in protocol sessions. The agent does the measuring; this file says what to measure and who gets the
 * ballots.
 *
 * Invariant: an agent measures given values once for a proposal, so every attempt and every repeated request gets the same ballot.
 */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import type { Proposal } from "../variables/index.ts";
import { sentClaim, tagFor } from "./ballot-rules.ts";
import { behaviourOf, contradicting, DELAY_US, reportedProfile } from "./byzantine.ts";
import { indexElectors } from "./electorate.ts";
import {
  type Answer,
  answer,
  type Ballot,
  type Envelope,
  keyOfValues,
  PROTOCOL,
  type Profile,
  type Request,
  stateOf,
  unseal,
  type Values,
  valuesOf,
} from "./messages.ts";
import { onPbftInput, type Seat } from "./pbft-replica.ts";
import { type Mandate, onAskAgain, onDelegate, onKeepAlive, onMemberAnswer } from "./representative.ts";

type Measure = Envelope<Request & { readonly type: "measure" }>;

type Cast = Pick<Proposal, "id" | "number"> & { readonly values: string; readonly ballot: Ballot };

export type Participant = {
  readonly cast: readonly Cast[];
  /** Requests whose measurements are not all done. */
  readonly waiting: readonly Measure[];
  readonly mandates: readonly Mandate[];
  readonly seats: readonly Seat[];
};

export const NEW_PARTICIPANT: Participant = { cast: [], waiting: [], mandates: [], seats: [] };

/** The agent as it is now. */
export interface Self {
  readonly name: string;
  readonly incarnation: number;
  readonly profile: Profile;
}

export interface Turn {
  readonly participant: Participant;
  /** Each with the values to measure in place of the proposed ones. Hand the ballots to `onMeasured`. */
  readonly toMeasure: readonly Proposal[];
}

/** Ballots on this many closed proposals are kept, to show votes that came too late. */
const CLOSED_KEPT = 5;

export function isProtocolMessage(message: Term): boolean {
  return isTagged(message, PROTOCOL);
}

export function onProtocolMessage(ctx: Context, self: Self, before: Participant, message: Term): Turn {
  const { name } = self;
  const participant = withoutClosed(ctx, before);
  const { mandates, seats } = participant;
  const turn = (change: Partial<Participant>): Turn => ({
    participant: { ...participant, ...change },
    toMeasure: [],
  });
  const envelope = unseal(ctx, name, message);
  if (envelope === undefined || !takesPart(ctx, self, envelope.proposal)) return turn({});
  const { proposal, body, isLate } = envelope;
  if (body.type === "pbft") return turn({ seats: onPbftInput(ctx, { proposal, name }, seats, body) });
  const behaviour = behaviourOf(ctx, name);
  const isHeldBack = behaviour === "delayed" && isLate === undefined;
  if (isHeldBack) ctx.sendAfter(DELAY_US, ctx.self, [PROTOCOL, { ...envelope, isLate: true }]);
  if (isHeldBack || behaviour === "silent") return turn({});
  switch (body.type) {
    case "ask_again":
      return turn({ mandates: onAskAgain(ctx, { proposal, name }, mandates, body.poll) });
    case "keep_alive":
      if (participant.waiting.some((request) => request.proposal.id === proposal.id))
        onKeepAlive(ctx, { proposal, name }, mandates, body.poll);
      return turn({});
    case "profile":
      answer(
        ctx,
        name,
        { ...envelope, body },
        {
          ballots: [],
          profile: sentClaim(ctx, reportedProfile(behaviour, self.profile), {
            proposal,
            agent: name,
            values: null,
          }),
        },
      );
      return turn({});
    case "delegate":
      return turn({ mandates: onDelegate(ctx, name, mandates, { ...envelope, body }) });
    case "answer":
      return turn({ mandates: onMemberAnswer(ctx, name, mandates, envelope as Envelope<Answer>) });
    case "measure":
      return onMeasure(ctx, self, participant, { ...envelope, body });
  }
}

/** A restarted agent has no say in a proposal that was opened before. */
function takesPart(ctx: Context, { name, incarnation }: Self, proposal: Proposal): boolean {
  const isElector = indexElectors(proposal.electorate).byAgent.get(name)?.incarnation === incarnation;
  return isElector && stateOf(ctx, proposal) === "open";
}

function withoutClosed(ctx: Context, { cast, waiting, mandates, seats }: Participant): Participant {
  const isOpen = (proposal: Pick<Proposal, "id" | "number">): boolean => stateOf(ctx, proposal) === "open";
  const newest = Math.max(0, ...cast.map(({ number }) => number));
  return {
    cast: cast.filter((one) => one.number > newest - CLOSED_KEPT || isOpen(one)),
    waiting: waiting.filter(({ proposal }) => isOpen(proposal)),
    mandates: mandates.filter(({ request }) => isOpen(request.proposal)),
    seats: seats.filter(({ proposal }) => isOpen(proposal)),
  };
}

function onMeasure(ctx: Context, self: Self, participant: Participant, request: Measure): Turn {
  const { proposal, body, replyTo } = request;
  const missing = body.candidates.filter((values) => ballotOn(participant, proposal, values) === undefined);
  const others = participant.waiting.filter(
    (one) => one.replyTo !== replyTo || one.proposal.id !== proposal.id || one.body.poll !== body.poll,
  );
  const toMeasure = missing.map((values) => {
    const changes = proposal.changes.map((change, at) => ({ ...change, value: values[at] ?? change.value }));
    return { ...proposal, changes };
  });
  return {
    participant: answerReady(ctx, self, { ...participant, waiting: [...others, request] }),
    toMeasure,
  };
}

export function onMeasured(
  ctx: Context,
  self: Self,
  participant: Participant,
  { proposal, ballot }: { readonly proposal: Proposal; readonly ballot: Ballot },
): Participant {
  const { id, number } = proposal;
  const cast = [...participant.cast, { id, number, values: keyOfValues(valuesOf(proposal)), ballot }];
  return answerReady(ctx, self, { ...participant, cast });
}

function answerReady(ctx: Context, { name }: Self, participant: Participant): Participant {
  const waiting = participant.waiting.filter((request) => {
    const { proposal, body } = request;
    const ballots = body.candidates.flatMap((values) => ballotOn(participant, proposal, values) ?? []);
    if (ballots.length < body.candidates.length) return true;
    const sent = (ballot: Ballot, at: number): Ballot =>
      sentClaim(ctx, ballot, { proposal, agent: name, values: body.candidates[at] ?? null });
    const send = (claims: readonly Ballot[]): void => {
      const tag = tagFor(ctx, proposal, claims[0]);
      answer(ctx, name, request, { ballots: claims, ...(tag !== undefined && { tag }) });
    };
    send(ballots.map(sent));
    if (behaviourOf(ctx, name) === "equivocating") send(ballots.map(contradicting).map(sent));
    return false;
  });
  return { ...participant, waiting };
}

/** The ballot that the agent has cast on these values, by default those that the proposal has now. */
export function ballotOn(
  participant: Participant | undefined,
  proposal: Proposal,
  values: Values = valuesOf(proposal),
): Ballot | undefined {
  const key = keyOfValues(values);
  return participant?.cast.find((one) => one.id === proposal.id && one.values === key)?.ballot;
}
