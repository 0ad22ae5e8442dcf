/** Says when Krum or Multi-Krum has too few clients for its guarantee. It reads the run, so it adds no event to it. */

import type { Node } from "#beam/kernel/index.ts";
import { readTeam } from "#mabeam/platform/index.ts";
import type { FederatedParameters } from "./feature.ts";
import { krumTolerance, updatesNeeded } from "./model/aggregators.ts";
import type { ShortRounds } from "./model/federation.ts";
import type { Aggregator } from "./model/names.ts";
import { teamSizeOf } from "./model/team-size.ts";
import { readFederation } from "./readings.ts";

/** First about the rule and the team as they are now, then about the rounds so far. */
export function krumWarnings(nodes: readonly Node[], parameters: FederatedParameters): readonly string[] {
  const { agreed } = readFederation(nodes);
  const rule = agreed?.settings.aggregator ?? (parameters.aggregator as Aggregator);
  const assumed = Number(parameters.assumedAttackers);
  const members = readTeam(nodes).roster.filter(({ desired }) => desired !== "retired");
  const clients = agreed === undefined ? teamSizeOf(parameters) : members.length;
  const short = agreed?.value.shortRounds;
  return [
    ...(clients < updatesNeeded(rule, assumed) ? [tooFewClients(rule, clients, assumed)] : []),
    ...(short === undefined ? [] : [tooFewUpdates(short, assumed)]),
  ];
}

function tooFewClients(rule: Aggregator, clients: number, assumed: number): string {
  const fix = clients < 3 ? "Add agents" : `Add agents, or set assumedAttackers to ${krumTolerance(clients)}`;
  return `Too few clients: ${requirement(rule, assumed)}, but the federation has ${clients}, so it tolerates ${attackers(krumTolerance(clients))}. ${fix}.`;
}

function tooFewUpdates({ count, last: { round, rule, updates } }: ShortRounds, assumed: number): string {
  const which = count === 1 ? `round ${round}` : `${count} rounds, last in round ${round}`;
  return `Too few updates in ${which}: ${requirement(rule, assumed)}, but ${updates} answered in time, so it tolerated ${attackers(krumTolerance(updates))}.`;
}

function requirement(rule: Aggregator, assumed: number): string {
  const name = rule === "krum" ? "Krum" : "Multi-Krum";
  return `${name} needs ${updatesNeeded(rule, assumed)} clients against ${attackers(assumed)} (twice the attackers, plus 3)`;
}

function attackers(count: number): string {
  return count === 1 ? "1 attacker" : `${count || "no"} attackers`;
}
