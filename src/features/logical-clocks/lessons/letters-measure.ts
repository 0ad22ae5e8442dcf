/** What L8 measures: which events could have influenced which, by their clocks on the wall and by vectors. */

import { CausalLog, NO_EVENT } from "../../../analysis/causality/causal-log.ts";
import { happenedBefore } from "../../../analysis/causality/relation.ts";
import type { Measured, OpenRun, Option } from "../../../analysis/lessons/lesson.ts";
import { numberOf } from "../../../analysis/narration/facts.ts";
import type { Run } from "../../../analysis/run/run.ts";
import type { DomainEvent } from "../../../engine/world/domain-log.ts";
import type { InputRecord } from "../../../engine/world/input.ts";

export const scenario = "letters";
/** The second round of letters, once the clocks have been set. */
const FROM_US = 480_000;
export const ALL_READ_US = 590_000;
/** n2 sends its letter to n3. */
export const X = "n2#22";

export const clock = (target: string, offsetMs: number, atUs: number): InputRecord => ({
  atUs,
  action: { kind: "clock", target, offsetMs },
});
export const wrongClocks = [clock("n2", 50, 450_000), clock("n3", -50, 450_001)];

const known = (id: string, en: string, de: string): Option => ({ id, text: { en, de } });
export const EVENTS: readonly Option[] = [
  known("n1#23", "n1 sends to n2", "n1 schreibt an n2"),
  known("n3#22", "n3 sends to n1", "n3 schreibt an n1"),
  known("n2#19", "n2 reads n1’s letter", "n2 liest den Brief von n1"),
  known("n1#26", "n1 reads n3’s letter", "n1 liest den Brief von n3"),
  known("n1#29", "n1 sends to n3", "n1 schreibt an n3"),
  known("n3#25", "n3 reads n2’s letter", "n3 liest den Brief von n2"),
  known("n3#27", "n3 reads n1’s letter", "n3 liest den Brief von n1"),
];

export function measureLetters(open: OpenRun): Measured {
  const run = open({ scenario, inputs: wrongClocks });
  const { events, log } = lettersOf(run);
  const at = events.findIndex((one) => idOf(one) === X);
  const pairs = events.flatMap((_, a) => futureOf(events, a).map((b) => [a, b] as const));
  const wall = (index: number): number => numberOf(events[index] as DomainEvent, "wall");
  return {
    concurrent: EVENTS.map(({ id }) => id).filter((id) => {
      const other = events.findIndex((one) => idOf(one) === id);
      return !happenedBefore(log, other, at) && !happenedBefore(log, at, other);
    }),
    pairs: pairs.length,
    misordered: pairs.filter(([a, b]) => wall(a) >= wall(b)).length,
    byVector: pairs.filter(([a, b]) => !happenedBefore(log, a, b)).length,
    bytes: log.clockOf(0).byteLength,
  };
}

/** What an event could have influenced, by the definition: the next one on its line, the reading of its letter, and so on. */
function futureOf(events: readonly DomainEvent[], from: number): readonly number[] {
  const reached = new Set([from]);
  for (const [i, event] of events.entries()) {
    const { node, name } = event;
    const sent = sendingOf(events, event);
    const before = events.slice(0, i).findLastIndex((one) => one.node === node);
    if (reached.has(before) || (name === "letter.read" && reached.has(sent))) reached.add(i);
  }
  return [...reached].slice(1);
}

export const idOf = ({ node, seq }: DomainEvent): string => `n${node + 1}#${seq}`;

/** Where the letter was sent that this event is about. */
function sendingOf(events: readonly DomainEvent[], about: DomainEvent): number {
  const letter = numberOf(about, "letter");
  return events.findIndex((one) => one.name === "letter.sent" && numberOf(one, "letter") === letter);
}

/** The letters of one round, and who could have known of whom. */
export function lettersOf(run: Run): { readonly events: readonly DomainEvent[]; readonly log: CausalLog } {
  run.advance(ALL_READ_US, Number.POSITIVE_INFINITY);
  const events = run.domain.since(0).filter(({ name, atUs }) => name.startsWith("letter.") && atUs > FROM_US);
  const log = new CausalLog({ nodes: 3, lines: 3, capacity: events.length });
  for (const one of events) {
    const sent = sendingOf(events, one);
    log.append(one.node, one.node, one.seq, one.name === "letter.read" ? sent : NO_EVENT);
  }
  return { events, log };
}
