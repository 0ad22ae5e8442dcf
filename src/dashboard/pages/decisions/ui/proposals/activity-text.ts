/** The headline between votes: what is wrong, which values are in force, and what the agents are trying. */

import { sentenceOf } from "#analysis/narration/vote-wording.ts";
import { effectText, figureText } from "#analysis/trials/wording.ts";
import { listed, nodeName } from "#beam/base/index.ts";
import type { TopicOutcome } from "../../../../parts/picture/topic.tsx";
import { valueText } from "../../../../parts/variables/variable-values.ts";
import type { Activity, Conflict, ConflictInterest, CoordinationData } from "../../view/proposals/assigns.ts";
import { proposerText } from "./protocol-text.ts";

type Changes = Activity["trials"][number]["changes"];

export function titleOf({ variables }: CoordinationData, name: string): string {
  return variables.find(({ spec }) => spec.name === name)?.title ?? name;
}

/** "buffer size 8". */
export function valuesText(
  data: CoordinationData,
  changes: Changes,
  field: "value" | "baseValue" = "value",
): string {
  return listed(changes.map((change) => `${titleOf(data, change.variable)} ${valueText(change[field])}`));
}

/** "Changing buffer size from 16 to 8". */
export function changingText(data: CoordinationData, changes: Changes): string {
  const texts = changes.map(
    ({ variable, baseValue, value }) =>
      `${titleOf(data, variable)} from ${valueText(baseValue)} to ${valueText(value)}`,
  );
  return `Changing ${listed(texts)}`;
}

function breaksLimit({ limit, quantity }: ConflictInterest, level: number | undefined): boolean {
  return limit !== null && level !== undefined && (quantity.isMaximized ? level < limit : level > limit);
}

/** The team notices a recovery a few seconds late, so the newest measurement has the last word. */
function brokenLimitTexts({ interests, conflict }: CoordinationData): readonly string[] {
  return interests
    .filter(({ isPastLimit }) => isPastLimit)
    .flatMap(({ id, title, direction }) => {
      const side = direction === "maximize" ? "below" : "above";
      const [interest, level] = [conflict?.interests.find((one) => one.id === id), conflict?.recent[id]];
      if (interest?.limit == null || level === undefined) return `“${title}” is ${side} its limit`;
      const { name, unit } = interest.quantity;
      return breaksLimit(interest, level)
        ? `${name} is now ${figureText(level, unit)}, ${side} its limit of ${figureText(interest.limit, unit)}`
        : [];
    });
}

function isEveryValuePastLimit({ points, interests, isUntried }: Conflict): boolean {
  return (
    !isUntried &&
    points.length > 0 &&
    points.every(({ levels }) => interests.some((one) => breaksLimit(one, levels[one.id])))
  );
}

/** Who forced the change in view, and what its probation found. Undefined for any other change. */
export function forcedText(data: CoordinationData): string | undefined {
  const { shown } = data;
  if (shown?.probation === undefined || shown.withoutVote === null) return undefined;
  const deed = `${proposerText(shown.by)} forced ${valuesText(data, shown.changes)} without a vote`;
  const old = listed(shown.changes.map(({ baseValue }) => valueText(baseValue)));
  if (shown.probation !== "failed") {
    if (shown.state === "rolled_back" || shown.undoneBy) return `${deed}. It was later rolled back to ${old}`;
    return `${deed}. ${shown.isOnProbation ? "It is on probation: harm rolls it back" : "It was kept after its probation"}`;
  }
  const { pooled, quantity } = shown.search?.evidence.findLast(({ verdict }) => verdict === "harmful") ?? {};
  const figures = pooled && quantity ? ` (${quantity.name} ${effectText(pooled, quantity.unit)})` : "";
  return `${deed}. It did harm${figures}, so its probation ${shown.state === "rolled_back" ? "rolled" : "is rolling"} it back to ${old}`;
}

function inForceText({ conflict, variables }: CoordinationData): string {
  const subjects = variables.filter(({ spec }) => conflict?.variables.includes(spec.name));
  return listed(subjects.map(({ title, value }) => `${title} is ${valueText(value)}`));
}

/** "The agents are trying batch size 3 on n1 and n2". Undefined between trials. */
function tryingText(data: CoordinationData): string | undefined {
  const [first, ...others] = data.activity?.trials.filter(({ verdict }) => verdict === null) ?? [];
  if (first === undefined) return undefined;
  if (others.length > 0) return `The agents are trying ${others.length + 1} values at once`;
  return `The agents are trying ${valuesText(data, first.changes)} on ${listed(first.leased.map(nodeName))}`;
}

/** The headline while something is wrong, or no vote is drawn. Undefined while it belongs to a vote. */
export function activityOutcome(data: CoordinationData): TopicOutcome | undefined {
  const { activity, conflict } = data;
  if (conflict?.isOrderPending)
    return {
      tone: "pending",
      text: "Your change is on its way to the Raft log, and takes effect as the run goes on.",
    };
  const { missed = [], trials = [], isUrgent = false } = activity ?? {};
  const [forced, trying] = [forcedText(data), tryingText(data)];
  const past = conflict?.isCure ? [] : brokenLimitTexts(data);
  const isQuiet = activity === null || (!isUrgent && past.length === 0);
  if (conflict ? isQuiet && (conflict.hasVote || forced) : !isUrgent && trials.length === 0) return undefined;
  const isStuck = past.length > 0 && conflict?.outdatedBy === null && isEveryValuePastLimit(conflict);
  const problem =
    missed.length > 0
      ? `The cluster misses its objective for ${listed(missed.map((title) => title.toLowerCase()))}`
      : isUrgent
        ? "The nodes miss an objective"
        : past.join(", and ");
  const resting = data.variables.some(({ isControlled }) => isControlled)
    ? "The controller follows the load, within the range that the agents approved"
    : "The agents vote when a trial finds a better value";
  const sentences = [
    forced,
    problem || inForceText(data),
    isStuck && !isUrgent ? "No tried value keeps every limit" : (trying ?? resting),
  ];
  return {
    tone: isUrgent ? "warning" : trying ? "pending" : "neutral",
    text: sentences.flatMap((text) => (text ? sentenceOf(text) : [])).join(" "),
  };
}
