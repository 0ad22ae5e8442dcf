/**
 * Suggests a console's next calls: first the start of each module that no other one starts, and then the client functions
 * of what is running. It reads the source and the node, and runs none of the user's code.
 */

import { type Node, Pid, type Term } from "#beam/kernel/index.ts";
import { callbackStateOf } from "#beam/otp/index.ts";
import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { WITH_DEFAULTS } from "../compiler/definitions.ts";
import { writtenName } from "../compiler/top-level.ts";
import { supervisorModuleOf } from "../natives/initial-call.ts";
import { printValue, programOn } from "../project/print-values.ts";
import { ROW } from "../runtime/console-state.ts";
import {
  type Definition,
  type ElixirModule,
  isLibraryModule,
  type Program,
  type WrittenClause,
} from "../runtime/modules.ts";
import { type Ast, argument, atomIn, type Call, isCall, keywordsIn, NIL } from "../syntax/ast.ts";
import { moduleText } from "../terms/kinds.ts";
import { entriesOf } from "../terms/map-entries.ts";
import type { EntryContext } from "./natives.ts";

const SUGGESTIONS_MAX = 4;
/** Finding the roots compares every module with every other. */
const MODULES_MAX = 300;
const NO_CLIENT_FUNCTION =
  /^(_.*|start|start_link|init|child_spec|handle_\w+|terminate|code_change|format_status|callback_mode|loop|via\w*|behaviour_info)$/;
const ADDRESSES_SERVER = /^(send|Agent\.\w+|.*\.(call|cast|stop))$/;
/** A server in a registry has its key as its label: `"lobby"`, or with a tag `{Room, "lobby"}`. */
const REGISTRY_KEY = /^(?:\{:?[\w.]+, )?("[^"]*"|:\w+|\d+)\}?$/;
const STARTS_BEHAVIOUR = /^(GenServer|Agent|Task|Registry|.*Supervisor|gen_\w+)\.start(_link)?$/;

/** What the console has evaluated without an error, oldest first. */
interface Evaluated {
  readonly scripts: readonly string[];
  readonly entries: readonly string[];
}

const clausesOf = (definitions: readonly Definition[]): WrittenClause[] =>
  definitions.flatMap(({ clauses = [] }) => clauses);

const callsOf = (definitions: readonly Definition[]): Call[] =>
  clausesOf(definitions).flatMap(({ body }) => callsIn(body));

/** The public functions with this name, fewest arguments first. */
const named = ({ functions }: ElixirModule, wanted: string): Definition[] =>
  [...functions.values()]
    .filter(({ name, kind }) => name === wanted && kind === "def")
    .sort((a, b) => a.arity - b.arity);

const hasBehaviour = ({ behaviours = [] }: ElixirModule, name: string): boolean =>
  behaviours.includes(`Elixir.${name}`);

const lastSegmentOf = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

/** The clause that names the parameters: one that only adds default arguments does not. */
function headOf(module: ElixirModule, name: string): WrittenClause | undefined {
  const definitions = named(module, name);
  const clause = clausesOf(definitions).find(({ body }) => !isCall(body, WITH_DEFAULTS));
  return clause && { ...clause, patterns: clause.patterns.slice(0, definitions[0]?.arity) };
}

const samplesOf = (clause: WrittenClause): string[] => clause.patterns.map((one) => sampleOf(one, clause));

function startOf(module: ElixirModule): string | undefined {
  if (hasBehaviour(module, "Application")) return undefined;
  const text = moduleText(module.name);
  const variable = lastSegmentOf(module.name)
    .replace(/([a-z\d])([A-Z])/g, "$1_$2")
    .toLowerCase();
  for (const name of ["start_link", "start"]) {
    const head = headOf(module, name);
    if (head === undefined) continue;
    const calls = callsOf(named(module, name));
    const isNamed = calls.some(
      (one) =>
        calleeOf(one) === "Process.register" ||
        (isCall(one, "{}", 2) &&
          atomIn(one.args[0]) === "name" &&
          writtenName(one.args[1], text) !== undefined),
    );
    const match = calls.some((one) => STARTS_BEHAVIOUR.test(calleeOf(one))) ? `{:ok, ${variable}}` : variable;
    return `${isNamed ? "" : `${match} = `}${text}.${name}(${samplesOf(head).join(", ")})`;
  }
  const behaviour = ["GenServer", "Supervisor"].find((name) => hasBehaviour(module, name));
  const init = headOf(module, "init");
  return behaviour && init && `{:ok, ${variable}} = ${behaviour}.start_link(${text}, ${samplesOf(init)[0]})`;
}

/** By module, the others that its functions name. An alias may stand for the end of a name. */
function referencesAmong(modules: readonly ElixirModule[]): Map<ElixirModule, ElixirModule[]> {
  return new Map(
    modules.map((module) => {
      const aliases = callsOf([...module.functions.values()]).filter((one) => isCall(one, "__aliases__"));
      const names = [...new Set(aliases.map((one) => `Elixir.${writtenName(one, moduleText(module.name))}`))];
      const endings = names
        .filter((name) => !isLibraryModule(name))
        .map((name) => name.slice("Elixir".length));
      return [
        module,
        modules.filter((one) => one !== module && endings.some((end) => one.name.endsWith(end))),
      ];
    }),
  );
}

/** Those that no other starter names. A worker may name its supervisor, which does not count. */
function rootsOf(modules: readonly ElixirModule[]): ElixirModule[] {
  const starters = modules.filter((one) => startOf(one) !== undefined || hasBehaviour(one, "Application"));
  const references = referencesAmong(starters);
  const names = (from: ElixirModule, to: ElixirModule): boolean =>
    references.get(from)?.includes(to) === true;
  const supervises = (module: ElixirModule): boolean =>
    callsOf([...module.functions.values()]).some((one) => /Supervisor\.(start_|init)/.test(calleeOf(one)));
  return starters.filter(
    (module) =>
      !starters.some((other) => names(other, module) && (!names(module, other) || supervises(other))),
  );
}

/** A variable of the console that holds a live process of the module. */
function variableFor({ name }: ElixirModule, node: Node, texts: readonly string[]): string | undefined {
  const next = node.tables.get(CONSOLE_TABLE)?.get(ROW.context) as EntryContext | undefined;
  const variables = (next === undefined ? [] : entriesOf(next[0])) as [string, Term][];
  const starts = texts.flatMap((text) => [...text.matchAll(/\b(\w+)\}? = ([\w.]+)\.start/g)]);
  return variables.find(([variable, pid]) => {
    const process =
      !variable.startsWith("_") && pid instanceof Pid && pid.node === node.index ? node.find(pid) : undefined;
    const starter = starts.findLast(([, bound]) => bound === variable)?.[2];
    return (
      process !== undefined && (callbackStateOf(process)?.module === name || starter === moduleText(name))
    );
  })?.[0];
}

