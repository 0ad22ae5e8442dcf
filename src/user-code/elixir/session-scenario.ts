/** The scenario that does what `iex -S mix` does. It starts only what the source declares, and guesses nothing. */

import {
  applicationOf,
  compileSession,
  declaredApplication,
  type Elixir,
  featureOptionsOf,
  sessionStart,
} from "../../elixir/index.ts";
import type { ProjectFile } from "../../elixir/project/bundle.ts";
import { isElixirFile, isTestBundle, TESTS_MARK } from "../../elixir/project/files.ts";
import type { Scenario } from "../../engine/world/scenario.ts";
import { NOTEBOOK_HEADING, notebookFileName, sessionFileName } from "../../host/session-file.ts";
import { applicationScenario } from "./application-scenario.ts";
import { codeReadOf } from "./code-read.ts";

/** A folder without a mix.exs may still keep its tests apart, and iex would not load them. */
function withoutTests(files: readonly ProjectFile[]): readonly ProjectFile[] {
  const others = files.filter(({ file }) => !/(^|\/)test\/.*\.exs$|(_test|test_helper)\.exs$/.test(file));
  const isLoose = !files.some(({ file }) => file.endsWith("mix.exs") || file === TESTS_MARK.file);
  return isLoose && others.some(({ file }) => isElixirFile(file)) ? others : files;
}

/** Undefined for tests and for a feature of the platform, which have scenarios of their own. Throws a `CompileError`. */
export function sessionScenario(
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
