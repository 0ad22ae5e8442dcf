/** Replays a failure from nothing but the text of its journal. */

import type { LabFailure } from "#analysis/labs/results.ts";
import { Run } from "#analysis/run/run.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { parseJournal } from "#beam/world/journal.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { journalOfFailure } from "#worker/labs/lab-files.ts";
import { loadLab, loadSolution } from "../load-lab.ts";

export async function openFailure(
  failure: LabFailure,
  files: Parameters<typeof journalOfFailure>[1],
): Promise<Run> {
  const journal = parseJournal(JSON.stringify(journalOfFailure(failure, files)), CORE_ACTIONS);
  if (!journal.ok) throw new Error(journal.error);
  const { seed, parameters, inputs, attachments = {} } = journal.value;
  const fileOf = (name: string) => {
    const reference = String(parameters[name]);
    return { fileName: fileNameOf(reference), text: attachments[reference] ?? "" };
  };
  const { scenario } = await loadSolution(loadLab(fileOf("lab")), fileOf("code"));
  const { code: _code, lab: _lab, ...given } = parameters;
  const resolved = resolveParameters(scenario, given);
  if (!resolved.ok) throw new Error(resolved.error);
  return new Run({ scenario, seed, parameters: resolved.value, resources: {}, inputs });
}

export async function replayOf(failure: LabFailure, files: Parameters<typeof journalOfFailure>[1]) {
  const run = await openFailure(failure, files);
  const { untilUs, events = 0, hash } = failure.run;
  run.advanceTo(untilUs, events, hash);
  const { checker, text, atUs } = run.checks.firstViolation ?? {};
  return { check: checker, cause: text, atUs, hash: run.world.hash() };
}
