/** Questions about unexpanded source: which module a name means, what a call calls, and where its result goes. */

import { type Ast, atomIn, type Call, call, isCall, keywordsIn } from "../syntax/ast.ts";
import { moduleText } from "../terms/kinds.ts";

/** Modules are written as in Elixir, without `Elixir.`. */
export interface Names {
  readonly module: string;
  readonly aliases: Map<string, string>;
}

export function childrenOf(ast: Ast): readonly Ast[] {
  if (ast.kind === "list") return ast.items;
  if (ast.kind !== "call") return [];
  return typeof ast.target === "string" ? ast.args : [ast.target, ...ast.args];
}

export function nodesIn(ast: Ast, found: Ast[] = []): Ast[] {
  found.push(ast);
  for (const child of childrenOf(ast)) nodesIn(child, found);
  return found;
}

export function moduleIn(ast: Ast | undefined, names: Names): string | undefined {
  if (ast?.kind === "variable") return ast.name === "__MODULE__" ? names.module : undefined;
  const atom = atomIn(ast);
  if (atom !== undefined) return moduleText(atom);
  if (!isCall(ast, "__aliases__")) return undefined;
  const [first, ...rest] = ast.args;
  const word = atomIn(first);
  const head = word === undefined ? moduleIn(first, names) : (names.aliases.get(word) ?? word);
  return head && [head, ...rest.map(atomIn)].join(".").replace(/^Elixir\./, "");
}

export function addAlias({ args: [what, options] }: Call, names: Names): void {
  const add = (full: string | undefined, short = full?.split(".").at(-1)): unknown =>
    full !== undefined && short !== undefined && names.aliases.set(short, full);
  const none: Names = { module: "", aliases: new Map() };
  if (what?.kind === "call" && isCall(what.target, ".", 2) && atomIn(what.target.args[1]) === "{}") {
    const prefix = moduleIn(what.target.args[0], names);
    for (const one of what.args) add(`${prefix}.${moduleIn(one, none)}`);
  } else add(moduleIn(what, names), moduleIn(keywordsIn(options)?.get("as"), none));
}

/** `name` or `Module.name`; empty for anything else. */
export function calleeOf(ast: Ast | undefined, names: Names): string {
  if (ast?.kind !== "call") return "";
  const { target } = ast;
  if (typeof target === "string") return target;
  if (!isCall(target, ".", 2)) return "";
  const module = moduleIn(target.args[0], names);
  return module === undefined ? "" : `${module}.${atomIn(target.args[1])}`.replace(/^Kernel\./, "");
}

/** The name after the dot of a remote call. */
export function functionIn({ target }: Call): string {
  return (isCall(target, ".", 2) && atomIn(target.args[1])) || "";
}

/** An atom among the arguments of these functions is a key or a message, and names no function. */
const TAKES_KEYS = /^((Map|Keyword|Access|Application|:ets)\.|GenServer\.call$|Process\.send)/;

/** The calls that this one may make on another module: as written, by delegation, or through `module, :name, arguments`. */
export function listRemoteCalls(ast: Call, names: Names): readonly string[] {
  const [callee, name] = [calleeOf(ast, names), functionIn(ast)];
  if (callee === "defdelegate") {
    const as = atomIn(keywordsIn(ast.args[1])?.get("as"));
    const own = as ?? nameInSpec(ast.args[0]);
    return [/^\w+[?!]?$/.test(own) && own !== "unquote" ? `.${own}` : ".*"];
  }
  if (name === "unquote") return [".*"];
  if (TAKES_KEYS.test(callee)) return [callee];
  const { args } = ast;
  const isApply = /^((:erlang\.)?apply|Function\.capture)$/.test(callee);
  if (isApply && atomIn(args.at(-2)) === undefined) return [".*"];
  // A call `{:put, key, value}` is a message, so the name must follow what can be a module.
  const named = args.flatMap((arg, at) => {
    const [before, atom] = [args[at - 1], atomIn(arg)];
    const isModule =
      before !== undefined &&
      before.kind !== "list" &&
      (before.kind !== "literal" || moduleIn(before, names)?.match(/^[A-Z]/));
    return atom !== undefined && (isApply || (isModule && at < args.length - 1)) ? `.${atom}` : [];
  });
  return name === "" ? named : [callee || `.${name}`, ...named];
}

export function nameInSpec(spec: Ast | undefined): string {
  if (isCall(spec, "when") || isCall(spec, "::")) return nameInSpec(spec.args[0]);
  return spec?.kind === "variable" ? spec.name : spec?.kind === "call" ? String(spec.target) : "";
}

