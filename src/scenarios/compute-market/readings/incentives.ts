/** What each incentive mechanism has paid to deviators and to honest agents. The field names are a public format. */

import { type Comparison, compare, deviatorsOf, isAhead } from "../incentives/scoreboard.ts";
import type { Tally } from "../incentives/state.ts";
import { type Enforcement, MECHANISM_IDS, type MechanismId, RULES } from "../names.ts";
import type { Economy, Settings } from "../rules/state.ts";

export interface TallyReading extends Comparison, Pick<Tally, "rounds" | "agents"> {}

/**
 * An entry of `economy.incentives`: what one mechanism of `compute-market` has paid to deviators and to honest agents.
 * `holds` is also true of a mechanism that has not run, whose `checks` is 0.
 *
 * @format Run summary
 */
export interface IncentiveReading {
  readonly id: MechanismId;
  /** `off` runs the same business under a naive rule; `idle` does not run it at all. */
  readonly status: Enforcement | "idle";
  readonly deviators: readonly string[];
  /** Earnings in the rounds with and without the mechanism, since the deviators last changed; null without such a round. */
  readonly on: TallyReading | null;
  readonly off: TallyReading | null;
  /** False if the deviators are ahead with the mechanism on. Earnings under another auction say nothing about VCG. */
  readonly holds: boolean;
  readonly evidence: string;
  /** The newest round with the mechanism on, and the number of rounds that were counted either way. */
  readonly round: number;
  readonly checks: number;
  /** Rounds without the mechanism that ended with the deviators ahead, and the newest such result. */
  readonly refutations: number;
  readonly counterExample: { readonly round: number; readonly evidence: string } | null;
}

function evidenceOf(reading: Comparison | null): string {
  if (reading === null) return "No round has been settled with this mechanism.";
  const { deviator, honest } = reading;
  if (deviator === null) return `No agent deviates. An honest agent earns ${honest} credits a round.`;
  const others = honest === null ? "No agent is honest." : `An honest agent earns ${honest}.`;
  return `A deviator earns ${deviator} credits a round. ${others}`;
}

/** Undefined if the auction charges VCG prices. */
export function otherAuctionNote(auction: Settings["auction"]): string | undefined {
  if (auction === "vcg" || auction === "combinatorial") return undefined;
  return `The slot auction is not VCG: ${RULES.auction[auction]}.`;
}

export function readIncentives({ settings, incentives }: Economy): readonly IncentiveReading[] {
  return MECHANISM_IDS.map((id) => {
    const deviators = deviatorsOf(settings, id);
    const tallies = incentives.tallies[id] ?? {};
    const read = (tally: Tally | undefined): TallyReading | null =>
      tally === undefined
        ? null
        : { ...compare(tally, deviators), rounds: tally.rounds, agents: tally.agents };
    const [on, off] = [read(tallies.on), read(tallies.off)];
    const isRefuted = off !== null && isAhead(off);
    const note = id === "vcg" ? otherAuctionNote(settings.auction) : undefined;
    return {
      id,
      status: settings.mechanisms[id] ?? "idle",
      deviators,
      on,
      off,
      holds: on === null || note !== undefined || !isAhead(on),
      evidence: note === undefined ? evidenceOf(on) : `${note} ${evidenceOf(on)}`,
      round: tallies.on?.lastRound ?? 0,
      checks: (on?.rounds ?? 0) + (off?.rounds ?? 0),
      refutations: tallies.off?.roundsAhead ?? 0,
      counterExample: isRefuted ? { round: tallies.off?.lastRound ?? 0, evidence: evidenceOf(off) } : null,
    };
  });
}
