/** The faults of a run so far, each with the time until its cure, as charts mark them. */

import { isEndOf, roleOf } from "../../analysis/run/action-role.ts";
import type { InputNote } from "../../analysis/run/input-note.ts";
import type { Run } from "../../analysis/run/run.ts";
import type { Action } from "../../engine/world/input.ts";
import type { FaultSpan } from "../assigns/views.ts";

const SPANS_MAX = 20;

const WORDS: Readonly<Record<string, string>> = {
  crash_node: "down",
  pause_node: "paused",
  kill_process: "killed",
  hang_process: "hung",
  suspend_process: "suspended",
  set_agent_behaviour: "Byzantine",
  set_coordinator_behaviour: "coordinator lies",
};

const CUTS = /^(cut_links?|partition|split)$/;

interface FaultAction extends FaultSpan {
  readonly action: Action;
  /** The action that cures it. */
  readonly end: Action | undefined;
}

export function faultSpansOf(run: Run): readonly FaultSpan[] {
  return faultActionsOf(run, SPANS_MAX).map(({ label, fromUs, toUs }) => ({ label, fromUs, toUs }));
}

/** The newest `countMax` faults. */
export function faultActionsOf({ notes, world: { actions } }: Run, countMax: number): readonly FaultAction[] {
  const spans: FaultAction[] = [];
  for (const note of notes) {
    const { atUs, action } = note.record;
    const ended = spans.filter(({ toUs, end }) => toUs === null && end !== undefined && isEndOf(action, end));
    for (const span of ended) spans[spans.indexOf(span)] = { ...span, toUs: atUs };
    if (ended.length > 0 || roleOf(action, actions) !== "fault") continue;
    const spec = actions.find(action.kind);
    const end = spec?.end?.(action);
    spans.push({
      label: labelOf(note, spec?.title),
      fromUs: atUs,
      toUs: end === undefined ? atUs : null,
      action,
      end,
    });
    if (spans.length > countMax) spans.shift();
  }
  return spans;
}

function labelOf({ record: { action }, processLabel }: InputNote, title = "fault"): string {
  if (CUTS.test(action.kind)) return action.kind.startsWith("cut") ? "links cut" : "partition";
  const word = WORDS[action.kind];
  return word === undefined ? title : `${processLabel ?? action.target} ${word}`;
}
