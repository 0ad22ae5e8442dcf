/** Parses a campaign's command-line options. */

import { statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { drawableFaults, isAmong } from "#analysis/campaign/nemesis.ts";
import type { SeededBug } from "#analysis/seeded-bug.ts";
import { outputPath, readText } from "#api/node/files.ts";
import { NATS_OPTIONS, type NatsServer, natsServerOf } from "#api/node/nats-options.ts";
import { durationOption, type ParsedOptions, shellWord, wholeNumbers } from "#api/node/subcommand.ts";
import { LINE_OPTIONS } from "#api/node/table-text.ts";
import { unknownSeededBug } from "#api/run-setup.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { migrateParameters } from "#beam/world/migration.ts";
import { nodeCountOf, type Parameters, type Scenario } from "#beam/world/scenario.ts";
import { findScenario, SCENARIOS, withFeaturesOf } from "#catalog/scenarios.ts";
import { findSeededBug } from "#catalog/seeded-bugs.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { isCodeFile, isProjectPath, scenarioOfFile } from "../code-file.ts";
import { attachSettings, FILE_OPTIONS } from "../file-parameters.ts";
import { withPreset } from "../preset.ts";
import { INCLUDE_PRIVATE } from "../private-files.ts";
import { impliedScenario, noteRetired, settingsOf } from "../settings.ts";
import { withTreePaths } from "../tree-option.ts";
import { type Block, setupOf } from "./block.ts";

export interface Plan {
  readonly scenarios: readonly string[];
  /** The user's file that the scenario comes from. */
  readonly file: string | undefined;
  readonly parameters: Parameters;
  readonly isPreset: boolean;
  /** Whether seeds of the built-in platform draw their features. */
  readonly drawsFeatures: boolean;
  readonly plant: SeededBug | undefined;
  /** Whether to test every seeded bug in turn. */
  readonly isCatalogue: boolean;
  readonly first: number;
  readonly count: number;
  readonly endMs: number;
  readonly phases: Pick<Block, "faultsUs" | "healthyUs" | "kinds">;
  /** The command-line options that reproduce these phases and parameters; empty for the defaults. */
  readonly phaseOptions: string;
  readonly threads: number;
  readonly nats: NatsServer | undefined;
  readonly save: string | undefined;
  readonly includesPrivate: boolean;
  /** The file to which the table of seeded bugs and their seeds is written. */
  readonly page: string | undefined;
  readonly isJson: boolean;
}

export const OPTIONS = {
  values: [
    "scenario",
    "seeds",
    "first",
    "minutes",
    "faults",
    "healthy",
    "plant",
    "page",
    "save",
    "threads",
    "sheet",
    "encoding",
    ...LINE_OPTIONS,
    ...NATS_OPTIONS,
    ...Object.keys(FILE_OPTIONS),
  ],
  lists: ["with", "set", "tree", "flip", "kinds"],
  flags: ["preset", "json", INCLUDE_PRIVATE],
  takesScenario: true,
  takesSeveral: isProjectPath,
};

const FAULTS = "8s";
const HEALTHY = "4s";
const THREADS_MAX = 1_024;
const ALL = "all";

export async function planOf(options: ParsedOptions): Promise<Result<Plan>> {
  const { positional, values, flags } = withTreePaths(options);
  const name = values.get("plant");
  const plant = name === undefined || name === ALL ? undefined : findSeededBug(name);
  if (plant?.ok === false) return err(unknownSeededBug(name ?? ""));
  if (positional.length > 0 && values.has("scenario")) return err("give SCENARIO or --scenario, not both");
  // With a seeded bug, --with adds to the bug's own scenario.
  const implied = plant !== undefined && values.has("with") ? undefined : impliedScenario(values);
  const chosen = positional[0] ?? values.get("scenario") ?? implied;
  const paths = [chosen ?? plant?.value.scenario ?? [], positional.slice(1)].flat();
  const subject = await subjectOf({ positional: paths, values, flags });
  if (!subject.ok) return subject;
  const { parameters, isPreset } = subject.value;
  const counts = wholeNumbers(values, {
    seeds: { initial: 200, min: 1, max: SEED_MAX },
    first: { initial: 1, min: 0, max: SEED_MAX },
    threads: { initial: availableParallelism(), min: 1, max: THREADS_MAX },
  });
  if (!counts.ok) return counts;
  const { seeds, first, threads } = counts.value;
  if (first + seeds - 1 > SEED_MAX) return err(`--first and --seeds go past the last seed, ${SEED_MAX}`);
  const save = outputPath("save", values.get("save"));
  const page = outputPath("page", values.get("page"));
  const minutes = Number(values.get("minutes") ?? Number.POSITIVE_INFINITY);
  const faults = durationOption(values, "faults", FAULTS);
  const healthy = durationOption(values, "healthy", HEALTHY);
  if (!(minutes > 0)) return err("--minutes takes a number above 0");
  const nats = natsServerOf(values);
  if (!nats.ok) return nats;
  if (!save.ok) return save;
  if (!page.ok) return page;
  // The page's own text is written back, so it must be read without loss.
  const kept =
    page.value && statSync(page.value, { throwIfNoEntry: false })?.isFile() && readText(page.value, Infinity);
  if (kept && !kept.ok) return err(`--page: ${kept.error}`);
  if (!faults.ok) return faults;
  if (!healthy.ok) return healthy;
  const kinds = values
    .get("kinds")
    ?.split(",")
    .map((kind) => kind.trim());
  const problem = kinds && whyNotDrawable(kinds, subject.value);
  if (problem !== undefined) return err(problem);
  return ok({
    ...subject.value,
    file: isCodeFile(chosen) ? [chosen, ...positional.slice(1)].map(shellWord).join(" ") : undefined,
    // Features are not drawn for a seeded bug, so that its recorded seeds stay valid.
    drawsFeatures: name === undefined && !isPreset && !isCodeFile(chosen) && !(WITH_PARAMETER in parameters),
    plant: plant?.value,
    isCatalogue: name === ALL,
    first,
    count: seeds,
    endMs: performance.now() + minutes * 60_000,
    phases: { faultsUs: faults.value, healthyUs: healthy.value, ...(kinds && { kinds }) },
    phaseOptions: (isPreset ? " --preset" : "") + repeatedOptions(values),
    threads,
    nats: nats.value,
    save: save.value,
    includesPrivate: flags.has(INCLUDE_PRIVATE),
    page: page.value,
    isJson: flags.has("json"),
  });
}

/** The options that a command to repeat a seed needs. */
function repeatedOptions(values: ParsedOptions["values"]): string {
  return [
    "faults",
    "healthy",
    "kinds",
    "with",
    "set",
    "flip",
    "sheet",
    "encoding",
    ...LINE_OPTIONS,
    ...Object.keys(FILE_OPTIONS),
  ]
    .filter((option) => values.has(option))
    .map((option) =>
      option === "header"
        ? ` --${values.get(option) === "no" ? "no-" : ""}header`
        : ` --${option} ${shellWord(values.get(option) ?? "")}`,
    )
    .join("");
}

type Subject = Pick<Plan, "scenarios" | "parameters" | "isPreset">;

/** A campaign that could draw none of the chosen faults would pass without testing anything. */
function whyNotDrawable(kinds: readonly string[], subject: Subject): string | undefined {
  const faults = subject.scenarios.flatMap((id) => {
    const setup = setupOf({ ...subject, scenario: id, defects: [] });
    if (!setup.ok) return [];
    const { scenario, parameters } = setup.value;
    return drawableFaults(scenario.actions, nodeCountOf(scenario, parameters));
  });
  const unknown = kinds.find((kind) => !faults.some((fault) => isAmong(fault, [kind])));
  if (unknown === undefined) return undefined;
  const names = new Set([...faults.map(({ family }) => family), ...faults.map(({ id }) => id)]);
  return `--kinds: there is no fault "${unknown}" here; choose from ${[...names].join(", ")}`;
}

/** What the campaign runs. Every scenario has accepted the parameters, so that no thread refuses them later. */
async function subjectOf({ positional, values, flags }: ParsedOptions): Promise<Result<Subject>> {
  const [id] = positional;
  const [plant, isPreset] = [values.get("plant"), flags.has("preset")];
  const found =
    id === undefined
      ? ok(undefined)
      : isCodeFile(id)
        ? await scenarioOfFile(positional, values)
        : findScenario(id);
  if (!found.ok) return found;
  const settings = settingsOf(values);
  if (!settings.ok) return settings;
  const own = found.value ? settings.value : migrateParameters([], settings.value);
  const names = Object.keys(own);
  if (plant === ALL && isPreset) return err("--preset does not go with --plant all");
  if (names.length > 0 && (plant === ALL || id === undefined))
    return err("--set needs one --scenario, and does not go with --plant all; nor does --with");
  const scenarios = found.value ? [found.value] : scenariosFor(isPreset);
  const given = found.value ? await withFiles(found.value, own, { values, flags }) : ok(own);
  if (!given.ok) return given;
  if (found.value === undefined) noteRetired([], settings.value);
  const block = { parameters: given.value, isPreset, defects: plant === undefined ? [] : [plant] };
  for (const scenario of isPreset || names.length > 0 ? scenarios : []) {
    const setup = setupOf({ ...block, scenario: scenario.id });
    if (!setup.ok) return setup;
  }
  return ok({ scenarios: scenarios.map((one) => one.id), parameters: given.value, isPreset });
}

/** Without a SCENARIO: all, or all that have a preset. */
function scenariosFor(isPreset: boolean): readonly Scenario[] {
  return SCENARIOS.filter(
    ({ id }) => !isPreset || SUMMARIES.some((entry) => entry.id === id && entry.preset !== undefined),
  );
}

async function withFiles(
  found: Scenario,
  settings: Parameters,
  { values, flags }: Pick<ParsedOptions, "values" | "flags">,
): Promise<Result<Parameters>> {
  const all = flags.has("preset") ? withPreset(found, settings) : ok(settings);
  const scenario = all.ok ? withFeaturesOf(found, all.value) : all;
  if (!scenario.ok) return scenario;
  noteRetired(scenario.value.parameters, { ...scenario.value.namedInCode, ...settings });
  return attachSettings(scenario.value, migrateParameters(scenario.value.parameters, settings), values);
}