/** A function that takes a server is offered only if `server` names one. Without any functions, the server's requests are. */
function clientCallsOf(module: ElixirModule, server: string | undefined, key: string | undefined): string[] {
  const names = new Set([...module.functions.values()].map(({ name }) => name));
  const calls = [...names].flatMap((name) => {
    const head = NO_CLIENT_FUNCTION.test(name) ? undefined : headOf(module, name);
    if (head === undefined) return [];
    const [first] = head.patterns;
    const uses = first?.kind === "variable" ? usesOf(first.name, head) : [];
    const takesServer = uses.some((use) => ADDRESSES_SERVER.test(use));
    if (takesServer && server === undefined) return [];
    const address = takesServer ? server : uses.some((use) => /via|name/.test(use)) ? key : undefined;
    const args = address === undefined ? samplesOf(head) : samplesOf(head).with(0, address);
    return `${moduleText(module.name)}.${name}(${args.join(", ")})`;
  });
  if (calls.length > 0 || server === undefined) return calls;
  const requests = (kind: string): string[] =>
    clausesOf(named(module, `handle_${kind}`))
      .filter(({ patterns }) => patterns[0]?.kind !== "variable")
      .map((clause) => `GenServer.${kind}(${server}, ${sampleOf(clause.patterns[0] ?? NIL, clause)})`);
  return hasBehaviour(module, "GenServer") ? ["call", "cast"].flatMap(requests) : sendsTo(module, server);
}

