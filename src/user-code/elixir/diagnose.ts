/** Compiles a project for a diagnosis: once as an application, and once with its tests. */

import {
  applicationOf,
  type Elixir,
  type Examination,
  Lines,
  SourceFacts,
} from "../../elixir/index.ts";
import type { Moment } from "../../elixir/diagnosis/report.ts";
import type { ProjectFile } from "../../elixir/project/bundle.ts";
import { inPathOrder, isTestBundle, isTestFile, TESTS_MARK } from "../../elixir/project/files.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import { type Parameters, resolveParameters, type Scenario, settled } from "../../engine/world/scenario.ts";
import { applicationScenario } from "./application-scenario.ts";
import { compileTests, testScenario } from "./test-scenario.ts";

export interface DiagnosisOptions {
  /** Default 1. */
  readonly seed?: number;
  /** How long the application runs after its start. Default 10 s. */
  readonly durationUs?: number;
  readonly skipsTests?: boolean;
}

/** A scenario, and the files that load as it. */
export interface DiagnosedScenario {
  readonly scenario: Scenario;
  readonly files: readonly ProjectFile[];
}

export interface PreparedDiagnosis extends Examination {
  /** Those in which the findings have their moments. */
  readonly scenarios: Readonly<Record<Moment["run"], DiagnosedScenario | undefined>>;
}

const DURATION_US = 10_000_000;

const newestEdition = ({ parameters }: Scenario): Parameters =>
  parameters.some(({ isEdition }) => isEdition) ? { edition: NEWEST_EDITION } : {};

/** Throws a `CompileError` or a `CodeError`. `diagnose` takes the result. */
export function prepareDiagnosis(
  elixir: Elixir,
  { fileName, files }: { readonly fileName: string; readonly files: readonly ProjectFile[] },
  { seed = 1, durationUs = DURATION_US, skipsTests = false }: DiagnosisOptions = {},
): PreparedDiagnosis {
  const facts = new SourceFacts(files, elixir.parse);
  const lines = new Lines(files, facts);
  const notes = new Set<string>();
  const failures: string[] = [];
  const plan = (run: Moment["run"], scenario: Scenario, given: Parameters) => {
    const parameters = { ...given, ...newestEdition(scenario) };
    return { run, scenario, seed, parameters, lines };
  };

  const ownFiles = isTestBundle(files) ? files.filter((file) => !isTestFile(file) && !file.file.endsWith("test_helper.exs")) : files;
  // A library's servers are started by its users, so none is guessed.
  const isStarted = facts.modules.some(({ adopts }) => adopts.has("Application") || adopts.has("MABEAM.Simulation"));
  const hasTests = !skipsTests && files.some(isTestFile);
  let application: DiagnosedScenario | undefined;
  if (ownFiles.length > 0 && (isStarted || !hasTests || /\bmod:/.test(files.find(({ file }) => file === "mix.exs")?.text ?? ""))) {
    const project = lines.instrument(() => elixir.compileProject(ownFiles));
    const isRun = isStarted || project.withCallback.length > 0 || !facts.isMixProject;
    const found = isRun ? applicationOf(project, fileName) : undefined;
    for (const note of project.notes) notes.add(note);
    application = found && { scenario: applicationScenario(project, found, fileName), files: ownFiles };
  }

  let test: DiagnosedScenario | undefined;
  let tests: Examination["tests"] = [];
  if (hasTests) {
    const testFiles = isTestBundle(files) ? files : inPathOrder([...files, TESTS_MARK]);
    const suite = lines.instrument(() => compileTests(elixir, testFiles));
    for (const note of suite.project.notes) notes.add(note);
    if (suite.tests.length > 0) {
      const scenario = testScenario(suite, fileName);
      const quiet = { ...scenario, code: () => [...suite.code.values()] };
      const { listed, failure } = suite.list({ include: [], exclude: [] }, seed);
      if (failure !== undefined) failures.push(`the tests did not load: ${failure.trim()}`);
      test = { scenario, files: testFiles };
      tests = listed.flatMap((one, index) =>
        one.status === "included" ? { test: one, plan: plan("test", quiet, { test: index + 1 }) } : [],
      );
    }
  }
  if (application === undefined && tests.length === 0 && failures.length === 0)
    notes.add("there is no application, workload or test to run, so only the source was read");
  return {
    facts,
    lines,
    application: application && plan("application", application.scenario, { nodes: 1 }),
    durationUs,
    tests,
    notes: [...notes],
    failures,
    scenarios: { application, test },
  };
}
