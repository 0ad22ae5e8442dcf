/** How each input of a run has ended so far. */

import type { InputRecord } from "#beam/world/input.ts";
import type { InputNote } from "./input-note.ts";
import type { Run } from "./run.ts";

/**
 * - `done`: it took effect.
 * - `refused`: it reached the system, which declined it or lost it for good.
 * - `skipped`: its target was absent or already in that state, so it was not attempted.
 * - `pending`: the system has not answered yet, for example for lack of a quorum.
 */
export type Outcome =
  | { readonly status: "done" | "pending" }
  | { readonly status: "refused" | "skipped"; readonly reason: string };

export type InputOutcome = InputRecord & Outcome & { readonly number: number };

/** Of all inputs whose time has come, in order of time. */
export function outcomesOf(run: Run): readonly InputOutcome[] {
  const applied = run.notes.map((note) => ({ ...note.record, number: note.number, ...statusOf(run, note) }));
  const skipped = run.skipped.map((input) => ({ ...input, status: "skipped" as const }));
  return [...applied, ...skipped].sort((a, b) => a.atUs - b.atUs || a.number - b.number);
}

/** Of an input that was not skipped. */
export function statusOf({ world, reports }: Run, { number, record }: InputNote): Outcome {
  const report = reports.about(number);
  if (report?.refusal !== undefined) return { status: "refused", reason: report.refusal };
  const spec = world.actions.find(record.action.kind);
  if (report !== undefined || spec?.reportsOutcome !== true) return { status: "done" };
  const reason = spec.whyLost?.(world, record.action, number);
  return reason === undefined ? { status: "pending" } : { status: "refused", reason };
}
