/** Compiles a project for a diagnosis: once as an application, and once with its tests. */

import type { Code, Node } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Diagnosis, Moment, Progress } from "#elixir/diagnosis/report.ts";
import {
  applicationOf,
  type CompiledProject,
  diagnose,
  type Elixir,
  type Examination,
  Lines,
  SourceFacts,
} from "#elixir/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { manifestOf } from "#elixir/project/checkout.ts";
import { inPathOrder, isSource, isTestBundle, isTestFile, TESTS_MARK } from "#elixir/project/files.ts";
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

interface Project {
  readonly elixir: Elixir;
  readonly fileName: string;
  readonly files: readonly ProjectFile[];
  readonly lines: Lines;
  readonly seed: number;
  /** Each compilation adds itself. */
  readonly compiled: CompiledProject[];
}

const UNTIL_US = 10_000_000;
/** The configuration of every environment counts, also of those that do not run. */
const SETTINGS = /^(?!deps\/)(.*\/)?(mix|config\/.+)\.exs$/;
const NOTHING_RAN = "there is no application, workload or test to run, so only the source was read";

const isOfTests = (one: ProjectFile): boolean => isTestFile(one) || one.file.endsWith("test_helper.exs");

/** A library's servers are started by its users, so none is guessed for it. */
function applicationIn(project: Project, hasTests: boolean): DiagnosedScenario | undefined {
  const { elixir, lines, fileName } = project;
  const files = isTestBundle(project.files) ? project.files.filter((one) => !isOfTests(one)) : project.files;
  const own = files.filter(({ file }) => !file.startsWith("deps/"));
  const says = (pattern: RegExp): boolean => own.some(({ text }) => pattern.test(text));
  const hasSimulation = says(/^\s*use MABEAM\.Simulation\b/m);
  if (files.length === 0 || (hasTests && !hasSimulation && !says(/\bmod:|^\s*use Application\b/m)))
    return undefined;
  const compiled = lines.instrument(() => elixir.compileProject(files));
  project.compiled.push(compiled);
  const isRun = compiled.withCallback.length > 0 || hasSimulation || compiled.applications.length === 0;
  const application = isRun ? applicationOf(compiled, fileName) : undefined;
  return application && { scenario: applicationScenario(compiled, application, fileName), files };
}

function testsIn(
  project: Project,
): (DiagnosedScenario & Pick<Examination, "tests" | "failures">) | undefined {
  const { elixir, lines, seed } = project;
  const files = isTestBundle(project.files) ? project.files : inPathOrder([...project.files, TESTS_MARK]);
  const suite = lines.instrument(() => compileTests(elixir, files));
  project.compiled.push(suite.project);
  if (suite.tests.length === 0) return undefined;
  const scenario = testScenario(suite, project.fileName);
  // The scenario's own code describes each operation, which is slow. A journal needs only the hash of that run.
  const withCode = (code: Code): Scenario => ({ ...scenario, code: () => [...code.values()] });
  const plan = { run: "test", scenario: withCode(suite.code), seed, lines } as const;
  const { listed, failure } = suite.list({ include: [], exclude: [] }, seed);
  const tests = listed.flatMap((test, index) =>
    test.status === "included"
      ? {
          test,
          plan: { ...plan, parameters: { test: index + 1 } },
          assign: (node: Node) => suite.assign(node, index + 1),
        }
      : [],
  );
  const failures = failure === undefined ? [] : [`the tests did not load: ${failure.trim()}`];
  return { scenario: withCode(suite.loggingCodeOf(false)), files, tests, failures };
}

/** Throws a `CompileError`. */
export function prepareDiagnosis(
  elixir: Elixir,
  files: readonly ProjectFile[],
  options: DiagnosisOptions,
): PreparedDiagnosis {
  const { fileName = "project.exs", seed = 1, untilUs = UNTIL_US, onProgress = () => undefined } = options;
  const lines = new Lines(files.filter(isSource));
  const project: Project = { elixir, fileName, files, lines, seed, compiled: [] };
  const hasTests = options.skipsTests !== true && files.some(isTestFile);
  onProgress({ phase: "compiling", done: 0, total: 2 });
  const application = applicationIn(project, hasTests);
  onProgress({ phase: "compiling", done: 1, total: 2 });
  const test = hasTests ? testsIn(project) : undefined;
  const isOwn = ({ file }: ProjectFile): boolean =>
    project.compiled.some(({ ownFiles }) => ownFiles.has(file)) || SETTINGS.test(file);
  const facts = new SourceFacts(files.filter(isOwn), elixir.parse, manifestOf(files)?.documented);
  lines.assignRoles(facts);
  // Each environment has its own list of missing dependencies, and the tests' is enough.
  const all = project.compiled.flatMap((compiled) => compiled.notes);
  const notes = new Set(new Map(all.map((text) => [text.split(":")[0], text])).values());
  if (application === undefined && test === undefined) notes.add(NOTHING_RAN);
  const parameters = { nodes: 1 };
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
    notes: [...notes],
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
