/** `campaign`: runs many seeds with random faults and all checkers, and prints how to reproduce each failure. */

import { writeFileSync } from "node:fs";
import { describeIdle, IdleCheckers } from "#analysis/campaign/idle-checkers.ts";
import { replaySeed, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { findCommonMistakes, type WithMistakes } from "#analysis/run/mistakes.ts";
import { natsUsage } from "#api/node/nats-options.ts";
import { startProgress } from "#api/node/progress.ts";
import { type CommandBody, fail, noteUnused, parseOptions } from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { describeAction } from "#beam/world/input.ts";
import { embeddedFiles, JOURNAL_VERSION } from "#beam/world/journal.ts";
import { allActionsFor } from "#catalog/actions.ts";
import { providedScenario } from "#catalog/load-scenario.ts";
import { failedGuessOf, failedGuessText } from "../failed-guess.ts";
import { noteFilesLeftOut } from "../private-files.ts";
import { runName } from "../settings.ts";
import { type Block, optionsOf, type SeedReport } from "./block.ts";
import { proveCatalogue } from "./catalogue.ts";
import { coverageOf, coverageText, type Drawn, drawnParameters } from "./draw.ts";
import { OPTIONS, type Plan, planOf } from "./plan.ts";
import { employ } from "./thread-pool.ts";

const USAGE = `usage: mabeam campaign [SCENARIO] [options]

  --scenario ID   the same as SCENARIO: a built-in one, an Elixir project, or FILE.ts or FILE.py, which runs with your rights
                  (default: every one; with --plant: the bug's)
  --seeds N       how many seeds of each (default 200)
  --first N       first seed (default 1)
  --with A,B      features to add to the platform; --with "" for none. Without it, each seed of platform draws
                  features and a protocol of its own (not with --plant)
  --set K=V,...   parameters of the scenario; needs --scenario
  --preset        the gallery's parameters in place of the campaign's cheaper ones, and no drawn features; without a
                  scenario, every one that has a preset
  --minutes M     stop after M minutes of wall time
  --faults TIME   length of the phase with faults (default 8s)
  --kinds A,B     draw only these faults: families (network, node, process, storage, custom) or kinds, such as partition or
                  crash_node (default: all; for an Elixir application: network,node,kill_process,custom)
  --healthy TIME  length of the healthy phase (default 4s); up to 12s more while an Elixir workload fails or waits
  --threads N     seeds run in parallel (default: one per CPU core)
${natsUsage(18)}
  --tree PATH     your supervision tree, with --flip ID, as for run
  --data FILE     your table, with --target, --sheet, --split, --types, --decimal, --header, --no-header,
                  --header-line, --data-line and --encoding, as for run
  --plant NAME    enable a seeded bug (docs/reference/seeded-bugs.md): its checker must find it
  --plant all     each seeded bug in turn, plus a canary; prints which were found and how quickly
  --page FILE     with --plant all: write the table of seeds, as in docs/reference/seeded-bugs.md
  --save FILE     write the journal of the first failure, shrunk
  --include-private
                  embed your table and the project's git-ignored files in that journal
  --json          one JSON object per seed (with --plant all: per bug) and a final one with the totals. A seed has
                  its features, any drawn protocol and any warning; the totals have coverage: { features, seedsWithoutFeatures, pairs,
                  protocols }, and comparedNothing: [{ id, reason }] for invariants of yours that compared nothing

Exit code 0 when no seed failed and each invariant of yours compared something (with --plant: when the bug's own
checker found it; with --plant all: when 95 % of them and the canary were found), 1 otherwise; 2 for a mistake in
an Elixir simulation module that every seed has shown.`;

/** Maximum number of failures reported in full, because shrinking one takes up to a hundred runs. */
const REPORTS_MAX = 5;
/** Small enough that a campaign ends on time, and large enough that threads seldom wait. */
const BLOCK_SEEDS = 5;

export const campaignCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const plan = await planOf(parsed.value);
    if (!plan.ok) return fail(plan.error);
    if (!plan.value.isCatalogue) noteUnused(parsed.value, ["page"], "without --plant all");
    if (plan.value.nats !== undefined) noteUnused(parsed.value, ["threads"], "with --nats");
    return plan.value.isCatalogue ? proveCatalogue(plan.value) : campaign(plan.value);
  },
};

