/** The verdict on three runs of one service, seed and plan. */

import { listed } from "../../engine/base/index.ts";

/** The runs in their order: with a user's own team, with the built-in tuner, and without tuning. */
export const CONTENDERS = ["team", "builtIn", "untuned"] as const;

export type Contender = (typeof CONTENDERS)[number];

export const CONTENDER_TITLES: Readonly<Record<Contender, string>> = {
  team: "Your agents",
  builtIn: "Built-in tuner",
  untuned: "No tuning",
};

const SUBJECTS: Readonly<Record<Contender, string>> = {
  team: "your agents",
  builtIn: "the built-in tuner",
  untuned: "the run without tuning",
};

export const WITHOUT_BUILT_IN_TUNER =
  "The built-in tuner is left out, because the service fails without your agents.";

/** Two runs with equal settings differ by about this share. */
const NOISE = 0.03;

/** Whether a cost is as low as another, or above it only by noise. */
function isAsLow(cost: number, other: number): boolean {
  return cost <= other * (1 + NOISE);
}

/** Names the runs that had the fewest late or failed requests. A team that is not among them is compared with the third run too. */
export function describeVerdict(lost: Readonly<Record<Contender, number>>): string {
  const fewest = Math.min(...Object.values(lost));
  const best = CONTENDERS.filter((one) => isAsLow(lost[one], fewest));
  if (best.length === CONTENDERS.length)
    return fewest === 0
      ? "No request was late or failed in any of the three runs."
      : "All three runs had about as many late or failed requests.";
  const names = listed(best.map((one) => SUBJECTS[one]));
  const verdict = `${names.charAt(0).toUpperCase()}${names.slice(1)} had the fewest late or failed requests.`;
  const third = CONTENDERS.find((one) => one !== "team" && !best.includes(one));
  if (best.includes("team") || third === undefined) return verdict;
  const [isNoMore, isNoFewer] = [isAsLow(lost.team, lost[third]), isAsLow(lost[third], lost.team)];
  const relation = isNoMore && isNoFewer ? "about as many as" : isNoMore ? "fewer than" : "more than";
  return `${verdict} Your agents had ${relation} ${SUBJECTS[third]}.`;
}