/** In `&name/1` and `… |> name`, the parser reads the function as a variable. */
export function withLocalCalls(ast: Call): Call {
  const asCall = (node: Ast): Ast => (node.kind === "variable" ? call(node.name, [], node.line) : node);
  const [first, second] = ast.args;
  if (isCall(ast, "|>", 2) && first && second) return { ...ast, args: [first, asCall(second)] };
  return isCall(ast, "&", 1) && isCall(first, "/", 2) ? { ...ast, args: first.args.map(asCall) } : ast;
}

/** A `receive` with `after 0`, which does not wait. */
export function isPoll(ast: Call): boolean {
  const after = isCall(ast, "receive") ? keywordsIn(ast.args.at(-1))?.get("after") : undefined;
  const timeout = after && nodesIn(after).find(({ kind }) => kind !== "list" && kind !== "call");
  return timeout?.kind === "literal" && timeout.value === 0;
}

/** For a clause of `handle_call/3`. */
export function repliesWithOwnState(
  head: Ast | undefined,
  body: readonly Ast[],
  results: readonly Ast[],
): boolean {
  const parameter = head?.kind === "call" ? head.args[2] : undefined;
  const whole = isCall(parameter, "=", 2) ? parameter.args : [parameter];
  const state = whole.find((one) => one?.kind === "variable");
  const isState = (node: Ast | undefined): boolean => node?.kind === "variable" && node.name === state?.name;
  const isRebound = body.some(
    (node) =>
      (isCall(node, "=", 2) || isCall(node, "<-", 2) || isCall(node, "->", 2)) &&
      nodesIn(node.args[0] as Ast).some(isState),
  );
  const isReply = (node: Ast): boolean =>
    isCall(node, "{}") && atomIn(node.args[0]) === "reply" && isState(node.args[2]);
  return results.length > 0 && !isRebound && results.every(isReply);
}

/** The expressions whose value may be that of `ast`. */
export function resultsOf(ast: Ast | undefined): Ast[] {
  if (ast === undefined) return [];
  if (isCall(ast, "__block__") || isCall(ast, "->") || isCall(ast, "|>")) return resultsOf(ast.args.at(-1));
  if (ast.kind === "list") return ast.items.filter((item) => isCall(item, "->")).flatMap(resultsOf);
  const blocks = ast.kind === "call" ? keywordsIn(ast.args.at(-1)) : undefined;
  return blocks?.has("do") ? [...blocks.values()].flatMap(resultsOf) : [ast];
}

const WATCHING = /^(Process|:erlang)\.(monitor|link)$/;

/** The names of a module's functions that monitor or link to one of their parameters. */
export function watchersIn(module: Ast, names: Names): Set<string> {
  const found = nodesIn(module).flatMap((node) => {
    if (!isCall(node, "def", 2) && !isCall(node, "defp", 2)) return [];
    const [first, body] = node.args as [Ast, Ast];
    const head = (isCall(first, "when") && first.args[0]) || first;
    const parameters = nodesIn(head).flatMap((one) => (one.kind === "variable" ? one.name : []));
    const watched = watchedIn(nodesIn(body), names, new Set());
    return watched.some((one) => one.kind === "variable" && parameters.includes(one.name))
      ? calleeOf(head, names)
      : [];
  });
  return new Set(found);
}

/** The expressions in a function whose value it monitors or links to, itself or through one of the `watchers`. */
export function watchedIn(body: readonly Ast[], names: Names, watchers: ReadonlySet<string>): Ast[] {
  const watches = (node: Ast | undefined): boolean => {
    const callee = calleeOf(node, names);
    return WATCHING.test(callee) || watchers.has(callee);
  };
  const watched = body.flatMap((node) => {
    if (isCall(node, "|>", 2) && watches(node.args[1])) return node.args.slice(0, 1);
    return watches(node) ? (node as Call).args : [];
  });
  const variables = new Set(watched.flatMap((node) => (node.kind === "variable" ? node.name : [])));
  if (variables.size === 0) return watched.flatMap(resultsOf);
  const binds = (pattern: Ast | undefined): boolean =>
    pattern !== undefined &&
    nodesIn(pattern).some((node) => node.kind === "variable" && variables.has(node.name));
  const bound = body.flatMap((node) => {
    if (isCall(node, "=", 2) || isCall(node, "<-", 2)) return binds(node.args[0]) ? node.args.slice(1) : [];
    if (!isCall(node, "case", 2)) return [];
    const clauses = childrenOf(keywordsIn(node.args[1])?.get("do") ?? node);
    return clauses.some((clause) => binds(childrenOf(clause)[0])) ? node.args.slice(0, 1) : [];
  });
  return [...watched, ...bound].flatMap(resultsOf);
}
