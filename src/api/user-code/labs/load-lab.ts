/**
 * Loads a lab's file, and a solution in either language.
 *
 * Both run with the rights of the calling thread. In the page, only the sandbox may import this module.
 */

import type { Lab, LabSession, Solver } from "#analysis/labs/lab.ts";
import { notePrint } from "#analysis/labs/prints.ts";
import type { LabInfo } from "#analysis/labs/results.ts";
import { sessionOf } from "#analysis/labs/session.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { ownTeamOf, recordPrinted } from "#mabeam/platform/index.ts";
import type { UserCode } from "#worker/user-code.ts";
import type { Solution } from "../../define-lab.ts";
import { CodeError } from "../code-error.ts";
import { globalsFor } from "../globals.ts";
import { Guard, type Source } from "../guard.ts";
import { explainLanguageError, labGlobals, newerSyntax, undefinedNames } from "../lab-language.ts";
import { runScript, sealTopLevels, type TopLevel } from "../load.ts";
import { requireFor } from "../modules.ts";
import { isRelative, resolveImport, splitSourceFiles } from "../source-files.ts";
import { type AgentSolver, createAgentSession } from "./agent-session.ts";
import { Membrane } from "./membrane.ts";
import { format, TYPESCRIPT_CONVERSIONS, typescriptSolver } from "./typescript-solver.ts";

/** Throws a `CodeError`. */
export function loadLab(file: UserCode): Lab {
  const lab = evaluateLabCode(file) as Lab | undefined;
  if (typeof (lab?.client ?? lab?.agent?.step) === "function" && lab?.info !== undefined) return lab;
  throw new CodeError(file.fileName, undefined, "a lab's file must end with export default defineLab({ … })");
}

async function solverOf(
  file: UserCode,
  { id, hasAgent }: LabInfo,
): Promise<{ readonly lab: string; readonly solver: Solver | AgentSolver }> {
  if (isElixirFile(file.fileName)) {
    const elixir = await import("../elixir/load-elixir.ts");
    return (hasAgent ? elixir.agentSolutionOfElixir : elixir.solutionOfElixir)(file, id);
  }
  const refuse = (problem: string): never => {
    throw new CodeError(file.fileName, undefined, problem);
  };
  if (!/\.m?[jt]s$/i.test(file.fileName)) refuse("a solution is a TypeScript (.ts) or an Elixir (.ex) file");
  const solution = evaluateSolution(file) as Solution | undefined;
  const [agent] = Object.entries(solution?.agents ?? {});
  const ending = hasAgent
    ? "{ agents: { name: behaviour } }). Make that its only default export, and let the agent handle the messages that the task describes"
    : "{ modules, start })";
  if (
    typeof solution?.lab !== "string" ||
    typeof solution.start !== "function" ||
    !Array.isArray(solution.modules) ||
    (solution.lab === id && hasAgent !== (agent !== undefined))
  )
    return refuse(`a solution must end with export default defineSolution("${id}", ${ending}`);
  const solver = agent && { ...TYPESCRIPT_CONVERSIONS, kind: agent[0], behaviour: agent[1] };
  return { lab: solution.lab, solver: solver ?? typescriptSolver(solution) };
}

/** Rejects with a `CodeError`. */
export async function loadSolution(lab: Lab, file: UserCode): Promise<LabSession> {
  const { id } = lab.info;
  const { lab: solved, solver } = await solverOf(file, lab.info);
  if (solved !== id)
    throw new CodeError(
      file.fileName,
      undefined,
      `this is a solution of the lab "${solved}", not of "${id}"`,
    );
  try {
    return "behaviour" in solver ? createAgentSession(lab, solver) : sessionOf(lab, solver);
  } catch (error) {
    throw new CodeError(file.fileName, undefined, (error as Error).message);
  }
}

// Evaluates a lab's file, or the TypeScript files of a solution, in the language that is the same on every host.

/** Lines are numbered through all files, so that a line of a stack trace also tells its file. */
interface NumberedFile extends ProjectFile {
  readonly linesBefore: number;
}

function numbered(files: readonly ProjectFile[]): readonly NumberedFile[] {
  let lines = 0;
  return files.map((file) => {
    const linesBefore = lines;
    lines += file.text.split("\n").length;
    return { ...file, linesBefore };
  });
}

function sourceOf(fileName: string, files: readonly NumberedFile[]): Source {
  return {
    fileName,
    errorAt(line, message) {
      const place = files.findLast(({ linesBefore }) => line !== undefined && linesBefore < line);
      if (place === undefined || line === undefined) return new CodeError(fileName, undefined, message);
      const ownLine = line - place.linesBefore;
      const explained = explainLanguageError(message, place.text.split("\n")[ownLine - 1] ?? "");
      return new CodeError(place.file, ownLine, explained ?? message);
    },
  };
}

