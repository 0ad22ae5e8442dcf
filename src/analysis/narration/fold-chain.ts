/** Collapses runs of routine steps in a long chain of causes, such as a repeating timer, into one expandable line. */

import { EVENT_KIND, type EventKind, type TraceRecord } from "#beam/kernel/index.ts";
import { KIND_NAMES } from "./describe-record.ts";
import type { Level } from "./level.ts";
import { eventIdText } from "./why.ts";

export interface ChainFold {
  /** Id of the newest hidden event, which identifies the fold. */
  readonly fold: string;
  readonly count: number;
  /** Times of the newest and the oldest hidden event. */
  readonly untilUs: number;
  readonly fromUs: number;
  readonly text: string;
}

export type ChainPart = { readonly record: TraceRecord } | { readonly hidden: readonly TraceRecord[] };

/** Steps at both ends that are always shown. */
const ENDS = 4;
/** Folding fewer steps than this saves no space. */
const FOLD_MIN = 3;
/** Steps that one unfolding shows. */
export const UNFOLD_STEP = 100;

const ROUTINE: ReadonlySet<EventKind> = new Set<EventKind>([
  EVENT_KIND.message,
  EVENT_KIND.timer_fired,
  EVENT_KIND.net_sent,
  EVENT_KIND.spawned,
  EVENT_KIND.resumed,
  EVENT_KIND.finished,
  EVENT_KIND.link,
  EVENT_KIND.unlink,
  EVENT_KIND.monitor,
  EVENT_KIND.demonitor,
]);

/** `unfolded` lists the ids of the folds to expand. */
export function foldChain(records: readonly TraceRecord[], unfolded: readonly string[]): ChainPart[] {
  const parts: ChainPart[] = [];
  let at = 0;
  while (at < records.length) {
    const end = routineEnd(records, at);
    const first = records[at] as TraceRecord;
    if (end - at < FOLD_MIN) {
      parts.push({ record: first });
      at++;
    } else if (unfolded.includes(eventIdText(first.node, first.seq))) {
      const shownEnd = end - at - UNFOLD_STEP < FOLD_MIN ? end : at + UNFOLD_STEP;
      for (const record of records.slice(at, shownEnd)) parts.push({ record });
      at = shownEnd;
    } else {
      parts.push({ hidden: records.slice(at, end) });
      at = end;
    }
  }
  return parts;
}

/** The end of the run of routine steps that starts at `at`; `at` itself if there is none. */
function routineEnd(records: readonly TraceRecord[], at: number): number {
  let end = at;
  const last = records.length - ENDS;
  if (at < ENDS) return at;
  while (end < last && ROUTINE.has((records[end] as TraceRecord).kind)) end++;
  return end;
}

type RoutineWords = Partial<Readonly<Record<EventKind, string>>> & { readonly any: string };

/** The labels of the level `novice`. The other levels show the event kinds as the log names them. */
const PLAIN: RoutineWords = {
  [EVENT_KIND.timer_fired]: "routine: recurring timers",
  [EVENT_KIND.message]: "routine: handled messages",
  [EVENT_KIND.net_sent]: "routine: messages between nodes",
  [EVENT_KIND.spawned]: "routine: process spawns",
  any: "routine: background activity",
};

function foldText(hidden: readonly TraceRecord[], level: Level): string {
  const counts = new Map<EventKind, number>();
  for (const { kind } of hidden) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const order = [...counts].sort(([a, n], [b, m]) => m - n || a - b);
  if (level !== "novice") return order.map(([kind, count]) => `${KIND_NAMES[kind]} × ${count}`).join(", ");
  if (counts.has(EVENT_KIND.timer_fired)) return PLAIN[EVENT_KIND.timer_fired] ?? PLAIN.any;
  return order.map(([kind]) => PLAIN[kind]).find((text) => text !== undefined) ?? PLAIN.any;
}

export function foldOf(hidden: readonly TraceRecord[], level: Level): ChainFold {
  const [first] = hidden;
  const last = hidden.at(-1);
  return {
    fold: first === undefined ? "" : eventIdText(first.node, first.seq),
    count: hidden.length,
    untilUs: first?.timeUs ?? 0,
    fromUs: last?.timeUs ?? 0,
    text: foldText(hidden, level),
  };
}
