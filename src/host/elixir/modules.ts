/**
 * The modules of pasted Elixir code, each with its supervisor call if it has one. Variables, attributes, aliases, `++`
 * and local functions without arguments are resolved; everything else is left as written.
 */

import { type Expression, optionOf } from "./terms.ts";

export interface SupervisorCall {
  readonly children: Expression | undefined;
  readonly options: Expression | undefined;
  readonly isDynamic: boolean;
}

export interface ElixirModule {
  /** Empty for code outside any module. */
  readonly name: string;
  /** `use GenServer, restart: :transient` gives the behaviour and its options. */
  behaviour?: { readonly name: string; readonly options: Expression | undefined };
  supervisor?: SupervisorCall;
  /** The result of its own `child_spec/1`. */
  childSpec?: Expression;
}

interface Scope {
  readonly module: ElixirModule;
  readonly modules: ElixirModule[];
  readonly aliases: Map<string, string>;
  /** Variables, attributes as `@name`, and local functions as `name()`. */
  readonly bindings: Map<string, Expression>;
  readonly steps: { left: number };
}

const BEHAVIOURS = ["Application", "Supervisor", "DynamicSupervisor", "GenServer", "Agent", "Task"];
/** Bindings can double a list with every line, and functions can call themselves. */
const STEPS_MAX = 200_000;
const CALL_DEPTH_MAX = 250;

export function modulesOf(source: Expression): readonly ElixirModule[] {
  const modules: ElixirModule[] = [];
  readModule("", source, { modules, aliases: new Map(), steps: { left: STEPS_MAX } });
  return modules;
}

function readModule(
  name: string,
  body: Expression,
  outer: Pick<Scope, "modules" | "aliases" | "steps">,
): void {
  const module: ElixirModule = { name };
  outer.modules.push(module);
  const scope: Scope = { ...outer, module, aliases: new Map(outer.aliases), bindings: new Map() };
  const functions = body.items.filter((item) => item.kind === "call" && /^defp?$/.test(item.name));
  for (const { items } of functions) {
    const [head, last] = [items[0], items.at(-1)];
    if (head?.items.length === 0 && last !== undefined)
      scope.bindings.set(`${head.name}()`, optionOf(last, "do") ?? last);
  }
  let last: Expression | undefined;
  for (const item of body.items) if (!functions.includes(item)) last = readStatement(item, scope);
  // A pasted fragment may be only the list, or hand it to a function that is not known here.
  let children = scope.bindings.get("children") ?? (last?.kind === "list" ? last : undefined);
  for (const { items } of functions) {
    const block = items.at(-1);
    const bindings = new Map(scope.bindings);
    const result = block && evaluate(optionOf(block, "do") ?? block, { ...scope, bindings }, 0);
    children ??= bindings.get("children");
    if (items[0]?.name === "child_spec" && result !== undefined) module.childSpec = result;
  }
  if (children?.kind === "list")
    module.supervisor ??= { children, options: scope.bindings.get("opts"), isDynamic: false };
}

function readStatement(statement: Expression, scope: Scope): Expression | undefined {
  const [first, second] = statement.items;
  if (statement.kind === "attribute" && first !== undefined)
    scope.bindings.set(`@${statement.name}`, evaluate(first, scope, 0));
  else if (statement.kind !== "call" || first === undefined) return evaluate(statement, scope, 0);
  else if (statement.name === "defmodule" && second !== undefined) {
    const name = [scope.module.name, first.name].filter(Boolean).join(".");
    scope.aliases.set(first.name, name);
    readModule(name, optionOf(second, "do") ?? second, scope);
  } else if (statement.name === "use" && BEHAVIOURS.includes(first.name))
    scope.module.behaviour = { name: first.name, options: second };
  else if (statement.name === "alias") readAlias(first, second, scope);
  else return evaluate(statement, scope, 0);
  return undefined;
}

function readAlias(target: Expression, options: Expression | undefined, scope: Scope): void {
  const [, prefix, list] = /^([\w.]+)\.\{([^}]*)\}$/.exec(target.source) ?? [];
  const names =
    list === undefined ? [target.name] : list.split(",").map((part) => `${prefix}.${part.trim()}`);
  for (const name of names)
    scope.aliases.set(
      optionOf(options, "as")?.name ?? name.slice(name.lastIndexOf(".") + 1),
      fullName(name, scope),
    );
}

function fullName(name: string, { module, aliases }: Scope): string {
  const [head = "", ...rest] = name.split(".");
  return [head === "__MODULE__" ? module.name || head : (aliases.get(head) ?? head), ...rest].join(".");
}

function evaluate(expression: Expression, scope: Scope, depth: number): Expression {
  const { kind, name, items } = expression;
  if (scope.steps.left-- < 0 || depth > CALL_DEPTH_MAX) return { ...expression, kind: "other" };
  if (kind === "alias") return { ...expression, name: fullName(name, scope) };
  if (kind === "variable") return scope.bindings.get(name) ?? expression;
  if (kind === "attribute") return scope.bindings.get(`@${name}`) ?? expression;
  const local = kind === "call" && items.length === 0 ? scope.bindings.get(`${name}()`) : undefined;
  if (local !== undefined) return evaluate(local, { ...scope, bindings: new Map(scope.bindings) }, depth + 1);
  if (kind === "operator" && name === "=" && items[1] !== undefined) {
    const value = evaluate(items[1], scope, depth + 1);
    if (items[0]?.kind === "variable") scope.bindings.set(items[0].name, value);
    return value;
  }
  const values = items.map((item) => evaluate(item, scope, depth + 1));
  if (kind === "block") return values.at(-1) ?? expression;
  if (kind === "operator" && name === "++") return joined(expression, values, scope);
  if (kind === "call") noteSupervisorCall(name, values, scope.module);
  return { ...expression, items: values };
}

/** An operand that is not a list stays in the result as one element, so that the reader can report it. */
function joined(operator: Expression, operands: readonly Expression[], { steps }: Scope): Expression {
  const items = operands.flatMap((operand) => (operand.kind === "list" ? operand.items : [operand]));
  steps.left -= items.length;
  return { ...operator, kind: "list", items };
}

function noteSupervisorCall(
  name: string,
  [first, second, third]: readonly Expression[],
  module: ElixirModule,
): void {
  if (name === "DynamicSupervisor.init")
    module.supervisor = { children: undefined, options: first, isDynamic: true };
  // With a module as its first argument, start_link leaves the children to that module's init.
  const hasChildren =
    name === "Supervisor.init" ||
    (name === "Supervisor.start_link" && first?.kind !== "alias" && third === undefined);
  if (hasChildren && first !== undefined)
    module.supervisor = { children: first, options: second, isDynamic: false };
}
