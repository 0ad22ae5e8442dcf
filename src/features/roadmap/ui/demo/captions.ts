/** The demo's captions. Every figure in them is read from the run on the screen. */

import { percentText } from "../../../../engine/base/index.ts";
import type { AssignsByView } from "../../../../host/assigns/views.ts";
import type { InputRecord } from "../../../../host/protocol.ts";
import { secondsText } from "../../../../web/widgets/words.ts";
import type { StepId } from "./steps.ts";

export interface Facts {
  readonly overview: AssignsByView["overview"] | undefined;
  readonly nowUs: number;
  readonly crash: InputRecord | undefined;
}

type Watched = NonNullable<NonNullable<AssignsByView["overview"]["prediction"]>["watched"]>;

function readingOf(answer: Watched["answer"]): string | undefined {
  if (answer?.servedBy == null) return undefined;
  const confidence = percentText(Math.max(...answer.probabilities));
  return `model v${answer.servedBy.version} reads it as ${answer.result} (${confidence} sure)`;
}

function answerText(watched: Watched | null | undefined): string {
  if (watched == null) return "No digit has been sent.";
  if (watched.isSilent) return "The cluster has stopped answering.";
  const now = readingOf(watched.answer);
  if (now === undefined) return "No model answers yet.";
  const { first } = watched;
  if (first?.servedBy == null || first.servedBy.version === watched.answer?.servedBy?.version)
    return `The served ${now}.`;
  return `The first answer was ${first.result} (${percentText(Math.max(...first.probabilities))} sure); now ${now}.`;
}

function labelText(watched: Watched | null | undefined): string {
  if (watched?.label == null)
    return `${answerText(watched)} Wrong? Press the right digit to add it to the training.`;
  const share = watched.answer?.probabilities[Number(watched.label)];
  const effect =
    share === undefined
      ? "No model answers just now."
      : `The served model now gives that ${percentText(share)}.`;
  return `The agents train on the drawing as a ${watched.label}. ${effect}`;
}

function trafficText({ requests }: AssignsByView["overview"]): string {
  const perSecond = requests?.answered.reduce((sum: number, count) => sum + (count ?? 0), 0) ?? 0;
  if (requests === undefined || perSecond === 0) return "No predictions are being answered.";
  return `Predictions keep coming: ${perSecond} a second, ${requests.failed} failed.`;
}

export function captionOf(step: StepId, { overview, nowUs, crash }: Facts): string {
  if (step === "compare")
    return crash === undefined
      ? "No machine has crashed in this run."
      : "Same seed, same inputs, same crash. Only the stage differs.";
  if (overview?.data == null) return "Starting the cluster…";
  const { figures, story } = overview.data;
  const watched = overview.prediction?.watched;
  switch (step) {
    case "draw":
      return `Draw one digit, with the mouse or a finger. So far the agents' accuracy is ${percentText(figures.accuracy)}.`;
    case "learn":
      return `After ${secondsText(nowUs)} of training, accuracy is ${percentText(figures.accuracy)}. ${answerText(watched)}`;
    case "label":
      return labelText(watched);
    case "crash":
      return `${story?.text ?? "All machines are up."} ${trafficText(overview)}`;
    case "rewind":
      return crash !== undefined && nowUs <= crash.atUs
        ? `Back at ${secondsText(nowUs)}, before ${crash.action.target} crashes, with ${figures.running} of ${figures.agents} agents running. What would stage 0 of the roadmap do?`
        : `Rewinding: ${secondsText(nowUs)}.`;
  }
}
