/** The actions of a run as marks across rows on a time axis. */

import { describeInput } from "#analysis/narration/action-descriptions.ts";
import { variableNames } from "#analysis/narration/variable-wording.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { fieldOf } from "#beam/world/faults/action.ts";
import type { Happening } from "#worker/assigns/board.ts";
import type { TelemetryDeclaration } from "#worker/telemetry-rows.ts";

const ACTIONS_MAX = 100;
const VERBS: Readonly<Record<string, string>> = { propose: "proposed", force: "forced" };
const LABELS: Readonly<Record<string, (target: string) => string>> = {
  move_to_interest: (agent) => `${agent} changed sides`,
  set_limit: () => "new limit",
  remove_limit: () => "limit removed",
};

export function readActionMarks(run: Run, declared: readonly TelemetryDeclaration[]): readonly Happening[] {
  const { world, notes, reports, faults } = run;
  return notes
    .slice(-ACTIONS_MAX)
    .filter(({ number }) => reports.about(number)?.refusal === undefined)
    .map((note) => {
      const { action, atUs } = note.record;
      const verb = VERBS[action.kind];
      const label =
        declared.flatMap(({ labelOf }) => labelOf?.(action) ?? [])[0] ??
        (verb && `${verb} ${String(fieldOf(action, "value")).slice(0, 12)}`) ??
        faults.find(({ input }) => input === note.number)?.label ??
        faults.findLast(({ endedBy }) => endedBy === note.number)?.cure?.title ??
        LABELS[action.kind]?.(action.target) ??
        world.actions.find(action.kind)?.title ??
        action.kind;
      const who = isScripted(world, note) ? "script" : "you";
      const text = describeInput(action, world.actions, {
        who,
        names: variableNames(world.scenario),
        processName: (pid) => note.processLabel ?? pid,
      });
      return { atS: atUs / SECOND_US, kind: "action", label, text: `${text}.` };
    });
}
