/**
 * The economy as a state machine on the platform's Raft log.
 *
 * Invariant: a round is one entry, so its payments, slots and contracts take effect together or not at all. Only the round
 * after the last settled one is applied, so a retry, or the same round from two leaders, moves nothing twice.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { countRound, withDeviation, withSettings } from "../incentives/scoreboard.ts";
import { beginRound, settleMechanisms } from "../incentives/settle.ts";
import { NO_INCENTIVES } from "../incentives/state.ts";
import { type Bugs, ECONOMY, type MechanismId } from "../names.ts";
import { fund, OPENING_LEDGER } from "./ledger.ts";
import { runMarketplace } from "./marketplace.ts";
import { placeBet, resolvePredictions } from "./predictions.ts";
import { runResale } from "./resale.ts";
import { bookAuction } from "./slot-auction.ts";
import type { Bet, Economy, Resolution, Settings, Submission } from "./state.ts";

export type ClosedRound = {
  readonly kind: "settle";
  readonly round: number;
  readonly closedUs: number;
  readonly submissions: readonly Submission[];
  readonly auction: Economy["auction"];
  readonly resolutions: readonly Resolution[];
  readonly bugs: Bugs;
};

export type Command =
  | ClosedRound
  | { readonly kind: "configure"; readonly changes: Partial<Settings> }
  | {
      readonly kind: "deviate";
      readonly agent: string;
      readonly mechanism: MechanismId;
      readonly deviates: boolean;
    }
  | {
      readonly kind: "bet";
      readonly proposal: number;
      readonly question: string;
      readonly bet: Omit<Bet, "index">;
    };

export function openEconomy(settings: Settings): Economy {
  return {
    round: 0,
    closedUs: 0,
    settings,
    ledger: OPENING_LEDGER,
    traders: {},
    auction: { rule: settings.auction, supply: settings.slots, isFree: false, results: [] },
    slotsIssued: 0,
    session: { rule: settings.exchange, orders: [], trades: [] },
    maker: { inventory: 0, price: 0 },
    lastId: 0,
    listings: [],
    isGated: true,
    contracts: [],
    closed: [],
    sales: 0,
    procurement: null,
    predictions: [],
    incentives: NO_INCENTIVES,
  };
}

function settle(before: Economy, closed: ClosedRound): Economy {
  const { round, closedUs, submissions, bugs } = closed;
  if (round !== before.round + 1) return before;
  const funded = submissions.map(({ agent }) => agent).reduce(fund, { ...before, round, closedUs });
  const allocated = runResale(bookAuction(beginRound(funded), closed.auction), bugs);
  const traded = resolvePredictions(runMarketplace(allocated, submissions, bugs), closed.resolutions, bugs);
  return countRound(settleMechanisms(traded, before, submissions, bugs), submissions);
}

function configure(settings: Settings, changes: Partial<Settings>): Settings {
  const bidPercent = { ...settings.bidPercent, ...changes.bidPercent };
  const mechanisms = { ...settings.mechanisms, ...changes.mechanisms };
  return {
    ...settings,
    ...changes,
    bidPercent,
    mechanisms,
    conduct: { ...settings.conduct, ...changes.conduct },
  };
}

/** The same object if the command changes nothing. */
export function applyCommand(economy: Economy, command: Command | undefined, index: number): Economy {
  switch (command?.kind) {
    case "settle":
      return settle(economy, command);
    case "configure":
      return withSettings(economy, configure(economy.settings, command.changes));
    case "deviate":
      return withSettings(
        economy,
        withDeviation(economy.settings, command.mechanism, command.agent, command.deviates),
      );
    case "bet":
      return placeBet(
        economy,
        { proposal: command.proposal, question: command.question },
        { ...command.bet, index },
      );
    default:
      return economy;
  }
}

/** Its commands are `[ECONOMY, Command]`, and its notices `[ECONOMY, Economy]`. */
export function createEconomyMachine(settings: Settings): StateMachine<Term> {
  return {
    name: ECONOMY,
    initial: openEconomy(settings),
    apply(before, { command, index }) {
      const state = applyCommand(before as Economy, (command as readonly Term[])[1] as Command, index);
      if (state === before) return { state, answer: "ignored", notices: [] };
      return { state, answer: "ok", notices: [[ECONOMY, state]] };
    },
  };
}

/** The economy's part of the platform's replicated state; undefined in a scenario without one. */
export function economyIn(replicated: unknown): Economy | undefined {
  return (replicated as { readonly [ECONOMY]?: Economy } | undefined)?.[ECONOMY];
}
