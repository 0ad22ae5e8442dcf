/**
 * Loads a user's TypeScript file, whose default export is a scenario.
 *
 * The file runs with the rights of the calling thread. In the page, only the sandbox may import this module.
 */

import { isBuiltOnListed } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { HOSTS_OF_CODE } from "#catalog/folders.ts";
import { CODE_PARAMETER, type UserCode } from "#worker/user-code.ts";
import { CodeError, needsItsLab } from "./code-error.ts";
import { freezeConstant } from "./freeze.ts";
import { globalsFor } from "./globals.ts";
import { Guard, SCRIPT_NAME, type Source } from "./guard.ts";
import { instrument, type SyntaxRule } from "./instrument.ts";
import { requireFor } from "./modules.ts";

const NO_SCENARIO =
  "the file must end with export default defineScenario(…), defineObjective(…) or definePlatform(…)";

interface Script {
  readonly text: string;
  readonly scope: Readonly<Record<string, unknown>>;
  /** Receives the names that are not in `scope`, which are otherwise the host's globals. */
  readonly otherNames?: object;
  readonly newerSyntax?: SyntaxRule;
}

/** The variables at the top level of a script, and how to read their current values. */
export interface TopLevel {
  readonly variables: readonly string[];
  readonly read: () => readonly unknown[];
}

/** Runs one file's top level. It must be called within `guard.run`. */
export function runScript({ text, scope, otherNames, newerSyntax }: Script, guard: Guard): TopLevel {
  const { script, variables } = instrument(text, guard, newerSyntax);
  guard.lines.addScript(script);
  const hiding = otherNames === undefined ? "" : "with(this)";
  // The inner function lets the file declare names such as `process`. No line break may come before the script.
  const wrapped = `(function(){${hiding}return function(${Object.keys(scope)}){return function(){"use strict";${script}
;return()=>[${variables}]}}})
//# sourceURL=${SCRIPT_NAME}`;
  // biome-ignore lint/security/noGlobalEval: unlike `new Function`, indirect eval keeps the line numbers
  const evaluate: (script: string) => () => (...values: unknown[]) => () => () => unknown[] = globalThis.eval;
  return { variables, read: evaluate(wrapped).call(otherNames)(...Object.values(scope))() };
}

/** Freezes the top-level values of all files, and lets the guard notice an assignment to one. */
export function sealTopLevels(guard: Guard, files: readonly TopLevel[], exports: readonly object[]): void {
  const [only] = files;
  const read =
    only !== undefined && files.length === 1 ? only.read : () => files.flatMap((file) => file.read());
  for (const value of [...read(), ...exports]) freezeConstant(value);
  guard.watch(
    files.flatMap(({ variables }) => variables),
    read,
  );
}

/** The file's default export. Throws a `CodeError`. */
function evaluateCode({ fileName, text }: UserCode): unknown {
  const source: Source = { fileName, errorAt: (line, message) => new CodeError(fileName, line, message) };
  const guard = new Guard(source);
  const exports: { default?: unknown } = {};
  const scope = { ...globalsFor(guard), require: requireFor(guard), exports };
  sealTopLevels(guard, [guard.run(() => runScript({ text, scope }, guard))], [exports]);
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

/** The id goes into links and file names. */
function namingProblem(scenario: Scenario): string | undefined {
  const { id, parameters } = scenario;
  if (parameters.some(({ name }) => name === CODE_PARAMETER))
    return `the parameter name "${CODE_PARAMETER}" is reserved`;
  if (!/^[\w-]{1,60}$/.test(id)) return `a scenario's id is up to 60 letters, digits, - and _; got "${id}"`;
  if (!HOSTS_OF_CODE.includes(id) || isBuiltOnListed(scenario)) return undefined;
  return `"${id}" is the id of a built-in scenario that runs users' code; choose another`;
}
