/** The Consensus page as a figure, with the parameter `picture = log`. Without it, an embed shows the whole page. */

import type { TopicInput, TopicOutcome, TopicParts } from "../../../web/picture/contract.ts";
import type { DecisionLog } from "../view/consensus-assigns.ts";
import { crashAction } from "./consensus-actions.ts";
import { cardsOf, violatesRaft } from "./consensus-cards.ts";
import { ConsensusPicture, describeColumn } from "./consensus-picture.tsx";

function outcomeOf(log: DecisionLog, isViolated: boolean): TopicOutcome {
  if (log.story === null && log.leader !== null) {
    const newest = log.columns.findLast(({ proposal }) => proposal !== null);
    return { tone: "neutral", text: newest ? describeColumn(newest, log) : `${log.leader} is the leader.` };
  }
  const cards = cardsOf(log, isViolated);
  const last = cards.at(-1)?.tone;
  return {
    tone: last === "problem" ? "bad" : last === "good" || last === "warning" ? last : "pending",
    text: cards.map(({ title }) => title).join(" "),
  };
}

export function topicOf(input: TopicInput<"decision-log">): TopicParts | null {
  const { assigns, params, run, plan, playing, drawTimeUs } = input;
  const { log } = assigns;
  if (params["picture"] !== "log" || log === null) return null;
  const { label, inputs } = crashAction(log);
  const press = (): void => plan(inputs.map(({ atUs, action }) => ({ atUs: run.nowUs + 1 + atUs, action })));
  return {
    outcome: outcomeOf(log, violatesRaft(run)),
    action: { label, onPress: inputs.length === 0 ? undefined : press, leavesClock: true },
    picture: <ConsensusPicture {...{ log, playing, drawTimeUs }} isVertical />,
  };
}
