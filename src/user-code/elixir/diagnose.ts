/** Compiles a project for a diagnosis: once as an application, and once with its tests. */

import type { Diagnosis, Moment, Progress } from "../../elixir/diagnosis/report.ts";
import {
  applicationOf,
  diagnose,
  type Elixir,
  type Examination,
  Lines,
  SourceFacts,
} from "../../elixir/index.ts";
import type { ProjectFile } from "../../elixir/project/bundle.ts";
import { inPathOrder, isTestBundle, isTestFile, TESTS_MARK } from "../../elixir/project/files.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import type { Scenario } from "../../engine/world/scenario.ts";
import { applicationScenario } from "./application-scenario.ts";
import { compileTests, testScenario } from "./test-scenario.ts";

export interface DiagnosisOptions {
  /** The name under which the files travel in a journal. */
  readonly fileName?: string;
  /** Default 1. */
  readonly seed?: number;
  /** How long the application runs after its start. Default 10 s. */
  readonly untilUs?: number;
  readonly skipsTests?: boolean;
  readonly onProgress?: (progress: Progress) => void;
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

interface Project extends Pick<Examination, "facts" | "lines"> {
  readonly elixir: Elixir;
  readonly fileName: string;
  readonly files: readonly ProjectFile[];
  readonly seed: number;
  readonly notes: Set<string>;
}

const UNTIL_US = 10_000_000;
const NOTHING_RAN = "there is no application, workload or test to run, so only the source was read";

const isOfTests = (one: ProjectFile): boolean => isTestFile(one) || one.file.endsWith("test_helper.exs");

/** A library's servers are started by its users, so none is guessed for it. */
function applicationIn(project: Project, hasTests: boolean): DiagnosedScenario | undefined {
  const { elixir, facts, lines, fileName } = project;
  const files = isTestBundle(project.files) ? project.files.filter((one) => !isOfTests(one)) : project.files;
  const adopts = (name: string): boolean => facts.modules.some((module) => module.adopts.has(name));
  const hasCallback = files.some(({ file, text }) => /(^|\/)mix\.exs$/.test(file) && /\bmod:/.test(text));
  if (
    files.length === 0 ||
    (hasTests && !hasCallback && !adopts("Application") && !adopts("MABEAM.Simulation"))
  )
    return undefined;
  const compiled = lines.instrument(() => elixir.compileProject(files));
  for (const note of compiled.notes) project.notes.add(note);
  const isRun = compiled.withCallback.length > 0 || adopts("MABEAM.Simulation") || !facts.isMixProject;
  const application = isRun ? applicationOf(compiled, fileName) : undefined;
  return application && { scenario: applicationScenario(compiled, application, fileName), files };
}

function testsIn(
  project: Project,
): (DiagnosedScenario & Pick<Examination, "tests" | "failures">) | undefined {
  const { elixir, lines, seed } = project;
  const files = isTestBundle(project.files) ? project.files : inPathOrder([...project.files, TESTS_MARK]);
  const suite = lines.instrument(() => compileTests(elixir, files));
  for (const note of suite.project.notes) project.notes.add(note);
  if (suite.tests.length === 0) return undefined;
  const scenario = testScenario(suite, project.fileName);
  // The scenario's own code also describes each operation, which takes longer and changes no event.
  const modules = [...suite.code.values()];
  const plan = { run: "test", scenario: { ...scenario, code: () => modules }, seed, lines } as const;
  const { listed, failure } = suite.list({ include: [], exclude: [] }, seed);
  const tests = listed.flatMap((test, index) =>
    test.status === "included"
      ? { test, plan: { ...plan, parameters: { test: index + 1, edition: NEWEST_EDITION } } }
      : [],
  );
  const failures = failure === undefined ? [] : [`the tests did not load: ${failure.trim()}`];
  return { scenario, files, tests, failures };
}

/** Throws a `CompileError`. */
export function prepareDiagnosis(
  elixir: Elixir,
  files: readonly ProjectFile[],
  options: DiagnosisOptions,
): PreparedDiagnosis {
  const { fileName = "project.exs", seed = 1, untilUs = UNTIL_US, onProgress = () => undefined } = options;
  const facts = new SourceFacts(files, elixir.parse);
  const lines = new Lines(files, facts);
  const project: Project = { elixir, fileName, files, facts, lines, seed, notes: new Set() };
  const hasTests = options.skipsTests !== true && facts.modules.some(({ role }) => role === "test");
  onProgress({ phase: "compiling", done: 0, total: 2 });
  const application = applicationIn(project, hasTests);
  onProgress({ phase: "compiling", done: 1, total: 2 });
  const test = hasTests ? testsIn(project) : undefined;
  if (application === undefined && test === undefined) project.notes.add(NOTHING_RAN);
  const parameters = { nodes: 1, edition: NEWEST_EDITION };
  return {
    facts,
    lines,
    application: application && {
      run: "application",
      scenario: application.scenario,
      seed,
      parameters,
      lines,
    },
    durationUs: untilUs,
    tests: test?.tests ?? [],
    notes: [...project.notes],
    failures: test?.failures ?? [],
    onProgress,
    scenarios: { application, test },
  };
}

/** Throws a `CompileError`. */
export function diagnoseProject(
  elixir: Elixir,
  files: readonly ProjectFile[],
  options: DiagnosisOptions = {},
): Diagnosis {
  return diagnose(prepareDiagnosis(elixir, files, options));
}