async function campaign(plan: Plan): Promise<number> {
  const { plant, isJson } = plan;
  const startedMs = performance.now();
  let seeds = 0;
  let events = 0;
  let failures = 0;
  let isFound = false;
  const expected = new Map<string, number>();
  const drawn: Drawn[] = [];
  const judged: WithMistakes[] = [];
  const warned = new WarnedSeeds();
  const printFailure = createFailurePrinter(plan);
  const idleCheckers = new IdleCheckers();
  const progress = startProgress(plan.count * plan.scenarios.length, "seeds");
  await employ(plan, blocksOf(plan), (report, block) => {
    progress.clear();
    for (const seed of report.seeds) {
      const { violation, mistakes } = seed.outcome;
      seeds++;
      if (seed.drawn !== undefined) drawn.push(seed.drawn);
      events += seed.outcome.events;
      if (isJson) process.stdout.write(`${JSON.stringify(lineOf(seed))}\n`);
      for (const id of seed.outcome.expectedFailures ?? []) expected.set(id, (expected.get(id) ?? 0) + 1);
      if (mistakes !== undefined) judged.push({ mistakes });
      warned.add(seed.outcome);
      idleCheckers.add(seed.outcome.idle, violation !== undefined);
      if (violation === undefined) continue;
      failures++;
      isFound = violation.checker === plant?.checker;
      if (failures === 1 && plan.save !== undefined)
        writeFileSync(plan.save, journalText(block, seed, plan.includesPrivate));
      if (failures <= REPORTS_MAX) printFailure(seed);
    }
    progress.update(seeds);
    return !isFound;
  });
  progress.clear();
  const common = findCommonMistakes(judged);
  if (failures === 0 && common.length > 0) return fail(common.join("\n"));
  const perMinute = Math.round((seeds * 60_000) / (performance.now() - startedMs));
  const found = plant === undefined ? {} : { plant: plant.id, found: isFound };
  const idle = idleCheckers.always;
  const coverage = drawn.length === 0 ? undefined : coverageOf(drawn);
  const totals = {
    seeds,
    failures,
    events,
    perMinute,
    ...found,
    ...(idle.length > 0 && { comparedNothing: idle }),
    coverage,
    ...tableNotesField(plan.parameters),
  };
  if (isJson) process.stdout.write(`${JSON.stringify(totals)}\n`);
  else {
    if (coverage !== undefined) process.stdout.write(coverageText(coverage));
    for (const [id, count] of expected)
      process.stdout.write(`expected failure: ${id} on ${count} of ${pluralize(seeds, "seed")}\n`);
    process.stdout.write(warned.text());
    for (const checker of idle) process.stdout.write(`FAILED: ${describeIdle(checker)}\n`);
    if (failures === 0 && seeds > 0) process.stdout.write(comparedText(plan));
    const unproven = idle.length === 0 ? "" : `, but ${idle.map(({ id }) => id).join(", ")} compared nothing`;
    const verdict = verdictOf(plan, failures, isFound) + warned.verdict() + unproven;
    process.stdout.write(
      `${pluralize(seeds, "seed")}, ${perMinute} a minute, ${pluralize(events, "event")}: ${verdict}\n`,
    );
  }
  return (plant === undefined ? failures === 0 && idle.length === 0 : isFound) ? 0 : 1;
}

/**
 * Interleaves the scenarios, so that a campaign that is cut short covers each. Shrinking takes many runs, so it is done
 * only when the result is shown or saved.
 */
function* blocksOf(plan: Plan): Iterable<Block> {
  const { plant, parameters, isPreset, first, phases, isJson, save } = plan;
  const shrinkMax = isJson ? (save === undefined ? 0 : 1) : REPORTS_MAX;
  const end = first + plan.count;
  for (let seed = first; seed < end; seed += BLOCK_SEEDS) {
    for (const scenario of plan.scenarios) {
      if (performance.now() >= plan.endMs) return;
      const defects = plant === undefined ? [] : [plant.id];
      const until = plant?.checker ?? null;
      const count = Math.min(BLOCK_SEEDS, end - seed);
      const drawsFeatures = plan.drawsFeatures && scenario === "platform";
      yield {
        scenario,
        parameters,
        isPreset,
        drawsFeatures,
        defects,
        first: seed,
        count,
        ...phases,
        until,
        shrinkMax,
      };
    }
  }
}

/** A seed fails unless each invariant that waits was compared, so a campaign without failures can confirm them. */
function comparedText({ file, scenarios: [id = ""] }: Plan): string {
  const checkers = file === undefined ? [] : (providedScenario(id)?.checkers ?? []);
  const ids = checkers.filter(({ waitsFor }) => waitsFor).map((checker) => checker.id);
  return ids.length === 0 ? "" : `compared in every seed: ${ids.join(", ")}\n`;
}

function verdictOf({ plant }: Plan, failures: number, isFound: boolean): string {
  if (plant === undefined) return `${failures} failed`;
  return isFound ? `${plant.id} found by ${plant.checker}` : `${plant.id} not found by ${plant.checker}`;
}

function lineOf({ scenario, outcome, drawn }: SeedReport): object {
  const { seed, events, faults, inputs, violation, expectedFailures, warning, hash } = outcome;
  const counts = { events, faults: faults.length, inputs: inputs.length };
  return {
    scenario,
    seed,
    ...drawn,
    ...counts,
    violation: violation ?? null,
    expectedFailures,
    warning,
    hash,
  };
}

/** The seeds of a campaign that passed with a warning. The report counts them, and shows the lowest. */
class WarnedSeeds {
  #count = 0;
  #lowest: SeedOutcome | undefined;

  add(outcome: SeedOutcome): void {
    if (outcome.warning === undefined || outcome.violation !== undefined) return;
    this.#count++;
    if (this.#lowest === undefined || outcome.seed < this.#lowest.seed) this.#lowest = outcome;
  }

  text(): string {
    const { seed, warning } = this.#lowest ?? {};
    if (warning === undefined) return "";
    return `${[`warning, seed ${seed}: ${warning.summary}`, ...warning.details].join("\n  ")}\n`;
  }

  verdict(): string {
    return this.#count === 0 ? "" : `, ${this.#count} passed with a warning`;
  }
}

// Formats a failing seed as a report, and as a journal that other commands and the page can open.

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
function createFailurePrinter(plan: Plan): (report: SeedReport) => void {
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
