/** Writes arguments that a function's clause is likely to accept, from its patterns, its guard and its variables' names. */

import { writtenName } from "../compiler/top-level.ts";
import { printValue } from "../project/print-values.ts";
import type { WrittenClause } from "../runtime/modules.ts";
import { type Ast, argument, atomIn, type Call, isCall } from "../syntax/ast.ts";

const LITERAL_LENGTH_MAX = 60;

/** By a function that the clause applies to the variable. */
const BY_USE: readonly (readonly [RegExp, string])[] = [
  [/^(is_integer|is_number|[-+*/<>]|[<>]=|\.\.|div|rem|Process\.sleep)$/, "1"],
  [/^is_float$/, "1.0"],
  [/^(is_binary|<>|String\..*)$/, '"hello"'],
  [/^(is_list|\+\+|(Keyword|Enum|List)\..*)$/, "[]"],
  [/^(is_map|Map\..*)$/, "%{}"],
  [/^is_atom$/, ":a"],
  [/^is_boolean$/, "true"],
  [/^(is_pid|send)$/, "self()"],
];

/** By the last word of the variable's name. */
const BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/^(|opts|options|args?|list|items|elements|entries|stack|state|config)$/, "[]"],
  [/^(name|room|user|topic|who)$/, '"alice"'],
  [/^(text|message|msg|word|title|line|string|query|element|item|data)$/, '"hello"'],
  [/^key$/, ":a"],
  [/^date$/, "~D[2020-01-01]"],
  [/^(map|attrs|params)$/, "%{}"],
  [/^(pid|from|caller|parent|sender)$/, "self()"],
  [/^(n|x|y|a|b|id|index|count|number|amount|value|size|by|initial|ms|balance|limit|max)$/, "1"],
];

/** Every call within a node, outermost first. */
export function callsIn(ast: Ast | string | undefined): Call[] {
  if (typeof ast !== "object") return [];
  if (ast.kind === "list") return ast.items.flatMap(callsIn);
  return ast.kind === "call" ? [ast, ...callsIn(ast.target), ...ast.args.flatMap(callsIn)] : [];
}

/** Such as `send` or `GenServer.call`. */
export function calleeOf({ target }: Call): string {
  if (typeof target === "string") return target;
  return isCall(target, ".") ? target.args.map((part) => writtenName(part, "")).join(".") : "";
}

/** The functions whose first argument is the variable, and the operators that have it on either side. */
export function usesOf(name: string, { guard, body }: WrittenClause): string[] {
  return [...callsIn(guard), ...callsIn(body)].flatMap((one) => {
    const callee = calleeOf(one);
    const args = /^\w/.test(callee) ? one.args.slice(0, 1) : one.args;
    return args.some((arg) => arg.kind === "variable" && arg.name === name) ? callee : [];
  });
}

/** Stands for an argument about which nothing is known. A call with it would only fail, so it is not suggested. */
export const UNKNOWN_SAMPLE = "\0";

function sampleOfVariable(name: string, clause: WrittenClause): string {
  if (name.startsWith("_")) return "[]";
  const [used] = usesOf(name, clause).flatMap((use) => BY_USE.filter(([pattern]) => pattern.test(use)));
  const word = name.split("_").at(-1) ?? "";
  return (used ?? BY_NAME.find(([pattern]) => pattern.test(word)))?.[1] ?? UNKNOWN_SAMPLE;
}

export function sampleOf(pattern: Ast, clause: WrittenClause): string {
  const sample = (ast: Ast): string => sampleOf(ast, clause);
  if (pattern.kind === "variable") return sampleOfVariable(pattern.name, clause);
  if (pattern.kind === "literal") return printValue(pattern.value, LITERAL_LENGTH_MAX) ?? "nil";
  if (pattern.kind === "list") return `[${pattern.items.map(sample).join(", ")}]`;
  const [first, second] = [argument(pattern, 0), argument(pattern, 1)];
  const field = (pair: Ast): string => {
    const [key, value] = [argument(pair as Call, 0), sample(argument(pair as Call, 1))];
    return /^\w+$/.test(atomIn(key) ?? "") ? `${atomIn(key)}: ${value}` : `${sample(key)} => ${value}`;
  };
  switch (pattern.target) {
    case "{}":
      return `{${pattern.args.map(sample).join(", ")}}`;
    case "%{}":
      return `%{${pattern.args
        .filter((pair) => isCall(pair, "{}", 2))
        .map(field)
        .join(", ")}}`;
    case "=":
      return sample(first.kind === "variable" ? second : first);
    case "|":
    case "<>":
      return sample(first);
    default:
      return UNKNOWN_SAMPLE;
  }
}
