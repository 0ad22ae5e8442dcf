/** Loads a user's Elixir file or project bundle as a scenario. What it contains decides which kind. */

/**
 * An Elixir file is a voting policy if one of its modules has a public `vote/2`, and none has anything to start.
 *
 * `vote/2` gets the same input as [in Python](docs/reference/api.md#python), as a map with atoms for keys, names and
 * decisions. It returns `{vote, state}`. A vote is `:accept`, `:reject` or `:abstain`, alone or as `{decision,
 * "reason"}` or `%{decision: …, reason: "…"}`. The state is `nil` after a start or restart, and may print as at most
 * 100,000 characters.
 *
 * Each call runs on an empty node of its own, at the run's virtual time and with a seed from the run, so only the
 * state outlives it. The file's top-level expressions are not run. An exception, a wrong result, an endless loop or a
 * wait of 60 virtual seconds makes the agent exit. More than five failures in a row on a node break the invariant
 * `elixir_calls_succeed`.
 *
 * @reference api Voting policy in Elixir
 */

import type { Solver } from "#analysis/labs/lab.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  type Ballot,
  type Call,
  ELIXIR,
  type Outcome,
  policyScenario,
} from "#catalog/builders/user-function.ts";
import {
  applicationOf,
  type CompiledProject,
  CompileError,
  compileSession,
  declaredApplication,
  type Elixir,
  featureOptionsOf,
  loadElixir,
  type Policy,
  policyOf,
  refuseUnsupported,
  sessionStart,
  solutionOf,
} from "#elixir/index.ts";
import { compileForPlatform, teamCode, teamOf } from "#elixir/platform/index.ts";
import { filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import {
  definesAgents,
  isElixirFile,
  isSource,
  isTestBundle,
  runsOnPlatform,
  TESTS_MARK,
  whyTooMuch,
} from "#elixir/project/files.ts";
import { adaptScenario, MAX_LEARNING_RATE } from "#mabeam/platform/index.ts";
import { TRAINING_VARIABLES } from "#mabeam/tuning/model/index.ts";
import { describeLeftOutFiles } from "#worker/attachments/left-out-files.ts";
import { loadConsole } from "#worker/load-console.ts";
import {
  isSessionFile,
  NOTEBOOK_HEADING,
  notebookFileName,
  sessionFileName,
  sourceFileName,
} from "#worker/session-file.ts";
import type { UserCode } from "#worker/user-code.ts";
import { CodeError, needsItsLab } from "../code-error.ts";
import type { AgentSolver } from "../labs/agent-session.ts";
import { reportingFailures } from "../report-failures.ts";
import { applicationIn, applicationScenario } from "./application-scenario.ts";
import { messagesOf } from "./application-views.ts";
import { codeReadOf } from "./code-read.ts";
import { besideElixir, platformScenario } from "./platform-scenario.ts";
import { processNamesOf } from "./process-names.ts";
import { behaviourOf, teamBesideApplication, teamScenario } from "./team-scenario.ts";
import { compileTests, testScenario } from "./test-scenario.ts";

/** Its message begins with the place of the first problem: a file of the bundle, and that file's own line. */
function codeErrorOf(
  { kind, message, problems: [first], missingPackages }: CompileError,
  fileName: string,
): CodeError {
  const place = `${first?.file}:${first?.line}: `;
  const text = kind === "unsupported" ? message : message.replace(place, "");
  return new CodeError(first?.file ?? fileName, first?.line || undefined, text, missingPackages);
}

export async function withElixir<T>(
  { fileName, text }: UserCode,
  use: (elixir: Elixir, files: readonly ProjectFile[]) => T,
): Promise<T> {
  const lacking = describeLeftOutFiles(text);
  if (lacking !== undefined)
    throw new CodeError(fileName, undefined, `this copy lacks ${lacking}; open the project's folder instead`);
  const files = filesOfBundle(fileName, text);
  const sources = files.filter(isSource);
  const isFetched = ({ file }: ProjectFile): boolean => file.startsWith("deps/");
  const problem =
    whyTooMuch(sources.filter((one) => !isFetched(one))) ?? whyTooMuch(sources.filter(isFetched));
  if (problem !== undefined) throw new CodeError(fileName, undefined, problem);
  const elixir = await loadElixir();
  try {
    return use(elixir, files);
  } catch (error) {
    throw error instanceof CompileError ? codeErrorOf(error, fileName) : error;
  }
}

/** The editor and the command line show a scenario's `loadNotes`, which are no part of its summary or its run. */
function withLints(scenario: Scenario, { lints }: CompiledProject): Scenario {
  const notes = lints.map(({ file, line, message }) => `${file}:${line}: ${message}`);
  if (notes.length === 0) return scenario;
  return adaptScenario(scenario, (one) => ({ ...one, loadNotes: [...(one.loadNotes ?? []), ...notes] }));
}

function scenarioOfProject(
  project: CompiledProject,
  files: readonly ProjectFile[],
  fileName: string,
): Scenario {
  const lab = solutionOf(project, fileName)?.lab;
  if (lab !== undefined) throw new CodeError(fileName, undefined, needsItsLab(lab));
  const read = codeReadOf(project, fileName);
  const team = definesAgents(files.filter(isSource)) ? teamOf(project) : undefined;
  const withCode = (scenario: Scenario): Scenario => adaptScenario(scenario, (one) => ({ ...one, ...read }));
  if (team?.hasApplication === false) return withCode(teamScenario(project, team));
  const policy = team ? undefined : policyOf(project, files);
  if (policy !== undefined) {
    refuseUnsupported(project.warnings);
    return { ...elixirPolicyScenario(policy, fileName), ...read };
  }
  const application = applicationIn(project, fileName);
  const feature = featureOptionsOf(project, application.simulation ?? "", files, [
    ...TRAINING_VARIABLES,
    MAX_LEARNING_RATE,
  ]);
  if (team !== undefined) return withCode(teamBesideApplication(project, team, application, feature));
  if (feature === undefined) return applicationScenario(project, application, fileName);
  return withCode(platformScenario(project, application, feature));
}

/** Rejects with a `CodeError`. */
export async function scenarioOfElixir(code: UserCode): Promise<Scenario> {
  // A script runs without any input, and the console brings the observer of its messages.
  if (isSessionFile(code.fileName)) await loadConsole();
  const fileName = sourceFileName(code.fileName);
  return withElixir({ ...code, fileName }, (elixir, files) => {
    const isOnPlatform = runsOnPlatform(files.filter(isSource));
    const isSession = isSessionFile(code.fileName) && !isOnPlatform;
    const session = isSession ? sessionScenario(elixir, files, fileName) : undefined;
    if (session !== undefined) return session;
    if (isTestBundle(files)) {
      const suite = compileTests(elixir, files);
      return withLints(testScenario(suite, fileName), suite.project);
    }
    const project = isOnPlatform ? compileForPlatform(elixir, files) : elixir.compileProject(files);
    return withLints(scenarioOfProject(project, files, fileName), project);
  });
}

function requireSolution(project: CompiledProject, { fileName }: UserCode, expected: string, advice = "") {
  const solution = solutionOf(project, fileName);
  if (solution !== undefined) return solution;
  throw new CodeError(
    fileName,
    undefined,
    `one module of a solution must have use MABEAM.Lab, id: "${expected}"${advice}`,
  );
}

/** The same as `solutionOfElixir`, for a lab with an agent. The lab sets the team's size, and ignores its invariants and results. */
export function agentSolutionOfElixir(
  code: UserCode,
  expected: string,
): Promise<{ readonly lab: string; readonly solver: AgentSolver }> {
  return withElixir(code, (elixir, files) => {
    const project = compileForPlatform(elixir, files);
    const advice = ". Add that line after use MABEAM.Agent, and handle the messages that the task describes";
    const { lab, fromLab, toLab, format } = requireSolution(project, code, expected, advice);
    const team = teamOf(project);
    const [kind, second] = team?.kinds ?? [];
    if (team === undefined || kind === undefined || second !== undefined)
      throw new CodeError(
        code.fileName,
        undefined,
        `a solution of "${expected}" has exactly one module with use MABEAM.Agent`,
      );
    if (team.parameters.names.length + team.variables.names.length > 0 || team.network !== undefined)
      team.refuse("a lab's solution has no parameters, variables or network");
    const adapt: AgentSolver["adapt"] = (platform) => ({
      ...besideElixir(platform, project, teamCode(team)),
      ...codeReadOf(project, code.fileName),
      loadNotes: team.notes,
    });
    return {
      lab,
      solver: { fromLab, toLab, format, kind: kind.name, behaviour: behaviourOf(team, kind), adapt },
    };
  });
}

/** A solution, and the lab that it names. `expected` is for the message if it names none. Rejects with a `CodeError`. */
export function solutionOfElixir(
  code: UserCode,
  expected: string,
): Promise<{ readonly lab: string; readonly solver: Solver }> {
  return withElixir(code, (elixir, files) => {
    const project = elixir.compileProject(files);
    refuseUnsupported(project.warnings);
    const solution = requireSolution(project, code, expected);
    const loadNotes = project.warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`);
    const scenario = {
      ...processNamesOf(project),
      messages: messagesOf(project.program),
      ...codeReadOf(project, code.fileName),
      loadNotes,
    };
    return { lab: solution.lab, solver: { ...solution, scenario } };
  });
}

/** The same limits as for Python. */
const LINE_LENGTH_MAX = 300;
const OUTPUT_LENGTH_MAX = 4_000;

function elixirPolicyScenario(policy: Policy, fileName: string): Scenario {
  const call = ({ input, state, seed, timeUs }: Call): Outcome => {
    const term = typeof state === "string" ? null : state.term;
    const voted = policy.vote({ ballot: input as Ballot, state: term, seed, timeUs });
    // Standard output belongs to the command's own report.
    if (voted.output !== "") console.warn(voted.output.slice(0, OUTPUT_LENGTH_MAX).replace(/\n$/, ""));
    const common = { steps: 0, inputText: voted.ballotText };
    if (!voted.ok) {
      const error = voted.error
        .replace(/^\*\* /, "")
        .replace(/\s+/g, " ")
        .slice(0, LINE_LENGTH_MAX);
      return {
        ...common,
        ok: false,
        error,
        line: voted.line,
        traceback: voted.report.slice(0, OUTPUT_LENGTH_MAX).trimEnd(),
      };
    }
    const result = { decision: voted.decision, reason: voted.reason.slice(0, LINE_LENGTH_MAX) };
    return { ...common, ok: true, result, state: { term: voted.state, text: voted.stateText } };
  };
  return policyScenario({
    name: "vote",
    language: ELIXIR,
    stepBudget: null,
    call: reportingFailures(ELIXIR, fileName, call),
  });
}

// The scenario that does what `iex -S mix` does. It starts only what the source declares, and guesses nothing.

/** A folder without a mix.exs may still keep its tests apart, and iex would not load them. */
function withoutTests(files: readonly ProjectFile[]): readonly ProjectFile[] {
  const others = files.filter(({ file }) => !/(^|\/)test\/.*\.exs$|(_test|test_helper)\.exs$/.test(file));
  const isLoose = !files.some(({ file }) => file.endsWith("mix.exs") || file === TESTS_MARK.file);
  return isLoose && others.some(({ file }) => isElixirFile(file)) ? others : files;
}

/** Undefined for tests and for a feature of the platform, which have scenarios of their own. Throws a `CompileError`. */
function sessionScenario(
  { parse }: Elixir,
  bundle: readonly ProjectFile[],
  fileName: string,
): Scenario | undefined {
  const files = withoutTests(bundle);
  if (isTestBundle(files)) return undefined;
  const project = compileSession(files, parse);
  const simulation = [...project.program.modules.values()].find(({ functions }) =>
    functions.has("__simulation__/0"),
  );
  if (simulation !== undefined && featureOptionsOf(project, simulation.name, files) !== undefined)
    return undefined;
  const application = (simulation && applicationOf(project, fileName)) ?? declaredApplication(project);
  const scenario = applicationScenario(project, application, fileName);
  const { module, boot } = sessionStart(project, application);
  return {
    ...scenario,
    ...codeReadOf(project, sessionFileName(fileName)),
    ...(files[0]?.text.startsWith(NOTEBOOK_HEADING) && { title: notebookFileName(fileName) }),
    summary: "Your Elixir code, with a console on each node.",
    code: (parameters, resources) => [...scenario.code(parameters, resources), module],
    boot,
    // The console shows them.
    loadNotes: [],
  };
}
