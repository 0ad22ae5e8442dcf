/** Evaluates an expression. Whatever the source does not define is an unknown value, never an error. */

import { error, type Term } from "#beam/kernel/index.ts";
import { environmentOf } from "../compiler/compile-time.ts";
import { expand } from "../compiler/expand.ts";
import { evaluate as compileAndRun } from "../compiler/modules.ts";
import { fill, quoteTemplate } from "../compiler/quote.ts";
import { keyOf } from "../compiler/scope.ts";
import { isLibraryModule, findModule as libraryModule } from "../runtime/modules.ts";
import {
  ANY,
  type Ast,
  argument,
  arrow,
  type Call,
  call,
  isCall,
  literal,
  mapChildren,
  type Variable,
} from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { binary, textOf } from "../terms/binaries.ts";
import { isBinary, isMap, type Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { type Entry, entriesOf } from "../terms/map-entries.ts";
import { mapOf } from "../terms/maps.ts";
import { evaluateCall } from "./calls.ts";
import { CONTROL_FORMS, type Form } from "./control.ts";
import { type Env, inner, locate, type UserFunction } from "./evaluation.ts";
import { closure, invoke } from "./functions.ts";
import { MODULE_FORMS } from "./modules.ts";
import { clausesIn, matches } from "./patterns.ts";
import { describe, isUnknown, spreadOf } from "./unknown.ts";

const valuesOf = (asts: readonly Ast[], env: Env): Term[] => asts.map((ast) => evaluateExpression(ast, env));

function evaluateList(items: readonly Ast[], env: Env): Term {
  const last = items.at(-1);
  if (!isCall(last, "|", 2)) return listOf(valuesOf(items, env));
  const values = valuesOf([...items.slice(0, -1), ...last.args], env);
  const rest = values.pop();
  return isUnknown(rest) ? listOf([...values, spreadOf(rest)]) : listOf(values, rest);
}

function evaluateVariable(variable: Variable, env: Env): Term {
  const { name, line } = variable;
  const value = env.variables.get(keyOf(variable));
  if (value !== undefined) return env.run.assumptions.resolved(value);
  if (name === "__MODULE__") return env.module.name;
  if (name === "__ENV__") return environmentOf(env.scope, line);
  if (name === "__CALLER__") return environmentOf((env.run.caller ?? env).scope);
  locate(env, line);
  // Old code calls a function without parentheses.
  return env.module.functions.has(`${name}/0`)
    ? evaluateCall(call(name, [], line), env)
    : env.run.unknown(name);
}

function evaluateMap({ args }: Call, env: Env, defaults: readonly Entry[] = []): Term {
  const [first] = args;
  if (!isCall(first, "|", 2)) return mapOf([...defaults, ...(valuesOf(args, env) as Entry[])]);
  const base = evaluateExpression(argument(first, 0), env);
  const changes = argument(first, 1);
  const entries = valuesOf(changes.kind === "list" ? changes.items : [], env) as Entry[];
  if (isUnknown(base)) return base;
  return isMap(base) ? mapOf([...entriesOf(base), ...entries]) : error(["badmap", base]);
}

const struct: Form = (node, env) => {
  const name = evaluateExpression(argument(node, 0), env);
  const isLibrary = typeof name === "string" && isLibraryModule(name);
  const defaults =
    env.run.findModule(name)?.struct ?? (isLibrary ? libraryModule(name)?.struct?.defaults : undefined);
  return evaluateMap(
    argument(node, 1) as Call,
    env,
    defaults === undefined ? [["__struct__", name]] : entriesOf(defaults),
  );
};

function concatenate(values: Tuple, { run }: Env): Term {
  if (values.every(isBinary)) {
    run.spend(values.reduce((sum, { bytes }) => sum + bytes.length, 0) >> 6);
    return binary(values.map(({ bytes }) => bytes).join(""));
  }
  if (!values.some(isUnknown)) return error("badarg");
  const stem = values
    .map((one) => (isBinary(one) ? textOf(one) : isUnknown(one) ? (one.stem ?? "") : ""))
    .join("");
  return run.unknown(values.map((one) => describe(one)).join(" <> "), stem);
}

const bits: Form = (node, env) => {
  const segments = node.args.map((one) => (isCall(one, "::", 2) ? one.args : [one]));
  const values = valuesOf(
    segments.map(([value]) => value as Ast),
    env,
  );
  const isText = segments.every(([, type], index) =>
    type === undefined ? isBinary(values[index]) : type.kind === "variable" && type.name === "binary",
  );
  if (isText || values.some(isUnknown)) return concatenate(values, env);
  const typed = segments.map(([, type], index) =>
    type === undefined ? literal(values[index]) : call("::", [literal(values[index]), type]),
  );
  return compileAndRun(call("<<>>", typed, node.line), env.scope, [])[0];
};

const match: Form = (node, env) => {
  const value = evaluateExpression(argument(node, 1), env);
  locate(env, node.line);
  return matches([argument(node, 0)], [value], env) ? value : error(["badmatch", value]);
};

const fn: Form = ({ args }, outer) => {
  const env = inner(outer);
  const clauses = clausesIn({ kind: "list", items: args }).map((clause) => ({ ...clause, env }));
  const own: UserFunction = { isMacro: false, clauses };
  return closure(env.run, clauses[0]?.patterns.length ?? 0, (values) => invoke(env.run, own, "fn", values));
};

const parameter = (position: number): Variable => ({ ...ANY, name: `&${position}` });

const capture: Form = (node, env) => {
  let arity = 0;
  const replace = (ast: Ast): Ast => {
    if (!isCall(ast, "&", 1)) return mapChildren(ast, replace);
    const position = Number(toTerm(argument(ast, 0)));
    arity = Math.max(arity, position);
    return parameter(position);
  };
  const body = replace(argument(node, 0));
  const named = arity === 0 && isCall(body, "/", 2) ? (body.args[0] as Call | Variable) : undefined;
  if (named !== undefined) arity = Number(toTerm(argument(body as Call, 1)));
  const parameters = Array.from({ length: Math.min(arity, 255) }, (_, index) => parameter(index + 1));
  const called = named && call(named.kind === "call" ? named.target : named.name, parameters, node.line);
  return fn(call("fn", [arrow(parameters, called ?? body)]), env);
};

const superCall: Form = ({ args }, env) => {
  const overridden = env.function?.own.overridden;
  const values = valuesOf(args, env);
  return overridden === undefined
    ? env.run.resultOf("super", values)
    : invoke(env.run, overridden, "super", values);
};

const FORMS = new Map<string, Form>(
  Object.entries<Form>({
    ...CONTROL_FORMS,
    ...MODULE_FORMS,
    __block__: ({ args }, env) => valuesOf(args, env).at(-1) ?? null,
    __aliases__: (node, env) => {
      const segments = node.args.map((one) => literal(evaluateExpression(one, env)));
      const isKnown = segments.every(({ value }) => typeof value === "string");
      return isKnown ? toTerm(expand({ ...node, args: segments }, env.scope)) : env.run.unknown("an alias");
    },
    "{}": ({ args }, env) => valuesOf(args, env),
    "%{}": (node, env) => evaluateMap(node, env),
    "%": struct,
    "<<>>": bits,
    "<>": ({ args }, env) => concatenate(valuesOf(args, env), env),
    "..": ({ args }, env) =>
      env.run.apply("elixir", "range", args.length === 0 ? [0, -1, 1] : valuesOf(args, env)),
    "..//": ({ args }, env) => env.run.apply("elixir", "range", valuesOf(args, env)),
    in: ({ args }, env) => env.run.apply("Elixir.Enum", "member?", valuesOf(args, env).reverse()),
    "=": match,
    "^": (node, env) => evaluateExpression(argument(node, 0), env),
    dbg: (node, env) => evaluateExpression(argument(node, 0), env),
    fn,
    "&": capture,
    super: superCall,
    quote: (node, env) => {
      const [template, holes] = quoteTemplate(node, env.scope);
      return fill(template, valuesOf(holes, env));
    },
  }),
);

/** The user's code is interpreted and not compiled, because any expression may yield an unknown value. */
export function evaluateExpression(ast: Ast, env: Env): Term {
  env.run.spend(1);
  if (ast.kind === "literal") return ast.value;
  if (ast.kind === "list") return evaluateList(ast.items, env);
  if (ast.kind === "variable") return evaluateVariable(ast, env);
  const form = typeof ast.target === "string" ? FORMS.get(ast.target) : undefined;
  if (form !== undefined && ast.target !== "__aliases__" && ast.target !== "{}") locate(env, ast.line);
  return (form ?? evaluateCall)(ast, env);
}
