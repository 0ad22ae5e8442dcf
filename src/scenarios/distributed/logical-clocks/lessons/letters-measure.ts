/** Measures lesson 8: which events could have influenced which, according to wall clocks and to vector clocks. */

import { CausalLog, NO_EVENT } from "../../../../analysis/causality/causal-log.ts";
import { happenedBefore } from "../../../../analysis/causality/relation.ts";
import type { Measured } from "../../../../analysis/experiments/order.ts";
import { numberOf } from "../../../../analysis/narration/facts.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { type DomainEvent, isNamed } from "../../../../engine/world/domain-log.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { ALL_READ_US, EVENTS, scenario, wrongClocks, X } from "./letters-setup.ts";

type Letter = DomainEvent<"letter.sent" | "letter.read">;

const isLetter = isNamed("letter.sent", "letter.read");

/** The second round of letters, once the clocks have been set. */
const FROM_US = 480_000;

function measureLetters(open: OpenRun): Measured {
  const run = open({ scenario, inputs: wrongClocks });
  const { events, log } = lettersOf(run);
  const at = events.findIndex((one) => idOf(one) === X);
  const pairs = events.flatMap((_, a) => futureOf(events, a).map((b) => [a, b] as const));
  const wall = (index: number): number => numberOf(events[index] as Letter, "wall");
  return {
    concurrent: EVENTS.filter((id) => {
      const other = events.findIndex((one) => idOf(one) === id);
      return !happenedBefore(log, other, at) && !happenedBefore(log, at, other);
    }),
    pairs: pairs.length,
    misordered: pairs.filter(([a, b]) => wall(a) >= wall(b)).length,
    byVector: pairs.filter(([a, b]) => !happenedBefore(log, a, b)).length,
    bytes: log.clockOf(0).byteLength,
  };
}

/** The causal future of an event, by definition: later events on its node, the receipt of its message, and so on. */
function futureOf(events: readonly Letter[], from: number): readonly number[] {
  const reached = new Set([from]);
  for (const [i, event] of events.entries()) {
    const { node, name } = event;
    const sent = sendingOf(events, event);
    const before = events.slice(0, i).findLastIndex((one) => one.node === node);
    if (reached.has(before) || (name === "letter.read" && reached.has(sent))) reached.add(i);
  }
  return [...reached].slice(1);
}

const idOf = ({ node, seq }: Letter): string => `${nodeName(node)}#${seq}`;

/** The index of the send event of the letter that this event is about. */
function sendingOf(events: readonly Letter[], about: Letter): number {
  const letter = numberOf(about, "letter");
  return events.findIndex((one) => one.name === "letter.sent" && numberOf(one, "letter") === letter);
}

/** The events of one round of letters, and their causal order. */
function lettersOf(run: Run): { readonly events: readonly Letter[]; readonly log: CausalLog } {
  run.advance(ALL_READ_US, Number.POSITIVE_INFINITY);
  const events = run.domain
    .since(0)
    .filter(isLetter)
    .filter(({ atUs }) => atUs > FROM_US);
  const log = new CausalLog({ nodes: 3, lines: 3, capacity: events.length });
  for (const one of events) {
    const sent = sendingOf(events, one);
    log.append(one.node, one.node, one.seq, one.name === "letter.read" ? sent : NO_EVENT);
  }
  return { events, log };
}

function relation(run: Run, one: string, other: string): "before" | "after" | "neither" {
  const { events, log } = lettersOf(run);
  const [a, b] = [one, other].map((id) => events.findIndex((found) => idOf(found) === id)) as [
    number,
    number,
  ];
  if (happenedBefore(log, a, b)) return "before";
  return happenedBefore(log, b, a) ? "after" : "neither";
}

export const lettersMeasure: LessonMeasure = {
  id: "letters",
  measure: measureLetters,
  counterExamples: {
    "earlier-is-before": (run) => relation(run, "n3#22", X) === "neither",
    "later-is-after": (run) =>
      relation(run, "n1#29", X) === "neither" && relation(run, "n3#27", X) === "after",
    "stamps-tell-the-order": ({ domain }) => {
      const [sent, read] = domain
        .since(0)
        .filter(isLetter)
        .filter((one) => numberOf(one, "letter") === 6);
      return sent !== undefined && read !== undefined && numberOf(read, "wall") < numberOf(sent, "wall");
    },
  },
};
