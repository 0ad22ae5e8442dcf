/**
 * The why-chain as data: effect first, the time from each cause to its effect, and a sentence that says where the
 * chain ends. Screen, screen reader and clipboard get the same words.
 */

import { isEventId } from "#beam/base/index.ts";
import type { EventRow, WhyAssigns, WhyFold, WhyStep } from "#worker/assigns/views.ts";
import { formatCount, formatDuration, formatTime } from "./format.ts";

/** The text around the steps. `{…}` is a placeholder for a number or a sentence from the run. */
const WORDS = {
  why: "Why",
  copy: "Copy as text",
  copied: "Copied",
  failed: "Could not copy",
  because: "because, {time} earlier",
  atOnce: "because, at the same time",
  none: "No cause is known.",
  one: "1 cause, {time} from the first to the effect.",
  many: "{count} causes, {time} from the first to the effect.",
  searching: "Searching earlier events…",
  searched: "{count} events replayed.",
  start: "It began with the start of the run: {text}.",
  input: "It began with an input: {text}.",
  at: "{text} at {time}",
  fold: "{count} steps, {time}: {text}",
  list: "Causes, effect first",
  story: "From the cause to the effect",
  raw: "Raw trace",
  goThere: "Go to this moment",
  show: "Show",
  go: "Go to {time} and select {event}",
  beforeInput: "Go to just before it",
  toStart: "Go to the start",
};

/** Formats one of the messages, filling in its placeholders. */
export function sayWhy(name: keyof typeof WORDS, values: Readonly<Record<string, string>> = {}): string {
  return WORDS[name].replace(/\{(\w+)\}/g, (_, hole: string) => values[hole] ?? "");
}

export interface TimedStep {
  readonly step: WhyStep;
  /** From the cause below to this step, in virtual microseconds; null for the last step. */
  readonly sinceCauseUs: number | null;
}

export function isFold(step: WhyStep): step is WhyFold {
  return "fold" in step;
}

export function whySteps(steps: readonly WhyStep[]): readonly TimedStep[] {
  return steps.map((step, index) => {
    const cause = steps[index + 1];
    const fromUs = isFold(step) ? step.fromUs : step.atUs;
    if (cause === undefined) return { step, sinceCauseUs: null };
    return { step, sinceCauseUs: fromUs - (isFold(cause) ? cause.untilUs : cause.atUs) };
  });
}

/** "because, 3.60 ms earlier". */
export function gapText(sinceCauseUs: number): string {
  if (sinceCauseUs === 0) return sayWhy("atOnce");
  return sayWhy("because", { time: formatDuration(sinceCauseUs) });
}

/** Whether a step can be selected: an input or the start is no event of a node. */
export function isEvent(row: EventRow): boolean {
  return isEventId(row.id);
}

/** How many causes, over what time. */
export function summaryOf({ steps, count, end }: WhyAssigns): string {
  if (count === 0) return "";
  const causes = end === "input" || end === "start" ? count : count - 1;
  if (causes === 0) return sayWhy("none");
  const time = formatDuration(chainSpanUs(steps));
  return sayWhy(causes === 1 ? "one" : "many", { count: formatCount(causes), time });
}

/** Where the chain ends, in words. */
export function endSentence({ end, endText: text, steps }: WhyAssigns): string {
  if (end === "unknown") return text;
  const last = steps.at(-1);
  if (end !== "input" || last === undefined || isFold(last)) return sayWhy(end, { text });
  return sayWhy(end, { text: sayWhy("at", { text, time: formatTime(last.atUs) }) });
}

/** The fold in one line: "40 steps, 1.20 s: timer × 20, message × 20". */
export function foldSentence({ count, untilUs, fromUs, text }: WhyFold): string {
  return sayWhy("fold", {
    count: formatCount(count),
    time: formatDuration(untilUs - fromUs),
    text,
  });
}

/** The total time from the origin to the effect in microseconds. */
export function chainSpanUs(steps: readonly WhyStep[]): number {
  const effect = steps[0];
  const origin = steps.at(-1);
  if (effect === undefined || origin === undefined) return 0;
  return (isFold(effect) ? effect.untilUs : effect.atUs) - (isFold(origin) ? origin.fromUs : origin.atUs);
}

/** The chain as plain text, for a message or an issue. */
export function whyText(why: WhyAssigns): string {
  const lines = [
    ...why.story.steps.map(({ atUs, text }) => `${formatTime(atUs)}  ${text}`),
    "",
    `${sayWhy("raw")}:`,
  ];
  for (const { step, sinceCauseUs } of whySteps(why.steps)) {
    lines.push(isFold(step) ? `… ${foldSentence(step)}` : stepText(step));
    if (sinceCauseUs !== null) lines.push(`  ${gapText(sinceCauseUs)}:`);
  }
  return [...lines, endSentence(why)].join("\n").replaceAll("\u00a0", " ");
}

function stepText(step: EventRow): string {
  if (!isEvent(step)) return `${formatTime(step.atUs)}  ${step.text}`;
  return `${formatTime(step.atUs)}  ${step.id}  ${step.kind}  ${partiesText(step)}  ${step.text}`;
}

/** `<n1.11> → <n4.11>`, or the one that is known. */
export function partiesText({ actor, peer }: EventRow): string {
  if (actor === null) return peer ?? "–";
  return peer === null ? actor : `${actor} → ${peer}`;
}
