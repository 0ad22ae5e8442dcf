/** The outcome, action and picture of a study of any objective function. */

import type { StudyData } from "#analysis/trials/study-data.ts";
import type { ViewName } from "#worker/assigns/views.ts";
import { counted } from "../../widgets/words.ts";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "../contract.ts";
import { TrialsPicture, valueText } from "./trials-picture.tsx";

type Input = Pick<TopicInput<ViewName>, "run" | "act" | "rerun" | "playing" | "drawTimeUs">;

export function trialsTopic(study: StudyData | null, input: Input): TopicParts {
  const { run, playing, drawTimeUs } = input;
  const outcome: TopicOutcome = study
    ? outcomeOf(study)
    : { tone: "pending", text: "The study server is not running." };
  return {
    outcome,
    action: actionOf(study, input),
    picture: (
      <TrialsPicture description={outcome.text} nowUs={run.nowUs} {...{ study, playing, drawTimeUs }} />
    ),
  };
}

function isOver({ trials, trialsMax }: StudyData): boolean {
  return trials.length >= trialsMax && trials.every(({ state }) => state !== "running");
}

function outcomeOf(study: StudyData): TopicOutcome {
  const { trials, direction } = study;
  const best = trials[study.best ?? -1];
  const complete = trials.filter(({ state }) => state === "complete").length;
  const found = best
    ? `The ${direction === "minimize" ? "lowest" : "highest"} value of ${counted(complete, "trial")} is ${valueText(best.value)}.`
    : "No trial has a value yet.";
  const lost = trials.findLast(({ state, isInfeasible }) => state === "fail" && !isInfeasible);
  if (lost === undefined)
    return {
      tone: isOver(study) ? "good" : "neutral",
      text: `Workers evaluate the points that the sampler suggests. ${found}`,
    };
  const retry = trials.find(({ retryOf }) => retryOf === lost.number);
  const cause = `${lost.worker} exited during trial ${lost.number}`;
  if (retry?.state === "complete")
    return { tone: "good", text: `${cause}, and its point was tried again. ${found}` };
  const next =
    lost.retryOf !== null
      ? "which was already a second try"
      : retry
        ? "and its point is being tried again"
        : "whose point has no value";
  return { tone: "warning", text: `${cause}, ${next}. ${found}` };
}

function actionOf(study: StudyData | null, { act, rerun }: Input): TopicAction {
  if (study !== null && isOver(study)) {
    const sampler = study.sampler === "random" ? "tpe" : "random";
    return {
      label: `Search again ${sampler === "tpe" ? "with TPE" : "at random"}`,
      onPress: () => rerun({ sampler }),
    };
  }
  // The newest trial is the least likely to end before the press arrives.
  const target = study?.trials.findLast(({ state }) => state === "running")?.pid;
  const onPress =
    target === undefined ? undefined : () => act({ kind: "kill_process", target, reason: "kill" });
  return { label: "Kill a worker", onPress };
}
