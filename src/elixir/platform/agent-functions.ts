/** Checks the functions of a module with `use MABEAM.Agent`, so that a misspelt callback is found before the run. */

import { editDistance } from "#beam/base/index.ts";
import type { Definition, ElixirModule, Program } from "../runtime/modules.ts";
import { type Ast, atomIn, type Call, isCall } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { moduleText } from "../terms/kinds.ts";

/** The arguments of each callback. */
export const CALLBACKS = {
  init: ["agent"],
  handle_start: ["state", "agent"],
  step: ["state", "agent"],
  handle_message: ["message", "state", "agent"],
  handle_vote: ["ballot", "state", "agent"],
  fields: ["state"],
} as const;

export type Callback = keyof typeof CALLBACKS;

export const INVARIANT = "invariant_";

const NAMES = Object.keys(CALLBACKS) as Callback[];
/** The callbacks of GenServer, of a voting policy and of the TypeScript API, with what an agent has in their place. */
const FOREIGN: readonly (readonly [RegExp, Callback])[] = [
  [/^(handle_(info|cast|call|msg)|(on|receive)_message)$/, "handle_message"],
  [/^(on_)?vote$/, "handle_vote"],
  [/^(on_)?start$/, "handle_start"],
  [/^(handle|on)_step$/, "step"],
];
/** A callback's name of at least this length is recognised with two typos. In a shorter name, two typos can give a different word. */
const LONG_NAME = 10;

const headOf = (name: Callback): string => `${name}(${CALLBACKS[name].join(", ")})`;
const lettersOf = (name: string): string => [...name].sort().join("");

export const callbackIn = ({ functions }: ElixirModule, name: Callback): Definition | undefined =>
  functions.get(`${name}/${CALLBACKS[name].length}`);

export function refuseAt(
  { name, file = "", line: first = 1 }: ElixirModule,
  message: string,
  line = first,
): never {
  throw new CompileError("ArgumentError", [{ file, line, message: `${moduleText(name)}: ${message}` }]);
}

const isModule = (ast: Ast): boolean =>
  isCall(ast, "__aliases__") || (ast.kind === "variable" && ast.name === "__MODULE__");

/** The names of the functions that one syntax node may call. A variable, an atom or a field such as `state.vote` does not count. */
function namesIn({ target, args, meta }: Call): (string | undefined)[] {
  const [left, right] = args.map((one) => (one.kind === "variable" ? one.name : undefined));
  if (typeof target !== "string") return meta?.["no_parens"] === true ? [] : atomsIn(target);
  const bare = target === "/" ? left : target === "|>" ? right : undefined;
  // `Module.name`, `apply(Module, :name, …)` and `{Module, :name, …}` have an atom beside a module.
  return [target, bare, ...(args.some(isModule) ? args.map(atomIn) : [])];
}

const atomsIn = (ast: Ast): (string | undefined)[] => (ast.kind === "call" ? ast.args.map(atomIn) : []);

/**
 * The names of the functions that the program calls or captures, other than from within themselves. Each use, from anywhere, also
 * adds `name/arity` if it is a plain call, and otherwise `name/any`.
 */
export function namesUsedIn({ modules }: Program): ReadonlySet<string> {
  const used = new Set<string>();
  const visit = (ast: Ast | string, own: string): void => {
    if (typeof ast === "string") return;
    if (ast.kind === "call")
      for (const name of namesIn(ast)) {
        if (name && name !== own) used.add(name);
        if (name) used.add(`${name}/${name === ast.target ? ast.args.length : "any"}`);
      }
    const parts = ast.kind === "call" ? [ast.target, ...ast.args] : ast.kind === "list" ? ast.items : [];
    for (const part of parts) visit(part, own);
  };
  for (const { functions } of modules.values())
    for (const { name, clauses = [] } of functions.values())
      for (const { body } of clauses) visit(body, name);
  return used;
}

function isTypoOf(typed: string, name: string): boolean {
  const allowed = name.length >= LONG_NAME || lettersOf(typed) === lettersOf(name) ? 2 : 1;
  return editDistance(typed, name) <= allowed;
}

/** For a function that nothing calls, the signature of the callback or invariant that its author probably meant, if any. */
function meantBy(name: string): string | undefined {
  const callback =
    FOREIGN.find(([names]) => names.test(name))?.[1] ?? NAMES.find((one) => isTypoOf(name, one));
  if (callback !== undefined) return headOf(callback);
  return isTypoOf(name.split("_")[0] ?? "", "invariant") || /^in\w{6,9}t_/.test(name)
    ? `${INVARIANT}NAME(states)`
    : undefined;
}

function problemWith(module: ElixirModule, { name, arity, kind }: Definition): string | undefined {
  if (name.startsWith(INVARIANT)) {
    const isOnly = [...module.functions.values()].filter((one) => one.name === name).length === 1;
    const isRight = kind === "def" && (arity === 1 || arity === 2) && isOnly;
    return isRight ? undefined : `must be either def ${name}(states) or def ${name}(states, memory)`;
  }
  const callback = NAMES.find((one) => one === name);
  return callback === undefined || callbackIn(module, callback)?.kind === "def"
    ? undefined
    : `must be def ${headOf(callback)}`;
}

/** The warning for a clause that was meant for a callback, but has another number of arguments and so never runs. */
function warnOfArity(
  module: ElixirModule,
  { name, arity, line }: Definition,
  used: ReadonlySet<string>,
): string[] {
  const callback = NAMES.find((one) => one === name);
  // A default argument defines several arities on one line, and a pipe hides the first argument of a call.
  if (callback === undefined || callbackIn(module, callback)?.line === line) return [];
  if ([arity, arity - 1, "any"].some((count) => used.has(`${name}/${count}`))) return [];
  return [`${module.file}:${line}: ${name}/${arity} is never called; the callback is ${headOf(callback)}`];
}

/**
 * Throws a `CompileError` for a missing, misspelt or wrongly declared callback. Returns a warning for each other function that
 * nothing calls.
 */
export function checkFunctions(module: ElixirModule, used: ReadonlySet<string>): string[] {
  const warnings: string[] = [];
  for (const definition of module.functions.values()) {
    const { name, arity, line, kind } = definition;
    if (line === undefined || name.startsWith("_") || kind.startsWith("defmacro")) continue;
    // A function `fields` of another arity is a valid helper if something calls it.
    const isHelper = name === "fields" && arity !== 1 && used.has(name);
    const problem = isHelper ? undefined : problemWith(module, definition);
    if (problem !== undefined) refuseAt(module, `${name}/${arity} ${problem}`, line);
    warnings.push(...warnOfArity(module, definition, used));
    if (used.has(name) || Object.hasOwn(CALLBACKS, name) || name.startsWith(INVARIANT)) continue;
    const unused = `${name}/${arity} is no callback, and nothing calls it`;
    const meant = meantBy(name);
    if (meant !== undefined) refuseAt(module, `${unused}; did you mean ${meant}?`, line);
    warnings.push(`${module.file}:${line}: ${unused}; the callbacks are ${NAMES.join(", ")}`);
  }
  if (callbackIn(module, "init") === undefined)
    refuseAt(module, `an agent needs def ${headOf("init")}, which returns its first state`);
  return warnings;
}