/** One for each clause of the module's `receive` blocks. */
function sendsTo(module: ElixirModule, server: string): string[] {
  return callsOf([...module.functions.values()]).flatMap((one) => {
    const clauses = isCall(one, "receive", 1) ? keywordsIn(one.args[0])?.get("do") : undefined;
    return (clauses?.kind === "list" ? clauses.items : []).flatMap((clause) => {
      const [head, body = NIL] = isCall(clause, "->", 2) ? clause.args : [];
      const whole = head?.kind === "list" ? head.items[0] : undefined;
      const [pattern, guard] = isCall(whole, "when", 2) ? whole.args : [whole];
      return pattern ? `send(${server}, ${sampleOf(pattern, { patterns: [], guard, body })})` : [];
    });
  });
}

export function suggestCalls(
  node: Node,
  modulesOf: (program: Program) => readonly ElixirModule[],
  { scripts, entries }: Evaluated,
): string[] {
  const program = node.up ? programOn(node) : undefined;
  const modules = program === undefined ? [] : modulesOf(program).slice(0, MODULES_MAX);
  const texts = [...scripts, ...entries];
  const serving = new Map(node.processes().map((process) => [callbackStateOf(process)?.module, process]));
  const supervising = new Set(node.processes().map((process) => supervisorModuleOf(node, process)));
  const addressOf = ({ name }: ElixirModule): string | undefined => {
    const process = serving.get(name);
    const registered = node.names.has(name) ? name : process?.name;
    return registered === undefined ? process && `pid(0, ${process.pid.serial}, 0)` : moduleText(registered);
  };
  const servers = new Map(modules.map((one) => [one, variableFor(one, node, texts)]));
  const isRunning = (module: ElixirModule): boolean =>
    servers.get(module) !== undefined ||
    serving.has(module.name) ||
    supervising.has(module.name) ||
    node.names.has(module.name) ||
    texts.some((text) => `\n${text}`.includes(`\n${moduleText(module.name)}.start`));
  const roots = rootsOf(modules);
  const starts = roots.filter((one) => !isRunning(one)).flatMap((one) => startOf(one) ?? []);
  // The modules with a variable come first, and then those that the user has started.
  const rank = (module: ElixirModule): number => (servers.get(module) ? 0 : roots.includes(module) ? 1 : 2);
  const calls = modules
    .filter((one) => !hasBehaviour(one, "Application"))
    .filter((one) => isRunning(one) || (roots.length === 0 && startOf(one) === undefined))
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((one) =>
      clientCallsOf(
        one,
        servers.get(one) ?? addressOf(one),
        REGISTRY_KEY.exec(serving.get(one.name)?.label ?? "")?.[1],
      ),
    );
  return [...starts, ...calls.filter((text) => !entries.includes(text))]
    .filter((text) => !text.includes(UNKNOWN_SAMPLE))
    .slice(0, SUGGESTIONS_MAX);
}

// Writes arguments that a function's clause is likely to accept, from its patterns, its guard and its variables' names.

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
function callsIn(ast: Ast | string | undefined): Call[] {
  if (typeof ast !== "object") return [];
  if (ast.kind === "list") return ast.items.flatMap(callsIn);
  return ast.kind === "call" ? [ast, ...callsIn(ast.target), ...ast.args.flatMap(callsIn)] : [];
}

/** Such as `send` or `GenServer.call`. */
function calleeOf({ target }: Call): string {
  if (typeof target === "string") return target;
  return isCall(target, ".") ? target.args.map((part) => writtenName(part, "")).join(".") : "";
}

/** The functions whose first argument is the variable, and the operators that have it on either side. */
function usesOf(name: string, { guard, body }: WrittenClause): string[] {
  return [...callsIn(guard), ...callsIn(body)].flatMap((one) => {
    const callee = calleeOf(one);
    const args = /^\w/.test(callee) ? one.args.slice(0, 1) : one.args;
    return args.some((arg) => arg.kind === "variable" && arg.name === name) ? callee : [];
  });
}

/** Stands for an argument about which nothing is known. A call with it would only fail, so it is not suggested. */
const UNKNOWN_SAMPLE = "\0";

function sampleOfVariable(name: string, clause: WrittenClause): string {
  if (name.startsWith("_")) return "[]";
  const [used] = usesOf(name, clause).flatMap((use) => BY_USE.filter(([pattern]) => pattern.test(use)));
  const word = name.split("_").at(-1) ?? "";
  return (used ?? BY_NAME.find(([pattern]) => pattern.test(word)))?.[1] ?? UNKNOWN_SAMPLE;
}

function sampleOf(pattern: Ast, clause: WrittenClause): string {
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
