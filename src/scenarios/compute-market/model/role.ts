/**
 * The role of an agent in the economy: it values training, bids, and trains only in the slots that it has.
 *
 * Invariant: the log counts an agent's slots and its checkpoint counts its tasks, so no crash or move can spend a slot twice.
 * A task that a crash has lost is repeated for free.
 */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { normalCdf } from "#beam/numeric/index.ts";
import { currentRows } from "#mabeam/agents/core/index.ts";
import { runAsync, takeResult } from "#mabeam/comms/index.ts";
import {
  type AgentRole,
  type AgentState,
  canComputeNow,
  computeThen,
  modelsOf,
  roleOf,
} from "#mabeam/platform/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import { BUGS, ECONOMY } from "../names.ts";
import { LISTING_ROUNDS } from "../rules/marketplace.ts";
import { SLOTS_PER_BID } from "../rules/slot-auction.ts";
import { ANNOUNCED, type Announcement, BID } from "./auction.ts";
import { BID_TIMEOUT_US, BIDDER, type Intent } from "./bidder.ts";
import {
  DELIVERED,
  type Delivery,
  deliver,
  FETCH,
  type Fetch,
  mergePurchase,
  takeStatement,
  testDelivery,
} from "./deliveries.ts";
import { submitCommand } from "./follow-log.ts";
import { type Statement, UPDATED } from "./market-data.ts";
import { tradingOf, withTrading } from "./trading-state.ts";
import { type Valuation, valueOrders, valueTraining } from "./valuation.ts";

/** How agents get each other's models: they buy them, average them for free after each task, or not at all. */
export const SHARING = ["market", "free", "off"] as const;

/** What makes a slot valuable: the loss that it removes, or customers' orders that expire with the round. */
export const SLOT_VALUES = ["learning", "orders"] as const;

export interface RoleSetup {
  readonly slotValue: (typeof SLOT_VALUES)[number];
  readonly sample: Dataset;
  readonly sharing: (typeof SHARING)[number];
}

const MEASURED = "measured";
/** A listing can be bought until it expires, and is fetched after that round. */
const SNAPSHOTS_KEPT = LISTING_ROUNDS + 2;
/** An agent wants no more slots than it can use in this round and the next. */
const UNUSED_SLOTS_MAX = 2 * SLOTS_PER_BID;

type Measured = Valuation & Pick<Intent, "model"> & { readonly snapshot: number | null };

/** An agent that is still measuring for an earlier round answers this one with that result. */
function measure(ctx: Context, agent: AgentState, announcement: Announcement, setup: RoleSetup): AgentState {
  const trading = tradingOf(agent);
  if (trading.announcement !== null) return withTrading(agent, { announcement });
  const value = setup.slotValue === "orders" ? valueOrders : valueTraining;
  const valued = agent.isSuspended
    ? undefined
    : value(ctx, agent, currentRows(ctx, setup.sample), announcement.sellsBundles);
  // On a low battery, valuations would otherwise leave nothing for the training that they bid for.
  if (valued === undefined || !canComputeNow(ctx, agent, valued.flops)) return agent;
  // A buyer could not use a model where another role decides the weights.
  const model = setup.sharing === "market" && !roleOf(ctx).ownsModel ? ctx.now() : null;
  const snapshot = announcement.takesRequests ? ctx.now() : null;
  const id = model ?? snapshot;
  const snapshots = id === null ? [] : [...trading.snapshots, { id, models: modelsOf(agent) }];
  const waiting = withTrading(agent, { announcement, snapshots: snapshots.slice(-SNAPSHOTS_KEPT) });
  return computeThen(ctx, waiting, valued.flops, [
    ECONOMY,
    MEASURED,
    { ...valued.valuation, model, snapshot },
  ]);
}

function submit(ctx: Context, agent: AgentState, { snapshot, ...measured }: Measured): AgentState {
  const { announcement, slots, reports, reviewReports: reviews, comms } = tradingOf(agent);
  if (announcement === null) return agent;
  const wanted = Math.max(0, UNUSED_SLOTS_MAX - (slots - agent.learnt.tasks));
  const intent: Intent = {
    ...measured,
    values: measured.values.slice(0, wanted),
    ...(measured.bundles && { bundles: measured.bundles.filter((bundle) => bundle.slots <= wanted) }),
    agent: agent.spec.id,
    reports,
    forReview: snapshot === null ? null : { snapshot, reviews },
  };
  const options = { tag: BID, timeoutUs: BID_TIMEOUT_US };
  return withTrading(agent, {
    announcement: null,
    comms: runAsync(ctx, comms, [BIDDER, BID, [announcement, intent]], options),
  });
}

function onMessage(ctx: Context, message: Term, agent: AgentState, setup: RoleSetup): AgentState | undefined {
  if (!isTagged(message, ECONOMY)) {
    // A bid that failed is not repeated: the next round asks again.
    const result = takeResult(ctx, tradingOf(agent).comms, message);
    return result && withTrading(agent, { comms: result.client });
  }
  const [, kind, body] = message;
  switch (kind) {
    case ANNOUNCED:
      return measure(ctx, agent, body as Announcement, setup);
    case MEASURED:
      return submit(ctx, agent, body as Measured);
    case UPDATED:
      return takeStatement(ctx, agent, body as Statement);
    case FETCH:
      return deliver(ctx, agent, body as Fetch);
    case DELIVERED:
      return testDelivery(ctx, agent, body as Delivery, currentRows(ctx, setup.sample));
    default:
      return agent;
  }
}

export function traderRole(setup: RoleSetup): AgentRole {
  return {
    onMessage: (ctx, message, agent) => onMessage(ctx, message, agent, setup),
    mayTrain: (ctx, agent) => agent.learnt.tasks < tradingOf(agent).slots || ctx.hasDefect(BUGS.trainsUnpaid),
    echoesNext: (_ctx, agent) => tradingOf(agent).echoSlots.includes(agent.learnt.tasks + 2),
    mayShare: () => setup.sharing === "free",
    afterTask: mergePurchase,
    beforeVote(ctx, agent, ballot) {
      betOn(ctx, agent.spec.id, ballot);
      return undefined;
    },
  };
}

// An agent's bet on a proposal, from the measurement that it made for its vote.

type Ballot = Parameters<NonNullable<AgentRole["beforeVote"]>>[2];

const STAKE = 100;
const Z_95 = 1.96;

/** The chance that another agent's measurement, as noisy as its own, clears the margin that a vote in favour needs. */
function beliefOf({ evaluation, decision }: Ballot): number {
  if (evaluation === undefined || evaluation.margin === 0) return Number(decision === "accept");
  const { currentLoss, proposedLoss, margin } = evaluation;
  return normalCdf((currentLoss - proposedLoss - margin) / ((Math.SQRT2 * margin) / Z_95));
}

/** Splits the stake by its belief, as a Kelly bettor does, so the market's odds are the mean belief. */
function betOn(ctx: Context, agent: string, ballot: Ballot): void {
  if (ballot.decision === "abstain") return;
  const { number, changes } = ballot.proposal;
  const yes = Math.min(STAKE - 1, Math.max(1, Math.round(STAKE * beliefOf(ballot))));
  const question = changes.map(({ variable, value }) => `${variable} = ${value}`).join(", ");
  const bet = { agent, yes, no: STAKE - yes };
  submitCommand(
    ctx,
    { session: `bets/${agent}`, sequence: number },
    { kind: "bet", proposal: number, question, bet },
  );
}