/** The default export of a solution's main file, as the engine sees it through the membrane. Throws a `CodeError`. */
function evaluateSolution(code: UserCode): unknown {
  return evaluateLabCode(code, new Membrane());
}

/** The default export of the main file. Only a lab's own file is evaluated without a membrane. Throws a `CodeError`. */
export function evaluateLabCode(code: UserCode, membrane?: Membrane): unknown {
  const files = numbered(splitSourceFiles(code));
  const paths = files.map(({ file }) => file);
  const guard = new Guard(sourceOf(code.fileName, files));
  const globals = {
    ...labGlobals(),
    ...globalsFor(guard),
    ...(membrane && { console: solutionConsole(guard) }),
  };
  if (membrane !== undefined) guard.lines.asWritten = membrane.inward;
  const requireApi = requireFor(guard, membrane && ((name, value) => exposeExport(membrane, name, value)));
  const loaded = new Map<NumberedFile, { default?: unknown }>();
  const topLevels: TopLevel[] = [];

  const load = (file: NumberedFile): { default?: unknown } => {
    const exports = loaded.get(file) ?? {};
    if (loaded.has(file)) return exports;
    loaded.set(file, exports);
    const require = (specifier: string): object => {
      if (!isRelative(specifier)) return requireApi(specifier);
      const path = resolveImport(file.file, specifier, paths);
      const imported = files.find((other) => other.file === path);
      if (imported !== undefined) return load(imported);
      throw new Error(
        `cannot import "${specifier}": there is no such .ts or .js file. The page takes one file; "mabeam lab check" also takes a folder`,
      );
    };
    const text = "\n".repeat(file.linesBefore) + file.text;
    const scope = { ...globals, require, exports };
    try {
      topLevels.push(runScript({ text, scope, otherNames: undefinedNames(text), newerSyntax }, guard));
    } catch (thrown) {
      // The file that imports this one can catch a syntax error, which is an object of the engine.
      throw membrane && thrown instanceof CodeError ? membrane.inward(thrown) : thrown;
    }
    return exports;
  };

  const evaluate = (): unknown => {
    const main = load(files[0] as NumberedFile);
    sealTopLevels(guard, topLevels, [...loaded.values()]);
    return main.default;
  };
  return guard.run(() => {
    try {
      return membrane === undefined ? evaluate() : membrane.evaluate(evaluate);
    } catch (thrown) {
      // The guard lets objects pass, since in a process they are exits.
      throw thrown instanceof Error || typeof thrown !== "object"
        ? thrown
        : new Error("the top level threw or exited");
    }
  });
}

// The `console` of a TypeScript solution, which also leaves each line in the run, for its history and for `lab check`.

/** A loop that prints must not cost a solution its marks by filling the memory. */
const LINES_PER_CALLBACK_MAX = 20;

function textOf(value: unknown): string {
  if (typeof value !== "object" || value instanceof Error) return String(value);
  return format((value instanceof Map || value instanceof Set ? [...value] : value) as Term);
}

function solutionConsole(guard: Guard): object {
  let [entry, lines] = [0, 0];
  const print = (...values: readonly unknown[]): void => {
    // Standard output belongs to the command's own report.
    console.warn(...values);
    lines = entry === guard.entries ? lines + 1 : 1;
    entry = guard.entries;
    if (guard.context === undefined || lines > LINES_PER_CALLBACK_MAX + 1) return;
    const isKept = lines <= LINES_PER_CALLBACK_MAX;
    const text = isKept ? values.map(textOf).join(" ") : "(further lines of this callback are left out)";
    notePrint(guard.context, text);
    if (ownTeamOf(guard.context)) recordPrinted(guard.context, text);
  };
  return { ...console, log: print, info: print, debug: print, warn: print, error: print };
}

// What a TypeScript solution can import: the public API, through its membrane.

type AnyFunction = (...args: unknown[]) => unknown;

/** They only look at the solution's values, or put them into a new array. Nearly every callback calls one. */
const PURE = ["isTagged", "started", "reply", "noreply", "stop"];
/** What these define is no part of a solution, and would lead to the platform's code. A file may still contain such a call. */
const WITHOUT_EFFECT = [
  ...["defineLab", "defineChecker", "defineFeature"],
  ...["defineObjective", "defineScenario", "definePlatform"],
];

function exposeExport(membrane: Membrane, name: string, value: unknown): unknown {
  if (WITHOUT_EFFECT.includes(name)) return () => ({});
  if (PURE.includes(name)) return (...args: unknown[]) => (value as AnyFunction)(...args);
  if (typeof value === "function") return membrane.expose(value as AnyFunction);
  // An object is a module, which has a name, or a group of functions such as `supervisor`.
  if (typeof value !== "object" || value === null || "name" in value) return membrane.inward(value);
  return Object.fromEntries(Object.entries(value).map(([key, call]) => [key, membrane.expose(call)]));
}
