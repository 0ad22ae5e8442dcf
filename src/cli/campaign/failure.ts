/** Formats a failing seed as a report, and as a journal that other commands and the page can open. */

import { replaySeed } from "../../analysis/campaign/seed-run.ts";
import { formatSeconds } from "../../analysis/figures/numbers.ts";
import { allActionsFor } from "../../catalog/actions.ts";
import { providedScenario } from "../../catalog/load-scenario.ts";
import { pluralize, SECOND_US } from "../../engine/base/index.ts";
import { ENGINE_VERSION } from "../../engine/world/engine.ts";
import { describeAction } from "../../engine/world/input.ts";
import { embeddedFiles, JOURNAL_VERSION } from "../../engine/world/journal.ts";
import { failedGuessOf, failedGuessText } from "../failed-guess.ts";
import { noteFilesLeftOut } from "../private-files.ts";
import { runName } from "../settings.ts";
import { type Block, optionsOf, type SeedReport } from "./block.ts";
import { drawnParameters } from "./draw.ts";
import type { Plan } from "./plan.ts";

export function journalText(
  block: Block,
  { outcome, small, drawn }: SeedReport,
  includesPrivate = false,
): string {
  const options = optionsOf(block, outcome.seed, drawn);
  const { inputs, untilUs, hash, seed } = small?.outcome ?? outcome;
  // The seed ran in another thread, so this one does not know yet which files it reads.
  if (options.scenario.codeThatWasRead !== undefined) replaySeed(options, (small?.outcome ?? outcome).faults);
  const planted = block.defects.length === 0 ? {} : { defects: block.defects };
  const run = { scenario: block.scenario, seed, parameters: options.parameters, ...planted };
  const head = { journal: JOURNAL_VERSION, engine: ENGINE_VERSION, ...run };
  const files = embeddedFiles(options, inputs, includesPrivate);
  noteFilesLeftOut(files, includesPrivate);
  return `${JSON.stringify({ ...head, inputs, untilUs, hash, ...files }, null, 2)}\n`;
}

/** A guess of what to start fails in the same way under every seed, so it is explained once. */
export function createFailurePrinter(plan: Plan): (report: SeedReport) => void {
  let isExplained = false;
  return (report) => {
    const { violation, faults } = report.small?.outcome ?? report.outcome;
    const isBeforeFaults = faults.every(({ atUs }) => atUs > (violation?.atUs ?? 0));
    const failed = isBeforeFaults ? failedGuessOf(providedScenario(report.scenario), violation) : undefined;
    if (failed === undefined && !plan.isJson) process.stdout.write(`${failureText(report, plan)}\n`);
    if (failed === undefined || isExplained) return;
    isExplained = true;
    (plan.isJson ? process.stderr : process.stdout).write(failedGuessText(failed, plan.file ?? "FILE"));
  };
}

export function failureText(
  { scenario, outcome, small, drawn }: SeedReport,
  { plant, phaseOptions, file, parameters }: Plan,
): string {
  const planted = plant === undefined ? "" : ` --plant ${plant.id}`;
  const protocol = drawn?.protocol === undefined ? "" : ` --set protocol=${drawn.protocol}`;
  const chosen = drawn === undefined ? "" : ` --with=${drawn.features.join()}${protocol}`;
  const name = runName(scenario, drawn === undefined ? parameters : drawnParameters(drawn));
  // Time, text and faults are all those of the run that `journalText` saves.
  const { violation, faults, inputs, seed } = small?.outcome ?? outcome;
  const shrinking = small === undefined ? "" : `, ${faults.length} after shrinking`;
  const actions = allActionsFor(providedScenario(scenario) ?? {});
  const healing = inputs[faults.length];
  return [
    `FAILED ${name} seed ${seed}: ${violation?.checker} at t ${formatSeconds((violation?.atUs ?? 0) / SECOND_US, 6)}`,
    `  ${violation?.text}`,
    `  ${pluralize(outcome.faults.length, "fault")}${shrinking}${faults.length === 0 ? ": it fails without any fault" : ":"}`,
    ...faults.map(
      ({ atUs, action }) => `    t ${formatSeconds(atUs / SECOND_US, 6)}  ${describeAction(action, actions)}`,
    ),
    ...(healing === undefined
      ? []
      : [`    t ${formatSeconds(healing.atUs / SECOND_US, 6)}  heal all faults`]),
    `  reproduce: mabeam campaign ${file?.includes(" ") ? file : `--scenario ${file ?? scenario}`} --first ${seed} --seeds 1${chosen}${phaseOptions}${planted}`,
  ].join("\n");
}
