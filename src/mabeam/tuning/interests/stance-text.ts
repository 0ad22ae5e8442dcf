/** An interest's measured change and its vote, in words. */

import type { Stance } from "../../variables/index.ts";
import { type Effect, goalText, type Interest } from "../model/index.ts";

/** A value of the interest's metric, with its unit and three significant digits. */
export function levelText({ goal }: Interest, value: number): string {
  const { unit, scale } = goalText(goal);
  const figure = Number((scale * value).toPrecision(3));
  return ["", "%", "×"].includes(unit) ? `${figure}${unit}` : `${figure} ${unit}`;
}

/** The name of the interest's metric. A rate is that of one node, unlike the cluster's total on Telemetry, so its name says that. */
export function metricText({ goal }: Interest): string {
  const { name, unit } = goalText(goal);
  if (goal.statistic === "rate") return `${name} per node`;
  return goal.statistic === "ratio" && unit !== "%" ? goal.key : name.replace(/^mean /, "");
}

/** "headroom falls from 3.9× to 2.1×". */
export function effectText(
  interest: Interest,
  { current, candidate }: Pick<Effect, "current" | "candidate">,
): string {
  const name = metricText(interest);
  const [from, to] = [levelText(interest, current), levelText(interest, candidate)];
  return from === to
    ? `${name} stays at ${from}`
    : `${name} ${candidate < current ? "falls" : "rises"} from ${from} to ${to}`;
}

/** The reasons for accepting the two kinds of proposal that have no trial. */
export const REASONS_WITHOUT_TRIAL = {
  range: "the range is not known to push this interest past its limit",
  in_force: "the controller has kept this value in force, within the pre-approved range",
} as const;

/** The reason that the interest's agents give with their votes. */
export function stanceText(interest: Interest, { cause, current, candidate, limit }: Stance): string {
  if (cause === "slo") return "it improves a missed service-level objective, which comes first";
  if (cause === "range" || cause === "in_force") return REASONS_WITHOUT_TRIAL[cause];
  if (cause === "harm") return "it did harm in its trial";
  if (current === null || candidate === null) return "not affected: the trial had no events of this interest";
  const change = effectText(interest, { current, candidate });
  const bound = `the limit of ${levelText(interest, limit ?? 0)}`;
  const [within, past] = interest.goal.isMaximized ? ["above", "below"] : ["below", "above"];
  const isPast =
    (candidate - (limit ?? 0)) * (interest.goal.isMaximized ? -1 : 1) > 0 &&
    levelText(interest, candidate) !== levelText(interest, limit ?? 0);
  switch (cause) {
    case "gain":
    case "loss":
      return change;
    case "restored":
      return `${change}, back ${within} ${bound}`;
    case "nearer":
      return `${change}, closer to ${bound}`;
    case "unaffected":
      return `not affected: ${change}, which is too little to tell`;
    case "accumulated":
      return `${change}, which adds to earlier small losses`;
    case "limit":
      return `${change}, ${isPast ? past : "too close to"} ${bound}`;
    case "reference":
      return `${change}, and no objective is sacrificed for another`;
  }
}
