/** The steps of a figure's story, for slides and for the marks on its scrubber. */

import type { RunAssigns } from "../../host/assigns/views.ts";
import type { StoryStep, TopicParts } from "../picture/contract.ts";

const NARRATED_MAX = 4;

/** The picture's own steps from `fromUs` on. Otherwise the inputs, the main events after the first, and the outcome. */
export function stepsOf(topic: TopicParts, run: RunAssigns, fromUs: number): readonly StoryStep[] {
  if (topic.steps !== undefined) return topic.steps.filter(({ atUs }) => atUs >= fromUs);
  const inputs = run.inputs.filter(({ atUs }) => atUs >= fromUs);
  const sinceUs = inputs[0]?.atUs ?? fromUs;
  const narrated = run.narration
    .filter(({ atUs, importance }) => atUs >= sinceUs && importance > 1)
    .sort((a, b) => b.importance - a.importance)
    .slice(0, NARRATED_MAX);
  const lines = [...inputs, ...narrated, { atUs: run.nowUs, text: topic.outcome.text }];
  const captions = new Map<number, string>();
  for (const { atUs, text } of lines.sort((a, b) => a.atUs - b.atUs))
    captions.set(atUs, `${captions.get(atUs) ?? ""} ${asSentence(text)}`.trim());
  return [...captions].map(([atUs, caption]) => ({ atUs, caption }));
}

/** An input is described as a phrase of a plan, such as "crash n2". */
function asSentence(text: string): string {
  return /[.!?]$/.test(text) ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
