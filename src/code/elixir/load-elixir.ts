/** Loads a user's Elixir file or project bundle as a scenario. What it contains decides which kind. */

import { CompileError, loadElixir, policyOf } from "../../elixir/index.ts";
import { filesOfBundle } from "../../elixir/project/bundle.ts";
import { isTestBundle, whyTooLarge } from "../../elixir/project/files.ts";
import type { Scenario } from "../../engine/world/scenario.ts";
import type { UserCode } from "../../host/user-code.ts";
import { CodeError } from "../code-error.ts";
import { applicationScenario } from "./application-scenario.ts";
import { elixirPolicyScenario } from "./policy-scenario.ts";
import { compileTests, testScenario } from "./test-scenario.ts";

/** Its message begins with the place of the first problem: a file of the bundle, and that file's own line. */
function codeErrorOf({ kind, message, problems: [first] }: CompileError, fileName: string): CodeError {
  const place = `${first?.file}:${first?.line}: `;
  const text = kind === "unsupported" ? message : message.replace(place, "");
  return new CodeError(first?.file ?? fileName, first?.line || undefined, text);
}

/** Rejects with a `CodeError`. */
export async function scenarioOfElixir({ fileName, text }: UserCode): Promise<Scenario> {
  const files = filesOfBundle(fileName, text);
  const size = files.reduce((sum, file) => sum + file.text.length, 0);
  const problem = whyTooLarge(files.length, size);
  if (problem !== undefined) throw new CodeError(fileName, undefined, problem);
  const elixir = await loadElixir();
  try {
    if (isTestBundle(files)) return testScenario(compileTests(elixir, files), fileName);
    const project = elixir.compileProject(files);
    const policy = policyOf(project, files);
    if (policy !== undefined) return elixirPolicyScenario(policy, fileName);
    return applicationScenario(project, fileName);
  } catch (error) {
    throw error instanceof CompileError ? codeErrorOf(error, fileName) : error;
  }
}
