/** One round: it is announced, collects sealed submissions until all are in or its time is up, and goes into the log. */

import {
  type Blocking,
  type Context,
  emit,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started, stop } from "#beam/otp/index.ts";
import type { CommandId } from "#foundation/consensus/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { agentsUp, isUndecidedOrPending, type VariablesState } from "#mabeam/variables/index.ts";
import { isDemand } from "../../auctions/index.ts";
import { isEnforced } from "../incentives/accounts.ts";
import { needsRequests } from "../incentives/settle.ts";
import { BUGS, ECONOMY } from "../names.ts";
import { SLOTS_PER_BID } from "../rules/slot-auction.ts";
import type { Economy, PricedBid, Resolution, Submission } from "../rules/state.ts";
import { submitCommand } from "./follow-log.ts";
import { calculate } from "./pricing-calculator.ts";

export const AUCTION = "auction";
export const ANNOUNCED = "announced";
export const BID = "bid";
const DEADLINE = "deadline";

const PRICING_TIMEOUT_US = 500_000;

export type Announcement = {
  readonly round: number;
  readonly auction: Pid;
  /** `auction` is the manager itself, and takes bids as calls. */
  readonly isBlocking: boolean;
  readonly sellsBundles: boolean;
  /** The incentive mechanisms expect the agent's requests. */
  readonly takesRequests: boolean;
};

/** `economy` is the state before the round. */
export type AuctionPlan = { readonly economy: Economy; readonly id: CommandId; readonly biddingUs: number };

export type OpenAuction = AuctionPlan & {
  readonly openedUs: number;
  readonly awaited: readonly string[];
  readonly submissions: readonly Submission[];
};

export function openAuction(ctx: Context, plan: AuctionPlan, isBlocking: boolean): OpenAuction {
  const agents = agentsUp(localView(ctx));
  const announcement: Announcement = {
    round: plan.economy.round + 1,
    auction: ctx.self,
    isBlocking,
    sellsBundles: plan.economy.settings.auction === "combinatorial",
    takesRequests: needsRequests(plan.economy),
  };
  for (const { agent, node } of agents) ctx.send({ name: agent, node }, [ECONOMY, ANNOUNCED, announcement]);
  ctx.sendAfter(plan.biddingUs, ctx.self, [DEADLINE, plan.id.sequence]);
  return { ...plan, openedUs: ctx.now(), awaited: agents.map(({ agent }) => agent), submissions: [] };
}

/** Takes `[BID, round, submission]`. An agent's first valid one counts, and any other message changes nothing. */
export function withBid(ctx: Context, open: OpenAuction, message: Term): OpenAuction {
  if (!isTagged(message, BID) || message[1] !== open.economy.round + 1) return open;
  const given = message[2] as Submission;
  if (!open.awaited.includes(given.agent) || !isDemand(given.bids, SLOTS_PER_BID)) return open;
  const submission = { ...given, responseMs: Math.round((ctx.now() - open.openedUs) / 1_000) };
  const awaited = open.awaited.filter((agent) => agent !== given.agent);
  return { ...open, awaited, submissions: [...open.submissions, submission] };
}

export function isDeadlineOf({ id }: OpenAuction, message: Term): boolean {
  return isTagged(message, DEADLINE) && message[1] === id.sequence;
}

/** Undefined while the vote is open. A proposal that ended without a decision, or is no longer kept, voids its market. */
function resolutionOf(view: VariablesState, proposal: number): Resolution | undefined {
  const known = view.proposals.find(({ number }) => number === proposal);
  if (known === undefined)
    return proposal > view.opened ? undefined : { proposal, outcome: "void", index: 0 };
  const decision = known.transitions[1];
  if (decision === undefined || isUndecidedOrPending(known.state)) return undefined;
  const { state, index } = decision;
  return { proposal, index, outcome: state === "accepted" || state === "rejected" ? state : "void" };
}

export function* closeAuction(ctx: Context, { economy, id, submissions }: OpenAuction): Blocking<void> {
  const round = economy.round + 1;
  const { auction: rule, slots: supply } = economy.settings;
  const bugs = Object.values(BUGS).filter((bug) => ctx.hasDefect(bug));
  const bidders = submissions.map(({ agent, values, bids, bundles }) => ({
    agent,
    values,
    bids,
    ...(bundles && { bundles }),
  }));
  const terms = { rule, supply, isFree: !isEnforced(economy, "vcg") };
  const input = { kind: "round", lot: { ...terms, bidders }, bugs } as const;
  const prices = bidders.length === 0 ? undefined : yield* calculate(ctx, input, PRICING_TIMEOUT_US);
  if (prices === undefined) {
    const reason = bidders.length === 0 ? "no agent has bid" : "the pricing calculator did not answer";
    emit(ctx, "economy.round_failed", { round, reason });
    return;
  }
  const view = localView(ctx);
  const unresolved = economy.predictions.filter(({ resolved }) => resolved === null);
  const results = bidders.map((bidder, i) => ({ ...bidder, ...(prices[i] as PricedBid) }));
  submitCommand(ctx, id, {
    kind: "settle",
    round,
    closedUs: ctx.now(),
    submissions,
    auction: { ...terms, results },
    resolutions: unresolved.flatMap(({ proposal }) => resolutionOf(view, proposal) ?? []),
    bugs,
  });
}

/** An auction in a process of its own, to which bids are cast. */
export const auctionModule: Module = defineServer<OpenAuction>(AUCTION, {
  init: (ctx, plan: AuctionPlan) => started(openAuction(ctx, plan, false)),
  handleCast(ctx, message: Term, before) {
    const open = withBid(ctx, before, message);
    return open.awaited.length === 0 ? noreply(open, { continue: "close" }) : noreply(open);
  },
  handleInfo: (_ctx, message, open) =>
    isDeadlineOf(open, message) ? noreply(open, { continue: "close" }) : noreply(open),
  *handleContinue(ctx, _step, open) {
    yield* closeAuction(ctx, open);
    return stop("normal", open);
  },
});
