/** Finds where a project's tree begins, and evaluates it from there. */

import type { Term } from "#beam/kernel/index.ts";
import { keyOf } from "../compiler/scope.ts";
import type { ProjectFile } from "../project/bundle.ts";
import { ANY, type Ast, isCall } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { isList, isTuple, moduleText } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { apply } from "./calls.ts";
import {
  type Env,
  Evaluation,
  evaluate,
  type Process,
  Refusal,
  TOP_LEVEL,
  topLevelOf,
  type UserFunction,
  type UserModule,
} from "./evaluation.ts";
import { evaluateExpression } from "./expressions.ts";
import { invoke } from "./functions.ts";
import { findModule, loadFile } from "./modules.ts";
import { knownOption } from "./options.ts";
import { loadConfiguration } from "./settings.ts";
import type { Sources } from "./sources.ts";
import { processIn, startSupervisor } from "./supervisors.ts";
import { type WrittenTree, writeTree } from "./tree-json.ts";
import { placeText } from "./unknown.ts";

/** A module's function, or without a `key` the top level of the scripts. */
export interface Root {
  readonly module: string;
  readonly key?: string;
  readonly source?: ProjectFile;
  readonly isApplication?: boolean;
}

export interface Outcome {
  readonly run: Evaluation;
  readonly tree?: WrittenTree;
  /** Why there is no tree, if the code failed. */
  readonly error?: string;
}

