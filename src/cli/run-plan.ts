/** Resolves the run that a command refers to: scenario, seed, parameters and inputs, from its options or from a journal. */

import { existsSync } from "node:fs";
import type { InputOutcome, Outcome } from "#analysis/run/input-outcomes.ts";
import { Run, type RunOptions } from "#analysis/run/run.ts";
import { readText, userPath } from "#api/node/files.ts";
import { startProgress } from "#api/node/progress.ts";
import { readResources } from "#api/node/resources.ts";
import type { Configured, RunPlan } from "#api/node/run-options.ts";
import { durationOption, note, type OptionSpec, type ParsedOptions } from "#api/node/subcommand.ts";
import { LINE_OPTIONS } from "#api/node/table-text.ts";
import {
  checkSeededBugs,
  DEFAULT_SEED,
  DEFAULT_UNTIL_US,
  inputsOfPlan,
  type RunSetup,
} from "#api/run-setup.ts";
import {
  err,
  INPUT_LIMITS,
  type InputLimits,
  NO_LIMITS,
  normaliseText,
  ok,
  type Result,
} from "#beam/base/index.ts";
import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { needsConsole } from "#beam/world/console.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { describeOtherVersion, isEarlierEngine } from "#beam/world/engine.ts";
import { describeAction, type InputRecord } from "#beam/world/input.ts";
import { isOfOtherEngine, type Journal, parseInputs, parseJournal, parseSeed } from "#beam/world/journal.ts";
import { retiredSeededBugsNote } from "#beam/world/migration.ts";
import { type Parameters, type Scenario, settled } from "#beam/world/scenario.ts";
import { ALL_ACTIONS, allActionsFor } from "#catalog/actions.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { labIn } from "#worker/labs/lab-files.ts";
import { prepareInputs } from "#worker/load-console.ts";
import { codeIn } from "#worker/user-code.ts";
import {
  type ConsoleKind,
  isCodeFile,
  isProjectPath,
  scenarioOfFile,
  scenarioOfJournal,
} from "./code-file.ts";
import { FILE_OPTIONS } from "./file-parameters.ts";
import { configure, impliedScenario } from "./settings.ts";
import { withTreePaths } from "./tree-option.ts";

/** The options that `planOf` reads, together with those of a subcommand. */
export function planOptions(own: Pick<OptionSpec, "values" | "flags">): OptionSpec {
  return {
    values: [
      ...own.values,
      "seed",
      "until",
      "input",
      "project",
      "faults",
      "sheet",
      "encoding",
      ...LINE_OPTIONS,
      ...Object.keys(FILE_OPTIONS),
    ],
    lists: ["with", "set", "defect", "tree", "flip"],
    flags: [...own.flags, "preset", "no-limits", "allow-code"],
    takesScenario: true,
    takesSeveral: isProjectPath,
  };
}

/** As `test` and `diagnose` do, it takes the Mix project of the current folder when nothing else is named. */
export function withProjectHere(options: ParsedOptions): ParsedOptions {
  const { positional, values } = withTreePaths(options);
  const isNamed = positional.length > 0 || values.has("input") || impliedScenario(values) !== undefined;
  return isNamed || !existsSync(userPath("mix.exs")) ? options : { ...options, positional: ["."] };
}

/** Virtual time between two progress updates. */
const SLICE_US = 100_000;
const OUTCOMES_SHOWN = 20;

