/**
 * Loads a user's TypeScript file, whose default export is a scenario.
 *
 * The file runs with the rights of the calling thread. In the page, only the sandbox may import this module.
 */

import { featureOf } from "../catalog/folders.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import { CODE_PARAMETER, type UserCode } from "../host/user-code.ts";
import { CodeError, needsItsLab } from "./code-error.ts";
import { freezeConstant } from "./freeze.ts";
import { globalsFor } from "./globals.ts";
import { Guard, SCRIPT_NAME } from "./guard.ts";
import { instrument } from "./instrument.ts";
import { requireFor } from "./modules.ts";

const NO_SCENARIO =
  "the file must end with export default defineScenario(…), defineObjective(…) or definePlatform(…)";

/** The file's default export. Throws a `CodeError`. */
export function evaluateCode({ fileName, text }: UserCode): unknown {
  const { script, variables } = instrument(fileName, text);
  const guard = new Guard(fileName, script);
  const exports: { default?: unknown } = {};
  const scope = { ...globalsFor(guard), require: requireFor(guard), exports };
  // The inner function lets the file declare names such as `process`. No line break may come before the script.
  const wrapped = `(function(${Object.keys(scope)}){return function(){"use strict";${script}
;return()=>[${variables}]}})
//# sourceURL=${SCRIPT_NAME}`;
  // biome-ignore lint/security/noGlobalEval: unlike `new Function`, indirect eval keeps the line numbers
  const evaluate: (script: string) => (...values: unknown[]) => () => () => unknown[] = globalThis.eval;
  const read = guard.run(() => evaluate(wrapped)(...Object.values(scope))());
  for (const value of [...read(), exports]) freezeConstant(value);
  guard.watch(variables, read);
  return exports.default;
}

/** Throws a `CodeError`. So do the scenario's callbacks, later. */
export function loadCode(code: UserCode): Scenario {
  const { fileName } = code;
  const scenario = evaluateCode(code) as Scenario | undefined;
  if (typeof scenario?.boot !== "function")
    throw new CodeError(fileName, undefined, whyNoScenario(scenario as object | undefined));
  const problem = namingProblem(scenario);
  if (problem !== undefined) throw new CodeError(fileName, undefined, problem);
  return scenario;
}

function whyNoScenario(exported: { readonly lab?: unknown; readonly stages?: unknown } | undefined): string {
  if (exported?.stages !== undefined)
    return "this file defines a lab, which runs only together with a solution";
  if (typeof exported?.lab !== "string") return NO_SCENARIO;
  return needsItsLab(exported.lab);
}

/** The id goes into links and file names, and a built-in one selects that scenario's pages. */
function namingProblem(scenario: Scenario): string | undefined {
  const { id, parameters } = scenario;
  if (parameters.some(({ name }) => name === CODE_PARAMETER))
    return `the parameter name "${CODE_PARAMETER}" is reserved`;
  if (!/^[\w-]{1,60}$/.test(id)) return `a scenario's id is up to 60 letters, digits, - and _; got "${id}"`;
  // Only `defineObjective` and `definePlatform` give a scenario a menu group: that of the one they build on.
  if (featureOf(id) === undefined || scenario.group !== undefined) return undefined;
  return `"${id}" is the id of a built-in scenario; choose another`;
}
