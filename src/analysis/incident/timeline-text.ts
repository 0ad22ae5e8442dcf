/** A timeline as a list of sentences, for a phone, a screen reader and `--summary`. */

import { listed, nodeName, SECOND_US } from "#beam/base/index.ts";
import type { Timeline, TimelineBar, TimelineMark } from "./incident.ts";
import { describeTotals } from "./result-card.ts";
import { describeStep } from "./team-text.ts";

/** The list has only the newest trials and changes, and the newest periods of harm. */
const MARKS_LISTED = 8;

type Line = readonly [atUs: number, text: string];

function timeText(us: number): string {
  return (us / SECOND_US).toFixed(1);
}

function spanText({ fromUs, toUs }: TimelineBar | TimelineMark): string {
  const from = timeText(fromUs);
  if (toUs === null) return `Since ${from} s`;
  return timeText(toUs) === from ? `At ${from} s` : `From ${from} to ${timeText(toUs)} s`;
}

export function describeBar(bar: TimelineBar): string {
  const steps = bar.steps.map(({ atUs, text }) => (atUs === null ? text : `${text} at ${timeText(atUs)} s`));
  return `${spanText(bar)}: ${[bar.text, ...steps].join("; ")}.`;
}

export function describeMark(mark: TimelineMark): string {
  const { kind, toUs, values, isHarmful, byTeam } = mark;
  const nodes = listed(mark.nodes.map(nodeName));
  const text = {
    trial: `The agents ${toUs === null ? "are trying" : "tried"} ${values} on ${nodes}${isHarmful ? ", and found harm" : ""}`,
    check: `A check for harm put ${nodes} back to ${values}`,
    change: byTeam ? `The agents ${describeStep(byTeam)}` : `The cluster changed to ${values}`,
    move: `The controller changed to ${values}`,
    rollback: `The cluster rolled back to ${values}`,
  }[kind];
  return `${spanText(mark)}: ${text}.`;
}

/** One sentence for each stretch of seconds in which requests failed, or in which answers were only late. */
function describeHarm({ seconds }: Timeline): readonly Line[] {
  const stretches: { fromS: number; toS: number; failed: number }[] = [];
  for (const { atS, failed } of seconds) {
    const last = stretches.at(-1);
    if (last?.toS !== atS - 1 || last.failed > 0 !== failed > 0)
      stretches.push({ fromS: atS - 1, toS: atS, failed });
    else Object.assign(last, { toS: atS, failed: last.failed + failed });
  }
  return stretches.map(({ fromS, toS, failed }) => [
    fromS * SECOND_US,
    `From ${fromS} to ${toS} s: ${describeTotals(failed, 0) || "Answers were late"}.`,
  ]);
}

/** In the order of their starts. */
export function listTimeline(timeline: Timeline): readonly string[] {
  const bars = timeline.bars.map((bar): Line => [bar.fromUs, describeBar(bar)]);
  const groups = [
    timeline.marks.map((mark): Line => [mark.fromUs, describeMark(mark)]),
    describeHarm(timeline),
  ];
  const lines = [...bars, ...groups.flatMap((all) => all.slice(-MARKS_LISTED))].sort(([a], [b]) => a - b);
  const left = bars.length + groups.flat().length - lines.length;
  const texts = lines.map(([, text]) => text);
  return left === 0 ? texts : [...texts, `Earlier trials, changes and periods of harm not listed: ${left}.`];
}