/** Reads SCENARIO and the options of `PLAN_USAGE`; every refusal names the option or file that is wrong. */
export async function planOf(
  options: ParsedOptions,
  find: (id: string) => Result<Scenario> = findScenario,
  consoleKind?: ConsoleKind,
): Promise<Result<RunPlan>> {
  const { positional, values, flags } = withTreePaths(options);
  if (flags.has("preset") && values.has("input"))
    return err("give --preset or --input, not both: a journal has its own parameters");
  if (values.has("project") && (!values.has("input") || positional.length > 0))
    return err("--project completes a journal, so it needs --input and no SCENARIO");
  const limits = flags.has("no-limits") ? NO_LIMITS : INPUT_LIMITS;
  const journal = readJournal(values.get("input"), limits);
  if (!journal.ok) return journal;
  const recorded = journal.value;
  const id = positional[0] ?? recorded?.scenario ?? impliedScenario(values);
  if (id === undefined)
    return err(
      "no scenario given; name one or a project folder (such as .), or pass --input FILE; see --help",
    );
  const found = isCodeFile(positional[0])
    ? await scenarioOfFile(positional, values, consoleKind)
    : ((recorded && (await scenarioOfJournal(recorded, flags.has("allow-code"), values.get("project")))) ??
      find(id));
  if (!found.ok) return found;
  const seed = parseSeed(values.get("seed") ?? String(recorded?.seed ?? DEFAULT_SEED));
  if (!seed.ok) return seed;
  const untilUs = durationOption(values, "until", `${recorded?.untilUs ?? DEFAULT_UNTIL_US}us`);
  if (!untilUs.ok) return untilUs;
  const configured = await configure(found.value, { values, flags }, recorded);
  if (!configured.ok) return configured;
  const named = values.get("defect")?.split(",") ?? recorded?.defects ?? [];
  const defects = checkSeededBugs(named);
  if (!defects.ok) return defects;
  const retired = retiredSeededBugsNote(named);
  if (retired !== undefined) note(retired);
  const setup = { ...configured.value, seed: seed.value };
  const faults = readFaults(values.get("faults"), limits, setup);
  if (!faults.ok) return faults;
  // Only now is it known which actions the journal's code defines.
  const replayed = parseInputs(recorded?.inputs ?? [], allActionsFor(setup.scenario));
  if (!replayed.ok) return err(`${values.get("input")}: ${replayed.error}`);
  if (needsConsole(replayed.value) && !flags.has("allow-code"))
    return err(
      'the journal contains console entries, which are Elixir code. Read them under "inputs", and add --allow-code to run them.',
    );
  const inputs = [...replayed.value, ...faults.value].sort((a, b) => a.atUs - b.atUs);
  const prepared = await prepareInputs(inputs);
  if (!prepared.ok) return prepared;
  const same =
    recorded !== undefined &&
    isSameSystem(setup, recorded.parameters) &&
    faults.value.length === 0 &&
    untilUs.value === recorded.untilUs &&
    seed.value === recorded.seed;
  return ok({
    ...setup,
    untilUs: untilUs.value,
    inputs,
    writtenInputs: faults.value,
    defects: defects.value,
    expectedHash: same && recorded.hash !== "" ? recorded.hash : undefined,
    events: same ? recorded.events : undefined,
    otherEngine: recorded && isOfOtherEngine(recorded) ? recorded.engine : undefined,
  });
}

/** Other code and other features are meant to give another hash than the journal's. */
function isSameSystem({ parameters }: Configured, recorded: Parameters): boolean {
  return (
    identityOf(parameters) === identityOf(recorded) &&
    featureIdsIn(parameters[WITH_PARAMETER]).join() === featureIdsIn(recorded[WITH_PARAMETER]).join()
  );
}

/** The name of an Elixir file is in its stack traces, and so in the hash. */
function identityOf(parameters: Parameters): string {
  const code = codeIn(parameters) ?? "";
  return (
    (isElixirFile(fileNameOf(code)) ? code : contentHashOf(code)) + contentHashOf(labIn(parameters) ?? "")
  );
}

/** The run at its beginning. */
export function openPlan(
  plan: RunPlan,
  how: Pick<RunOptions, "checks" | "isLean" | "isSampled" | "archive">,
): Run {
  const { scenario, seed, parameters, inputs, defects } = plan;
  return new Run({
    scenario,
    seed,
    parameters,
    resources: readResources(scenario, parameters),
    inputs,
    defects,
    knownActions: ALL_ACTIONS,
    ...how,
  });
}

/** Runs to the end of the plan. Slices end between instants, so they do not change the hash. */
export function runPlan(run: Run, { untilUs, events, expectedHash, otherEngine }: RunPlan): void {
  const progress = startProgress(untilUs / 1e6, "virtual s");
  for (let atUs = SLICE_US; process.stderr.isTTY && atUs < untilUs && !run.stopped; atUs += SLICE_US) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    progress.update(atUs / 1e6);
  }
  if (events === undefined) run.advance(untilUs, Number.POSITIVE_INFINITY);
  else {
    run.advanceTo(untilUs, events, expectedHash);
    // Another version's count of events means nothing in a run that differs, so all events of the last instant are handled.
    if (otherEngine !== undefined && run.world.hash() !== expectedHash)
      run.advanceTo(untilUs, Number.POSITIVE_INFINITY);
  }
  progress.clear();
}

/** Runs while an Elixir application is starting, at most to `untilUs`. A start that fails or hangs stops the run. */
export function finishStart(run: Run, untilUs: number): void {
  const isStarting = (): boolean =>
    run.checks.states().some(({ id, whyIdle }) => id === "application_runs" && whyIdle !== undefined);
  while (!run.stopped && run.world.nowUs < untilUs && isStarting())
    run.advance(Math.min(untilUs, run.world.nowUs + SLICE_US), Number.POSITIVE_INFINITY);
}

export const UNFINISHED_TESTS =
  "the tests were still running at the end; give a later --until for their verdict";

/** A journal ends where its test failed. Under another schedule, the test may not have come that far. */
export function hasUnfinishedTests({ checks, stopped }: Run): boolean {
  return !stopped && checks.states().some(({ id, whyIdle }) => id === "tests_pass" && whyIdle !== undefined);
}

