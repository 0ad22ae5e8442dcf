/**
 * The why-chain as data: effect first, the time from each cause to its effect, and a sentence that says where the
 * chain ends, in the language of its steps. Screen, screen reader and clipboard get the same words.
 */

import { type Language, languageOf } from "../../analysis/narration/language.ts";
import { isEventId } from "../../engine/base/index.ts";
import type { EventRow, WhyAssigns, WhyFold, WhyStep } from "../../host/assigns/views.ts";
import { formatCount, formatDuration, formatTime } from "./format.ts";

/** The text around the steps. `{…}` is a placeholder for a number or a sentence from the run. */
const en = {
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

const de: typeof en = {
  why: "Warum",
  copy: "Als Text kopieren",
  copied: "Kopiert",
  failed: "Ließ sich nicht kopieren",
  because: "weil, {time} früher",
  atOnce: "weil, im selben Augenblick",
  none: "Keine Ursache ist bekannt.",
  one: "1 Ursache, {time} von der ersten bis zur Wirkung.",
  many: "{count} Ursachen, {time} von der ersten bis zur Wirkung.",
  searching: "Frühere Ereignisse werden durchsucht…",
  searched: "{count} Ereignisse noch einmal durchlaufen.",
  start: "Es begann mit dem Start des Laufs: {text}.",
  input: "Es begann mit einem Eingriff: {text}.",
  at: "{text}, bei {time}",
  fold: "{count} Schritte, {time}: {text}",
  list: "Ursachen, die Wirkung zuerst",
  story: "Von der Ursache zur Wirkung",
  raw: "Roher Trace",
  goThere: "Geh zu diesem Moment",
  show: "Zeigen",
  go: "Geh zu {time} und wähle {event}",
  beforeInput: "Geh bis kurz davor",
  toStart: "Geh zum Anfang",
};

const WORDS: Readonly<Record<Language, typeof en>> = { en, de };

/** Formats one of the messages, filling in its placeholders. */
export function sayWhy(
  language: Language,
  name: keyof typeof en,
  values: Readonly<Record<string, string>> = {},
): string {
  const text = WORDS[language][name].replace(/\{(\w+)\}/g, (_, hole: string) => values[hole] ?? "");
  return language === "de" ? text.replace(/(\d)\.(\d+\s(?:µs|ms|s)\b)/g, "$1,$2") : text;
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
export function gapText(sinceCauseUs: number, language: Language): string {
  if (sinceCauseUs === 0) return sayWhy(language, "atOnce");
  return sayWhy(language, "because", { time: formatDuration(sinceCauseUs) });
}

/** Whether a step can be selected: an input or the start is no event of a node. */
export function isEvent(row: EventRow): boolean {
  return isEventId(row.id);
}

/** How many causes, over what time. */
export function summaryOf({ steps, count, end, level }: WhyAssigns): string {
  const language = languageOf(level);
  if (count === 0) return "";
  const causes = end === "input" || end === "start" ? count : count - 1;
  if (causes === 0) return sayWhy(language, "none");
  const time = formatDuration(chainSpanUs(steps));
  return sayWhy(language, causes === 1 ? "one" : "many", { count: formatCount(causes), time });
}

/** Where the chain ends, in words. */
export function endSentence({ end, endText: text, steps, level }: WhyAssigns): string {
  const language = languageOf(level);
  if (end === "unknown") return text;
  const last = steps.at(-1);
  if (end !== "input" || last === undefined || isFold(last)) return sayWhy(language, end, { text });
  return sayWhy(language, end, { text: sayWhy(language, "at", { text, time: formatTime(last.atUs) }) });
}

/** The fold in one line: "40 steps, 1.20 s: timer × 20, message × 20". */
export function foldSentence({ count, untilUs, fromUs, text }: WhyFold, language: Language): string {
  return sayWhy(language, "fold", {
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
  const language = languageOf(why.level);
  const lines = [
    ...why.story.steps.map(({ atUs, text }) => `${formatTime(atUs)}  ${text}`),
    "",
    `${sayWhy(language, "raw")}:`,
  ];
  for (const { step, sinceCauseUs } of whySteps(why.steps)) {
    lines.push(isFold(step) ? `… ${foldSentence(step, language)}` : stepText(step));
    if (sinceCauseUs !== null) lines.push(`  ${gapText(sinceCauseUs, language)}:`);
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
