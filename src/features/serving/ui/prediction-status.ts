/** The line under a prediction: who answered, or why nobody has. */
import { percentText } from "../../../engine/base/index.ts";
import type { PredictionAnswer, WatchedPrediction } from "../view/prediction.ts";

export interface PredictionStatus {
  readonly tone: "neutral" | "good" | "warning" | "bad";
  readonly text: string;
}

export function statusOf({ answer, isSilent }: WatchedPrediction, playing: boolean): PredictionStatus {
  if (isSilent) return { tone: "bad", text: "No answer for over 3 s." };
  if (answer === null)
    return { tone: "neutral", text: playing ? "Asking the cluster…" : "Paused. Press Play to send it." };
  const { status, result, servedBy, reroutedFrom, latencyUs, warning } = answer;
  if (status === 429) return { tone: "bad", text: "Refused: the queue is full." };
  if (servedBy === null)
    return { tone: status === 503 ? "warning" : "bad", text: `Error ${status}: ${result}` };
  if (warning !== null) return { tone: "warning", text: `Warning: ${warning}.` };
  const rerouted = reroutedFrom === null ? "" : `, rerouted from ${reroutedFrom}`;
  const text = `Answered by ${servedBy.node} in ${Math.round(latencyUs / 1_000)} ms with v${servedBy.version}${rerouted}`;
  return { tone: "good", text };
}

/** What an older version answered; empty while the first version still answers. */
export function firstAnswerText({ first, answer }: WatchedPrediction): string {
  const version = first?.servedBy?.version;
  if (first === null || answer?.servedBy == null || version === answer.servedBy.version) return "";
  const isSame = first.result === answer.result && first.probabilities.length > 0;
  return isSame
    ? `v${version}: ${percentText(Math.max(...first.probabilities))}`
    : `v${version} said ${resultText(first)}`;
}

/** A regression's value with four significant digits. */
export function resultText({ result, probabilities }: PredictionAnswer): string {
  const isValue = probabilities.length === 0 && Number.isFinite(Number(result));
  return isValue ? String(Number(Number(result).toPrecision(4))) : result;
}