/** Nothing, unless the plan is a journal of another engine version whose hash the run does not have. */
export function otherVersionNotes({ otherEngine, expectedHash, inputs }: RunPlan, run?: Run): string[] {
  if (otherEngine === undefined || (run !== undefined && run.world.hash() === expectedHash)) return [];
  const replayed = inputs.map((input) => ({
    ...input,
    processLabel: run?.notes.find(({ record }) => record.action === input.action)?.processLabel,
  }));
  return [
    describeOtherVersion({ inputs: replayed, isJournal: true, isNewer: !isEarlierEngine(otherEngine) }),
  ];
}

/** The ways in which a finished run differs from what its files asked for, and its scenario's warnings. */
export function notesOf(
  plan: RunPlan,
  outcomes: readonly (InputRecord & Outcome & { readonly number?: number })[],
  run?: Run,
): readonly string[] {
  const { inputs, untilUs, scenario, seed, parameters } = plan;
  const notes = otherVersionNotes(plan, run);
  const others = outcomes.filter(({ status }) => status !== "done");
  for (const input of others.slice(0, OUTCOMES_SHOWN)) {
    const reason = "reason" in input ? input.reason : "it had no answer yet when the run ended";
    const { script = [] } = settled(scenario, seed, parameters);
    const isScripted = (input.number ?? Number.POSITIVE_INFINITY) <= script.length;
    notes.push(
      `${input.status} ${inputText(input, scenario)}${isScripted ? " (the scenario's script)" : ""}: ${reason}`,
    );
  }
  if (others.length > OUTCOMES_SHOWN)
    notes.push(
      `${others.length - OUTCOMES_SHOWN} more were skipped, refused or pending; run --json lists all`,
    );
  const late = listLateInputs({ inputs, untilUs });
  if (late[0] !== undefined) {
    const which =
      late.length === 1 ? "1 input was not applied" : `${late.length} inputs were not applied; the first`;
    notes.push(`the run ends at ${untilUs / 1e6} s (--until), so ${which}: ${inputText(late[0], scenario)}`);
  }
  const [first, ...more] = run?.checks.states().filter(({ isIncomplete }) => isIncomplete) ?? [];
  if (first !== undefined) {
    const rest = more.length === 0 ? "" : `; nor were ${more.length} more, which count as not applicable too`;
    notes.push(`the invariant ${first.id} was not fully checked: ${first.whyIdle}${rest}`);
  }
  const read = (): readonly string[] => scenario.warnings?.(run?.world.nodes ?? [], parameters) ?? [];
  const warnings = run === undefined ? read() : tryReading(run.world, read);
  return [
    ...notes,
    ...(warnings ?? ["a console entry has left a state that the scenario's warnings cannot read"]),
  ];
}

function inputText({ atUs, action }: InputRecord, scenario: Scenario): string {
  // A plan names an Elixir process without the prefix of its atom.
  return `at ${atUs / 1e6} s, ${describeAction(action, allActionsFor(scenario)).replace(/\b(n\d+:)Elixir\./, "$1")}`;
}

/** The inputs of a plan that was written as sentences. */
function readFaults(
  file: string | undefined,
  limits: InputLimits,
  setup: RunSetup,
): Result<readonly InputRecord[]> {
  if (file === undefined) return ok([]);
  const text = readText(file, limits.bytes);
  if (!text.ok) return err(`${file}: ${text.error}`);
  const inputs = inputsOfPlan(normaliseText(text.value), setup, limits);
  return inputs.ok ? inputs : err(`${file}, ${inputs.error}`);
}

function readJournal(file: string | undefined, limits: InputLimits): Result<Journal | undefined> {
  if (file === undefined) return ok(undefined);
  const text = readText(file, limits.bytes);
  const journal = text.ok ? parseJournal(text.value, ALL_ACTIONS, limits) : text;
  return journal.ok ? journal : err(`${file}: ${journal.error}`);
}

/** Whether an action of the written plan was skipped, or came after the end. A refusal is the system's answer, and may be intended. */
export function hasMissedAction({ writtenInputs = [] }: RunPlan, outcomes: readonly InputOutcome[]): boolean {
  const attempted = Map.groupBy(
    outcomes.filter(({ status }) => status !== "skipped"),
    ({ action }) => action,
  );
  // An action may have waited for the application's start, so its time does not identify it.
  return [...Map.groupBy(writtenInputs, ({ action }) => action)].some(
    ([action, written]) => (attempted.get(action)?.length ?? 0) < written.length,
  );
}

/** The inputs that lie after the end of the run. */
export function listLateInputs({
  inputs,
  untilUs,
}: Pick<RunPlan, "inputs" | "untilUs">): readonly InputRecord[] {
  return inputs.filter(({ atUs }) => atUs > untilUs);
}
