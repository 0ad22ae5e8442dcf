/** How the picture of alert rules ranked and scored them in 0.5.0. */

import { formatCount } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type RuleRecord = NonNullable<FormerInput<"alarms">["assigns"]["record"]>;
type RuleRow = RuleRecord["rules"][number];

export function formerWords({ assigns: { record } }: FormerInput<"alarms">): FormerWords {
  if (!record) return {};
  const [best] = bestAndWorst(record.rules) ?? [];
  const description = record.rules.map((rule) => `${titleOf(rule)}: ${tallyOf(rule)}.`).join(" ");
  return {
    outcome: outcomeOf(record),
    shows: [description, ...(best ? [`${titleOf(best)}: best`] : []), "missed: still firing"],
  };
}

const countOf = ({ marks }: RuleRow, kind: RuleRow["marks"][number]["kind"]): number =>
  marks.filter((mark) => mark.kind === kind).length;
const missesOf = (rule: RuleRow): number => countOf(rule, "missed") + countOf(rule, "masked");
const mistakesOf = (rule: RuleRow): number => missesOf(rule) + countOf(rule, "false");
const titleOf = ({ measure, thresholdMs }: RuleRow): string =>
  `${measure} above ${formatCount(thresholdMs)} ms`;

const caughtOf = (rule: RuleRow): string =>
  `${countOf(rule, "detected")} of ${countOf(rule, "detected") + missesOf(rule)}`;
const falseAlarmsOf = (rule: RuleRow): string =>
  countOf(rule, "false") === 0 ? "no false alarm" : counted(countOf(rule, "false"), "false alarm");
const tallyOf = (rule: RuleRow): string => `caught ${caughtOf(rule)}, ${falseAlarmsOf(rule)}`;

/** Undefined while all rules have made equally many mistakes. */
function bestAndWorst(rules: readonly RuleRow[]): readonly [RuleRow, RuleRow] | undefined {
  const ranked = rules.toSorted(
    (a, b) => mistakesOf(a) - mistakesOf(b) || countOf(b, "detected") - countOf(a, "detected"),
  );
  const [best, worst] = [ranked[0], ranked.at(-1)];
  return best && worst && mistakesOf(best) < mistakesOf(worst) ? [best, worst] : undefined;
}

function flawOf(rule: RuleRow): string {
  if (countOf(rule, "false") >= missesOf(rule)) return `raised ${falseAlarmsOf(rule)}`;
  const cause = rule.measure === "mean" ? "fast calls keep the mean below it" : "latency seldom gets so high";
  return `missed ${missesOf(rule)}${countOf(rule, "masked") > 0 ? "" : `: ${cause}`}`;
}

function outcomeOf({ rules, incidents }: RuleRecord): string {
  const [best, worst] = bestAndWorst(rules) ?? [];
  if (best === undefined || worst === undefined) {
    const progress =
      incidents.length > 0
        ? "So far, each has made as many mistakes as the others"
        : "No server has been slow yet";
    return `Four alert rules watch how long calls take. ${progress}.`;
  }
  return `The best alert, on ${titleOf(best)}, caught ${caughtOf(best)} incidents with ${falseAlarmsOf(best)}. The one on ${titleOf(worst)} ${flawOf(worst)}.`;
}
