/** What the Incentives page says and offers: whether cheating pays, and the next step of the comparison. */

import { pluralize } from "#beam/base/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { isAhead } from "../incentives/scoreboard.ts";
import { suggestedDeviator } from "../incentives/suggested-deviators.ts";
import type { Enforcement, MechanismId } from "../names.ts";
import { type IncentiveReading, otherAuctionNote } from "../readings/incentives.ts";
import type { IncentivesData } from "../view/assigns.ts";
import { MECHANISM_TEXT } from "./mechanism-text.ts";

export interface Step {
  readonly label: string;
  readonly actions: readonly Action[];
}

export function turn(mechanism: MechanismId | "all", enforcement: Enforcement): Action {
  return { kind: "set_mechanism", target: "world", mechanism, enforcement };
}

/** Starts the suggested agent's deviation, or ends all that there are. */
export function toggleDeviation(
  { id: mechanism, deviators }: IncentiveReading,
  agents: readonly string[],
): Step {
  const { title } = MECHANISM_TEXT[mechanism];
  if (deviators.length > 0)
    return {
      label: `${title}: let ${deviators.join(", ")} be honest`,
      actions: deviators.map((target) => ({ kind: "end_deviation", target, mechanism })),
    };
  const target = suggestedDeviator(mechanism, agents);
  return {
    label: `${title}: let ${target ?? "an agent"} cheat`,
    actions: target === undefined ? [] : [{ kind: "start_deviation", target, mechanism }],
  };
}

export function nextStep({ mechanisms, agents }: IncentivesData): Step {
  const unchallenged = mechanisms.filter(({ deviators }) => deviators.length === 0);
  if (unchallenged.length > 0)
    return {
      label: "Let agents cheat",
      actions: unchallenged.flatMap((one) => toggleDeviation(one, agents).actions),
    };
  const enforcement = mechanisms.every(({ status }) => status === "on") ? "off" : "on";
  return { label: `Turn the mechanisms ${enforcement}`, actions: [turn("all", enforcement)] };
}

/** They settle sales and audits of models. */
const MARKETPLACE: readonly MechanismId[] = ["staking", "multi_objective_allocation"];

/** Why a mechanism has no say in this run, so that its row is no evidence for or against it. */
function whyNotCounted({ auction, tradesModels }: IncentivesData, id: MechanismId): string | undefined {
  if (id === "vcg") return otherAuctionNote(auction);
  const isUnused = !tradesModels && MARKETPLACE.includes(id);
  return isUnused ? "No model is for sale, so two mechanisms are unused." : undefined;
}

export function incentivesOutcome(data: IncentivesData): TopicOutcome {
  const { progress } = data;
  const mechanisms = data.mechanisms.filter(({ id }) => whyNotCounted(data, id) === undefined);
  const notes = new Set(data.mechanisms.flatMap(({ id }) => whyNotCounted(data, id) ?? []));
  if (progress.stalledS !== null)
    return {
      tone: "bad",
      text: `No round has settled for ${progress.stalledS} s, so nobody earns anything.`,
    };
  const compared = (enforcement: Enforcement) =>
    mechanisms.flatMap(({ [enforcement]: tally }) =>
      tally === null || tally.deviator === null || tally.honest === null ? [] : [tally],
    );
  const [on, off] = [compared("on"), compared("off")];
  if (on.length + off.length === 0) {
    if (mechanisms.some(({ deviators }) => deviators.length > 0))
      return { tone: "pending", text: "The comparison needs a round with both a cheat and an honest agent." };
    const isHonest = data.mechanisms.every(({ deviators }) => deviators.length === 0);
    return {
      tone: "neutral",
      text: `${isHonest ? "Every agent is honest." : [...notes].join(" ")} Would cheating pay?`,
    };
  }
  const paying = (tallies: typeof on): string =>
    `${tallies.filter(isAhead).length} of ${pluralize(tallies.length, "case")}`;
  const parts = [
    ...(on.length > 0 ? [`${paying(on)} with the mechanism on`] : []),
    ...(off.length > 0 ? [`${paying(off)} with the mechanism off`] : []),
  ];
  const paysNow = mechanisms.some((one) => {
    const tally = one.status === "idle" ? null : one[one.status];
    return tally !== null && isAhead(tally);
  });
  const text = [`Cheating pays in ${parts.join(", and in ")}.`, ...notes].join(" ");
  return { tone: paysNow ? "warning" : "good", text };
}