const INTERPRETER = { evaluate: evaluateExpression, apply, findModule };
const IS_APPLICATION = /^\s{0,80}(use|@behaviour)[ (]+Application\b|\bdo use Application\b/m;
const STARTS_SUPERVISOR = /[Ss]upervisor\.(start_link|init)\b|\bsupervise\(|\bchildren\b/;
const FILES_MAX = 60;

const isDefinition = (ast: Ast): boolean => ["def", "defp", "defmodule"].some((kind) => isCall(ast, kind));

/** Returns the top level of the last script that has one. Its definitions come first, so that a fragment can have them anywhere. */
function runScripts(run: Evaluation): readonly [Env, Term] | undefined {
  let last: readonly [Env, Term] | undefined;
  for (const source of run.sources.scripts) {
    let statements: readonly Ast[];
    try {
      statements = run.sources.statementsOf(source);
    } catch (thrown) {
      if (run.sources.scripts.length === 1 || IS_APPLICATION.test(source.text)) throw thrown;
      run.notes.add(`${run.fail(thrown)}. This file is left out.`);
      run.loadedFiles.add(source);
      continue;
    }
    if (run.loadedFiles.has(source) || statements.every((one) => isCall(one, "defmodule"))) continue;
    run.loadedFiles.add(source);
    const env = topLevelOf(run, source);
    run.modules.set(TOP_LEVEL, env.module);
    const isHeader = (ast: Ast): boolean =>
      isDefinition(ast) || ["@", "alias", "import", "use"].some((form) => isCall(ast, form));
    const ordered = [...statements.filter(isHeader), ...statements.filter((one) => !isHeader(one))];
    last = [env, ordered.map((statement) => evaluate(statement, env)).at(-1)];
  }
  return last;
}

/** The `mod:` of each mix.exs, with its argument. */
function applicationsOf(run: Evaluation): Map<Term, Term> {
  const found = new Map<Term, Term>();
  for (const source of run.sources.mixFiles)
    try {
      const before = new Set(run.pending.keys());
      loadFile(run, source);
      for (const name of [...run.pending.keys()].filter((one) => !before.has(one))) {
        const mod = knownOption(run.apply(name, "application", []), "mod");
        if (isTuple(mod)) found.set(mod[0], mod[1]);
      }
    } catch (thrown) {
      run.notes.add(`${run.fail(thrown)}. This file is left out.`);
    }
  return found;
}

function mentions(ast: Ast, name: RegExp): boolean {
  if (ast.kind === "literal") return typeof ast.value === "string" && name.test(ast.value);
  if (ast.kind === "variable") return name.test(ast.name);
  const parts =
    ast.kind === "list" ? ast.items : [...ast.args, ...(typeof ast.target === "string" ? [] : [ast.target])];
  return parts.some((part) => mentions(part, name));
}

/** The functions from which a module's tree may begin, likeliest first. */
function entriesOf({ name, source, functions, behaviours }: UserModule): Root[] {
  const supervises = (own: UserFunction): boolean =>
    own.clauses.some(({ body }) => mentions(body, /Supervisor$|^supervisor$|^children$/));
  const keys = [...functions].flatMap(([key, own]) =>
    !own.isMacro && supervises(own) && key !== "child_spec/1" ? key : [],
  );
  const isApplication =
    functions.has("start/2") && (behaviours.has("Elixir.Application") || keys.includes("start/2"));
  if (isApplication) return [{ module: name, key: "start/2", source, isApplication }];
  if (keys.length === 0) return [];
  const starts = [...functions.keys()].filter((key) => key.startsWith("start_link/")).toSorted();
  const all = new Set([...starts, ...(functions.has("init/1") ? ["init/1"] : []), ...keys]);
  return [...all].map((key) => ({ module: name, key, source }));
}

function modulesIn(run: Evaluation, pattern: RegExp): UserModule[] {
  const files = run.sources.code.filter(({ text }) => pattern.test(text)).slice(0, FILES_MAX);
  for (const source of files) if (!run.loadedFiles.has(source)) loadFile(run, source);
  // Running a body adds its nested modules, which the loop then reaches.
  for (const runBody of run.pending.values()) runBody();
  return [...run.modules.values()].filter(({ source }) => files.includes(source));
}

/** Groups of alternatives for one tree each: the applications, or if there is none, whatever starts a supervisor. */
export function findRoots(sources: Sources): readonly (readonly Root[])[] {
  const run = new Evaluation(sources, INTERPRETER, new Set());
  try {
    loadConfiguration(run);
    const named = [...applicationsOf(run).keys()].flatMap((name) => run.findModule(name) ?? []);
    if (named.length > 0)
      return named.map(({ name, source }) => [{ module: name, key: "start/2", source, isApplication: true }]);
    try {
      runScripts(run);
    } catch (thrown) {
      if (thrown instanceof CompileError) throw thrown;
      // The evaluation of each root meets it again.
      run.fail(thrown);
    }
    const applications = modulesIn(run, IS_APPLICATION)
      .map(entriesOf)
      .filter(([first]) => first?.isApplication);
    if (applications.length > 0) return applications;
    const hasMany = sources.code.length > FILES_MAX;
    const others = modulesIn(run, hasMany ? /Supervisor\.(start_link|init)\b/ : STARTS_SUPERVISOR).map(
      entriesOf,
    );
    const plain = others.filter(([first]) => first?.isApplication);
    if (plain.length > 0) return plain;
    return [[{ module: TOP_LEVEL }], ...others.filter((entries) => entries.length > 0)];
  } catch (thrown) {
    throw thrown instanceof Refusal ? thrown : new Refusal(run.fail(thrown));
  }
}

function callRoot(run: Evaluation, { module, key = "", source, isApplication }: Root): Term {
  const argument = isApplication ? applicationsOf(run).get(module) : undefined;
  if (source !== undefined && !run.loadedFiles.has(source)) loadFile(run, source);
  const own = run.findModule(module)?.functions.get(key);
  const [name = "", arity] = key.split("/");
  const [clause] = own?.clauses ?? [];
  run.place = { file: source?.file ?? "", line: clause?.line ?? 1 };
  const args = Array.from({ length: Number(arity) }, (_, index): Term => {
    const pattern = clause?.patterns[index];
    if (isApplication && (index === 0 || argument !== undefined)) return index === 0 ? "normal" : argument;
    return run.unknown(pattern?.kind === "variable" ? pattern.name : `argument ${index + 1} of ${key}`);
  });
  return own === undefined ? null : invoke(run, own, `${moduleText(module)}.${name}`, args);
}

/** The supervisor that the root returns, or else the first that it started or described. */
function rootProcess(run: Evaluation, root: Root, result: Term, top: Env | undefined): Process | undefined {
  const returned = processIn(run, result);
  const started =
    returned?.flags === undefined
      ? [...run.processes.values()].find(({ flags }) => flags !== undefined)
      : returned;
  if (started !== undefined) return started;
  const variable = (name: string): Term => top?.variables.get(keyOf({ ...ANY, name }));
  const isFragment = root.key === undefined;
  const listed = isFragment
    ? (variable("children") ?? (isList(result) ? result : undefined))
    : run.handedOver?.[0];
  const isInitialised =
    isTuple(result) && isTuple(result[1]) && result[1].length === 2 && root.key === "init/1";
  if (run.initialised === undefined && !isInitialised && itemsOf(listed) !== undefined) {
    if (!isFragment)
      run.note(
        "the list named children is taken as the tree, although the function that gets it is not here.",
      );
    run.apply("Elixir.Supervisor", "init", [
      listed,
      (isFragment ? variable("opts") : run.handedOver?.[1]) ?? EMPTY,
    ]);
  }
  return processIn(run, startSupervisor(run, root.module, isInitialised ? result : run.initialised, null));
}

export function evaluateRoot(sources: Sources, root: Root, flips: ReadonlySet<string>): Outcome {
  const run = new Evaluation(sources, INTERPRETER, flips);
  try {
    loadConfiguration(run);
    const [top, last] = runScripts(run) ?? [];
    if (root.key !== undefined) [run.initialised, run.handedOver] = [undefined, undefined];
    if (root.key !== undefined) run.processes.clear();
    const process = rootProcess(run, root, root.key === undefined ? last : callRoot(run, root), top);
    if (process === undefined) return { run };
    const tree = writeTree(process);
    noteUnsupervised(run, process);
    return { run, tree };
  } catch (thrown) {
    if (thrown instanceof RangeError)
      return {
        run,
        error: `${placeText(run.place)}: the code nests too deeply, and was stopped as an endless loop`,
      };
    return { run, error: thrown instanceof Refusal ? thrown.message : run.fail(thrown) };
  }
}

function noteUnsupervised({ processes, notes }: Evaluation, root: Process): void {
  const all = [...processes.values()];
  const supervised = new Set(all.flatMap(({ children }) => children.map(({ process }) => process)));
  for (const { place, flags } of all.filter((one) => one !== root && !supervised.has(one))) {
    const kind = flags === undefined ? "process" : "supervisor";
    notes.add(`${placeText(place)}: left out a ${kind} that is started outside the tree.`);
  }
}
