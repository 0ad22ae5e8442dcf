/**
 * Writes the headline of the scenario that compares voting protocols. One protocol decides each vote, and a recount works out
 * how each of the three protocols would decide on the same ballots.
 */

import type { TopicOutcome } from "../../../../parts/picture/topic.tsx";
import { valueText } from "../../../../parts/variables/variable-values.ts";
import type { ComparedVote, CoordinationData, Recount } from "../../view/proposals/assigns.ts";
import { titleOf } from "./activity-text.ts";

type Compared = keyof Recount["verdicts"];

/** The protocols' names, in the order in which the primary button cycles through them. */
const NAMES: Readonly<Record<Compared, string>> = {
  majority: "majority",
  auction: "an auction",
  negotiation: "negotiation",
};

/** The protocol in use, and then the other two. */
export function comparedFrom({ protocol }: CoordinationData): readonly [Compared, Compared, Compared] {
  const all = Object.keys(NAMES) as Compared[];
  const at = all.indexOf(protocol as Compared);
  return [...all.slice(at), ...all.slice(0, at)] as [Compared, Compared, Compared];
}

export function protocolPhrase(protocol: Compared): string {
  return NAMES[protocol];
}

function acceptedBy(protocol: Compared, recounts: readonly Recount[]): string {
  const [first, second] = recounts.map(({ verdicts }) => verdicts[protocol] === "accepted");
  if (first === second) return first ? "both" : "neither";
  return first ? "only the first" : "only the second";
}

/** The headline; undefined while the first vote is still open. */
export function recountOutcome(
  data: CoordinationData,
  votes: readonly ComparedVote[],
): TopicOutcome | undefined {
  if (votes.length === 0)
    return {
      tone: "neutral",
      text: "Do majority, negotiation and an auction come to the same decision on the same ballots?",
    };
  const decided = votes.filter(({ recount }) => recount !== null);
  const recounts = decided.flatMap(({ recount }) => recount ?? []);
  const [{ variable = "", value } = {}] = decided.at(-1)?.changes ?? [];
  const [first] = recounts;
  if (first === undefined) return undefined;
  const [inUse, second, third] = comparedFrom(data);
  const title = titleOf(data, variable);
  const othersText = (would: (protocol: Compared) => string, short = would): string =>
    would(second) === would(third)
      ? `${NAMES[second]} and ${NAMES[third]} ${would(second)}`
      : `${NAMES[second]} ${would(second)}, and ${NAMES[third]} ${short(third)}`;
  const told = (own: string, others: string): TopicOutcome => ({
    tone: "neutral",
    text: `Under ${NAMES[inUse]} the agents ${own}; on the same ballots, ${others}.`,
  });
  if (recounts.length === 1)
    return told(
      `${first.verdicts[inUse]} ${title} ${valueText(value ?? "")}`,
      othersText((one) => `would ${first.verdicts[one] === "accepted" ? "accept" : "reject"} it`),
    );
  const inForce = data.variables.find(({ spec }) => spec.name === variable)?.value ?? "";
  const accepted = (one: Compared): string => acceptedBy(one, recounts);
  return told(
    `accepted ${accepted(inUse)} ${accepted(inUse) === "both" ? "proposals" : "proposal"}, and the ${title} is ${valueText(inForce)}`,
    othersText((one) => `would accept ${accepted(one)}`, accepted),
  );
}
