/** Compares what deviators and honest agents earn. It knows who deviates, and therefore moves no credits. */

import { sum } from "#beam/numeric/index.ts";
import { MECHANISM_IDS, type MechanismId } from "../names.ts";
import type { ByAgent, Economy, Settings, Submission } from "../rules/state.ts";
import { addCapital, addEarnings, updateTally, withIncentives } from "./accounts.ts";
import type { Incentives, Tally } from "./state.ts";

const OVERBID_PERCENT = 300;

/**
 * Credits and value per agent and round; null for a group that has not taken part. Each mechanism is tested against one fixed
 * deviation, and counts only its own earnings: side effects, such as the subsidy's rebate on auction prices, are not netted.
 * Honesty pays on average over seeds, in teams of six. A single run can show the opposite, above all once training has
 * converged and values are noise.
 */
export type Comparison = { readonly deviator: number | null; readonly honest: number | null };

function agentsWhere<T>(byAgent: ByAgent<T>, matches: (value: T) => boolean): readonly string[] {
  return Object.entries(byAgent)
    .flatMap(([agent, value]) => (matches(value) ? [agent] : []))
    .sort();
}

/** Misreporting and overstating have settings of their own. */
export function deviatorsOf(
  { bidPercent, conduct, deviators }: Settings,
  id: MechanismId,
): readonly string[] {
  if (id === "vcg") return agentsWhere(bidPercent, (percent) => percent !== 100);
  if (id === "staking") return agentsWhere(conduct, (one) => one === "overstate");
  return deviators[id] ?? [];
}

/** A mechanism that was not running starts with its first deviator. */
export function withDeviation(
  settings: Settings,
  id: MechanismId,
  agent: string,
  deviates: boolean,
): Settings {
  const others = deviatorsOf(settings, id).filter((other) => other !== agent);
  if (!deviates && others.length === deviatorsOf(settings, id).length) return settings;
  if (id === "vcg")
    return { ...settings, bidPercent: { ...settings.bidPercent, [agent]: deviates ? OVERBID_PERCENT : 100 } };
  if (id === "staking")
    return { ...settings, conduct: { ...settings.conduct, [agent]: deviates ? "overstate" : "honest" } };
  return {
    ...settings,
    mechanisms: { ...settings.mechanisms, [id]: settings.mechanisms[id] ?? "on" },
    deviators: { ...settings.deviators, [id]: deviates ? [...others, agent].sort() : others },
  };
}

export function compare({ agents }: Tally, deviators: readonly string[]): Comparison {
  const perRound = (deviates: boolean): number | null => {
    const group = Object.entries(agents).filter(([agent]) => deviators.includes(agent) === deviates);
    const rounds = sum(group.map(([, earnings]) => earnings.rounds));
    return rounds === 0 ? null : Math.round(sum(group.map(([, one]) => one.credits + one.value)) / rounds);
  };
  return { deviator: perRound(true), honest: perRound(false) };
}

export function isAhead({ deviator, honest }: Comparison): boolean {
  return deviator !== null && honest !== null && deviator > honest;
}

export function talliedCredits({ tallies }: Incentives, id: MechanismId): number {
  const earnings = Object.values(tallies[id] ?? {}).flatMap(({ agents }) => Object.values(agents));
  return sum(earnings.map(({ credits }) => credits));
}

export function countRound(before: Economy, submissions: readonly Submission[]): Economy {
  const count = (economy: Economy, id: MechanismId): Economy =>
    updateTally(economy, id, (tally) => {
      const agents = { ...tally.agents };
      for (const { agent } of submissions) agents[agent] = addEarnings(agents[agent], { rounds: 1 });
      const comparison = compare({ ...tally, agents }, deviatorsOf(economy.settings, id));
      const roundsAhead = tally.roundsAhead + Number(isAhead(comparison));
      return { agents, rounds: tally.rounds + 1, lastRound: economy.round, roundsAhead };
    });
  return MECHANISM_IDS.reduce(count, before);
}

/** A comparison starts again when its deviators change, so that nobody's honest past counts as deviation. */
export function withSettings(before: Economy, settings: Settings): Economy {
  const hasChanged = (id: MechanismId): boolean =>
    deviatorsOf(before.settings, id).join() !== deviatorsOf(settings, id).join();
  const restart = (economy: Economy, id: MechanismId): Economy => {
    const { incentives } = economy;
    const { [id]: _cleared, ...tallies } = incentives.tallies;
    const hasFund = incentives.capital[id] !== undefined;
    return withIncentives(hasFund ? addCapital(economy, id, -talliedCredits(incentives, id)) : economy, {
      tallies,
    });
  };
  return MECHANISM_IDS.filter(hasChanged).reduce(restart, { ...before, settings });
}
