/**
 * Marks: the notable moments of a branch, derived from domain events, applied inputs and violations.
 *
 * Invariant: there are at most `MARKS_MAX`. Thinning drops every second mark of the lowest importance, so that no part of
 * the run loses all its marks.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Pid } from "#beam/kernel/index.ts";
import type { ByEvent, DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import { actionText } from "../narration/action-descriptions.ts";
import { numberOf } from "../narration/facts.ts";
import { narrate } from "../narration/narrate.ts";
import { fillTemplate } from "../narration/template.ts";
import { variableNames } from "../narration/variable-wording.ts";
import type { InputNote } from "../run/input-note.ts";

export type MarkKind =
  "input" | "fault" | "election" | "version" | "alert" | "recovery" | "restart" | "violation";

export interface Mark {
  readonly id: string;
  readonly atUs: number;
  readonly kind: MarkKind;
  readonly text: string;
  /** A few words for a drawing, where `text` is too long. */
  readonly label?: string;
  readonly importance: 1 | 2 | 3;
  /** The winner and the term of an election. */
  readonly election?: { readonly node: number; readonly term: number };
}

const MARKS_MAX = 400;

const KINDS: ByEvent<MarkKind> = {
  "raft.leader_elected": "election",
  "variables.activated": "version",
  "variables.proposal_decided": "version",
  "otp.child_restarted": "restart",
};
/** Any other important event is an alert, except these, which end one. */
const RECOVERIES: ReadonlySet<string> = new Set([
  "circuit.closed",
  "drill.cured",
  "load.served_again",
  "regions.writes_succeeding",
  "registry.recovered",
  "serving.requests_recovered",
]);
const LABELS: ByEvent<string> = {
  "alerts.raised": "{title}",
  "raft.leader_elected": "{node} leads term {term}",
  "variables.activated": "{variable:subject} is {value}",
  "serving.requests_failing": "{count:request|requests} failed in 1 s",
  "serving.requests_recovered": "Recovered",
};
/** Lowers the importance of events that matter in the narration, but are so frequent that they would hide other marks. */
const IMPORTANCE: ByEvent<1 | 2> = {
  "otp.child_restarted": 2,
  "variables.activated": 2,
  "variables.proposal_decided": 1,
};

export function markOfEvent(
  event: DomainEvent,
  nameOf: (pid: Pid) => string,
  world: World,
): Mark | undefined {
  const narration = narrate(event, nameOf, "operator", world);
  const kind = KINDS[event.name];
  if (narration === undefined || (kind === undefined && narration.importance < 3)) return undefined;
  const label = LABELS[event.name];
  return {
    id: `${nodeName(event.node)}#${event.seq}`,
    atUs: event.atUs,
    kind: kind ?? (RECOVERIES.has(event.name) ? "recovery" : "alert"),
    text: narration.text,
    ...(label && { label: fillTemplate(label, event, nameOf, variableNames(world.scenario)) }),
    importance: IMPORTANCE[event.name] ?? narration.importance,
    ...(event.name === "raft.leader_elected" && {
      election: { node: event.node, term: numberOf(event, "term") },
    }),
  };
}

/** `scripted`: how many of the first inputs belong to the scenario itself. */
export function markOfInput({ number, record }: InputNote, scripted: number, world: World): Mark {
  return {
    id: `input ${number}`,
    atUs: record.atUs,
    kind: number <= scripted ? "fault" : "input",
    text: actionText(world, record.action),
    importance: 3,
  };
}

/** Adds `fresh` to the marks and thins them if there are too many. Both lists are in time order. */
export function withMarks(marks: readonly Mark[], fresh: readonly Mark[]): readonly Mark[] {
  if (fresh.length === 0) return marks;
  let all = [...marks, ...fresh];
  for (const importance of [1, 2, 3]) {
    if (all.length > MARKS_MAX) all = thinned(all, importance);
  }
  return all;
}

function thinned(marks: readonly Mark[], importance: number): Mark[] {
  let count = 0;
  return marks.filter((mark) => mark.importance > importance || count++ % 2 === 0);
}
