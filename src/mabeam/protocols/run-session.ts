/** The code of a session's process: it runs the proposal's protocol and hands the result to the engine. */

import type { Blocking, Context, Module } from "#beam/kernel/index.ts";
import type { Proposal } from "../variables/index.ts";
import { type AuctionResult, auction } from "./auction.ts";
import { SILENCE_IS_CONSENT } from "./bugs.ts";
import { type HierarchicalResult, hierarchical } from "./hierarchical.ts";
import type { Ballot } from "./messages.ts";
import { type NegotiationResult, negotiation } from "./negotiation.ts";
import { type PbftResult, pbft } from "./pbft-session.ts";
import { standBy } from "./pbft-standby.ts";
import { type RefinementResult, refinement } from "./refinement.ts";
import { type Conclusion, openSession, type Session, type SessionSpec } from "./session.ts";
import type { EngineProtocol } from "./settings.ts";
import { type WeightedResult, weighted } from "./weighted.ts";

export const PROTOCOL_SESSION = "protocol_session";

/** How a protocol came to its verdict. The Raft log keeps it with the proposal. */
export type ProtocolResult =
  WeightedResult | PbftResult | HierarchicalResult | RefinementResult | NegotiationResult | AuctionResult;

type Protocol = (ctx: Context, session: Session) => Blocking<Conclusion<ProtocolResult>>;

const RUN: Readonly<Record<EngineProtocol, Protocol>> = {
  weighted,
  pbft,
  hierarchical,
  refinement,
  negotiation,
  auction,
};

/** Undefined until a protocol has decided the proposal. */
export function resultOf({ result }: Proposal): ProtocolResult | undefined {
  return result as ProtocolResult | undefined;
}

function* run(ctx: Context, spec: SessionSpec): Blocking<never> {
  const session = openSession(ctx, spec);
  if (spec.isStandby) yield* standBy(ctx, session);
  else session.activate();
  const conclusion = yield* RUN[spec.proposal.protocol as EngineProtocol](ctx, session);
  const ballots = ctx.hasDefect(SILENCE_IS_CONSENT)
    ? withConsent(spec, conclusion.ballots)
    : conclusion.ballots;
  return session.end({ status: "decided", conclusion: { ...conclusion, ballots } });
}

function withConsent({ proposal }: SessionSpec, ballots: readonly Ballot[]): readonly Ballot[] {
  const consent = {
    decision: "accept",
    score: 0,
    reason: "no answer",
    margin: 0,
    gain: 0,
    objects: false,
  } as const;
  return proposal.electorate.map(
    ({ agent, incarnation }) =>
      ballots.find((one) => one.agent === agent) ?? { agent, incarnation, ...consent },
  );
}

export const sessionModule: Module = { name: PROTOCOL_SESSION, functions: { run } };
