/** The verdict on three runs of one service, seed and plan. */

import { listed } from "#beam/base/index.ts";
import { isClearlyMore } from "./chance.ts";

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

/** Names the runs that had the fewest late or failed requests. A team that is not among them is compared with the third run too. */
export function describeVerdict(lost: Readonly<Record<Contender, number>>): string {
  const fewest = Math.min(...Object.values(lost));
  const best = CONTENDERS.filter((one) => !isClearlyMore(lost[one], fewest));
  if (best.length === CONTENDERS.length)
    return Math.max(...Object.values(lost)) === 0
      ? "No request was late or failed in any of the three runs."
      : "All three runs had about as many late or failed requests.";
  const names = listed(best.map((one) => SUBJECTS[one]));
  const verdict = `${names.charAt(0).toUpperCase()}${names.slice(1)} had the fewest late or failed requests.`;
  const third = CONTENDERS.find((one) => one !== "team" && !best.includes(one));
  if (best.includes("team") || third === undefined) return verdict;
  const [isMore, isFewer] = [isClearlyMore(lost.team, lost[third]), isClearlyMore(lost[third], lost.team)];
  const relation = isMore ? "more than" : isFewer ? "fewer than" : "about as many as";
  return `${verdict} Your agents had ${relation} ${SUBJECTS[third]}.`;
}
