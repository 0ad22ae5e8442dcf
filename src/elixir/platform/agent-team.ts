/** Reads the modules with `use MABEAM.Agent` of a compiled project: their options, callbacks and invariants. */

/**
 * Each module with `use MABEAM.Agent` is one kind of [agent](docs/agents.md). The agents are named `:agent_01` and so on,
 * in the order of the modules. A file with such a module runs on the platform.
 *
 * | option of `use` | meaning |
 * |---|---|
 * | `count` | How many agents of this kind there are, or the name of a parameter. The default is 10 if there is only one kind, and otherwise 1. |
 * | `every_ms` | the interval of `step/2`; the default is 500 |
 * | `nodes`, `title` | For the whole team, so only one module may have each. The default is 5 nodes. |
 * | `parameters` | `[coins: 5, risk: [initial: 0.1, min: 0, max: 1]]`. They are fixed for a run, which may set them with `--set`. A `title` is optional. |
 * | `network` | `:ring`, `:grid`, `{:random, degree}` or a list of pairs, for the whole team. It gives each agent [its `neighbours`](docs/agents.md#networks). |
 * | `results` | `[gini: &gini/1]`. Each function gets `%{name => state}` of its module's agents, and returns a number, a boolean or `nil`. [A boolean gives a time](docs/agents.md#results). |
 * | `variables` | `[tax: [initial: 0.0, min: 0, max: 1]]`. They change by the agents' vote, and a number needs `min` and `max`. |
 *
 * Beside a module with `use MABEAM.Simulation`, the agents [run with its application](docs/agents.md#tune-a-service), on its nodes, and also have the variables of its
 * `platform_feature/0`.
 *
 * All kinds share the parameters and variables. A value has the type of `initial`: an integer, a float, a boolean, or an atom or
 * string, for which `choices` lists the values that are allowed.
 *
 * | an invariant | meaning |
 * |---|---|
 * | `def invariant_NAME(states)` | Gets `%{name => state}` of the running agents of its module, whenever one changes, once all have started. It holds if it returns `:ok`, `true` or `nil`. `{:error, message}`, `false` and an exception break it. |
 * | `def invariant_NAME(states, memory)` | The same with a memory, which is `nil` at first. It returns `{:ok, memory}` to change it. |
 * | `@invariant from_ms: 8_000, healthy_for_ms: 2_000` | Before either form: checks it only from that time on, and only while the cluster has been healthy for that long. Each run of `mabeam campaign` lasts until the invariant has been checked. |
 *
 * @format Agents in Elixir
 */

import { nearestName } from "#beam/base/index.ts";
import { Raise, type Term } from "#beam/kernel/index.ts";
import type { CompiledProject } from "../project/compile-project.ts";
import { type Fields, pairsIn, pairsOf, plain, type Values, valuesOf } from "../project/feature-options.ts";
import { observe } from "../project/observe.ts";
import { describeCrash } from "../project/print-values.ts";
import { exitReason, traced } from "../runtime/errors.ts";
import type { Definition, ElixirModule, Program } from "../runtime/modules.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { isBinary, isFun, isMap, isNumber, isTuple, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { printed } from "./agent-callbacks.ts";
import {
  type Callback,
  callbackIn,
  checkFunctions,
  INVARIANT,
  namesUsedIn,
  refuseAt,
} from "./agent-functions.ts";

const OPTIONS = ["count", "every_ms", "nodes", "title", "parameters", "variables", "network", "results"];
const INVARIANT_OPTIONS = ["from_ms", "healthy_for_ms"];
const VARIABLE_OPTIONS = ["initial", "min", "max", "choices"];
const VALUE_OPTIONS = {
  parameter: [...VARIABLE_OPTIONS, "title"],
  variable: [...VARIABLE_OPTIONS, "setting"],
};
const CALLS_MAX = 5_000_000;

export interface AgentInvariant {
  readonly id: string;
  readonly definition: Definition;
  /** Those of `@invariant`, in camel case. */
  readonly options: Fields;
}

export interface AgentKind {
  /** Such as `Elixir.Trader`. */
  readonly module: string;
  /** As it is written: `Trader`. */
  readonly name: string;
  readonly file: string;
  /** `count` and `everyMs`, as far as they are given. */
  readonly options: Fields;
  readonly callback: (name: Callback) => Definition | undefined;
  readonly invariants: readonly AgentInvariant[];
  /** The names of its `results`, each with its function. */
  readonly results: Pairs;
}

export interface Team {
  readonly program: Program;
  readonly kinds: readonly AgentKind[];
  /** `nodes` and `title`, as far as they are given. */
  readonly options: Fields;
  /** The option `network`, as `defineFeature` takes it. */
  readonly network: unknown;
  readonly parameters: Values;
  readonly variables: Values;
  /** Whether a module has `use MABEAM.Simulation`, so that the agents run beside an application. */
  readonly hasApplication: boolean;
  /** Warnings, as sentences. */
  readonly notes: readonly string[];
  /** Throws a `CompileError` at the options of the kind with this name, or else of the first. */
  readonly refuse: (message: string, kind?: string) => never;
}

type Pairs = readonly (readonly [string, Term])[];

function optionsIn(what: string, term: Term, names: readonly string[]): Pairs {
  const pairs = pairsOf(`the options of ${what}`, term);
  const [unknown] = pairs.find(([name]) => !names.includes(name)) ?? [];
  if (unknown === undefined) return pairs;
  const meant = nearestName(unknown, names);
  throw new Error(`${what} has no option ${unknown}; did you mean ${meant}? There are: ${names.join(", ")}`);
}

/** Only those of the given names, as plain data. */
const fieldsOf = (pairs: Pairs, names: readonly string[]): Fields =>
  plain(Object.fromEntries(pairs.filter(([name]) => names.includes(name)))) as Fields;

function invariantsOf(module: ElixirModule, attributes: Term): AgentInvariant[] {
  const marked = ((itemsOf(attributes) ?? []) as Tuple[])
    .filter(([attribute]) => attribute === "__invariants__")
    .flatMap(([, values]) => (itemsOf(values) ?? []) as (readonly [string, Term])[]);
  const [misplaced] = marked.find(([name]) => !name.startsWith(INVARIANT)) ?? [];
  if (misplaced !== undefined)
    throw new Error(`@invariant stands before ${misplaced}, whose name must then begin with ${INVARIANT}`);
  return [...module.functions.values()]
    .filter(({ name }) => name.startsWith(INVARIANT))
    .map((definition) => ({
      id: definition.name.slice(INVARIANT.length),
      definition,
      options: fieldsOf(
        optionsIn("@invariant", new Map(marked).get(definition.name), INVARIANT_OPTIONS),
        INVARIANT_OPTIONS,
      ),
    }));
}

/** What all modules have declared so far. */
interface Shared {
  readonly options: Map<string, Term>;
  readonly parameters: Map<string, Term>;
  readonly variables: Map<string, Term>;
  readonly results: Map<string, Term>;
}

function declare(declared: Map<string, Term>, what: string, name: string, value: Term): void {
  if (declared.has(name)) throw new Error(`the ${what} ${name} is given twice; all kinds of agent share it`);
  declared.set(name, value);
}

/** Converts the option `network`. The platform checks the degree and the pairs, because they depend on the team's size. */
function convertNetwork(term: Term, program: Program): unknown {
  const isPair = (one: Term): one is Tuple => isTuple(one) && one.length === 2;
  const convert = (part: Term): unknown =>
    isNumber(part) || typeof part === "string" || isBinary(part) ? plain(part) : printed(part, program);
  if (term === "ring" || term === "grid") return term;
  if (isPair(term) && term[0] === "random") return { random: convert(term[1]) };
  const items = itemsOf(term);
  if (items?.every(isPair)) return items.map((pair) => pair.map(convert));
  const wrong = items?.find((one) => !isPair(one)) ?? term;
  throw new Error(
    `network must be :ring, :grid, {:random, degree} or a list of pairs such as {0, 1}; got ${printed(wrong, program)}`,
  );
}

function readResults(term: Term, program: Program): Pairs {
  const pairs = term === undefined ? [] : pairsIn(term);
  const wrong = pairs?.find(([, fun]) => !isFun(fun) || fun.arity !== 1);
  if (pairs !== undefined && wrong === undefined) return pairs;
  throw new Error(
    `results must be a keyword list of functions of the states, such as [gini: &gini/1]; got ${printed(wrong ?? term, program)}`,
  );
}

function readKind(module: ElixirModule, program: Program, shared: Shared): AgentKind {
  const ask = (name: string, ...args: Term[]): Term =>
    observe(module.name, name, args, { program, callsMax: CALLS_MAX });
  const given = optionsIn("use MABEAM.Agent", ask("__agent__"), OPTIONS);
  const results = given.flatMap(([option, term]) => (option === "results" ? readResults(term, program) : []));
  for (const [name, fun] of results) declare(shared.results, "result", name, fun);
  for (const [option, term] of given) {
    if (option === "network")
      declare(shared.options, "option", option, convertNetwork(term, program) as Term);
    if (option === "nodes" || option === "title") declare(shared.options, "option", option, term);
    if (option !== "parameters" && option !== "variables") continue;
    const what = option === "parameters" ? "parameter" : "variable";
    for (const [name, value] of pairsOf(option, term)) {
      const hasOptions = itemsOf(value) !== undefined || isMap(value);
      const options = hasOptions
        ? optionsIn(`the ${what} ${name}`, value, VALUE_OPTIONS[what])
        : [["initial", value]];
      declare(shared[option], what, name, Object.fromEntries(options));
    }
  }
  return {
    module: module.name,
    name: moduleText(module.name),
    file: module.file ?? "",
    options: fieldsOf(given, ["count", "every_ms"]),
    callback: (name) => callbackIn(module, name),
    invariants: invariantsOf(module, ask("__info__", "attributes")),
    results,
  };
}

/** An invariant's name is its id in reports. */
function checkInvariantNames(modules: readonly ElixirModule[]): void {
  const seen = new Set<string>();
  for (const module of modules)
    for (const { name, line } of module.functions.values()) {
      if (name.startsWith(INVARIANT) && seen.has(name))
        refuseAt(module, `another module has ${name} too; give each invariant a name of its own`, line);
      seen.add(name);
    }
}

/** The line of `use`, where the options are. */
const lineOfUse = ({ functions }: ElixirModule): number | undefined => functions.get("__agent__/0")?.line;

/** Undefined if no module has `use MABEAM.Agent`. Throws a `CompileError`. */
export function teamOf(project: CompiledProject): Team | undefined {
  const { program, warnings, hasExpressions } = project;
  const all = [...program.modules.values()];
  const [unsupported] = all.flatMap((module) => (project.files.has(module.name) && module.unsupported) || []);
  if (unsupported !== undefined) throw new CompileError("unsupported", [unsupported]);
  // A module that another one needs is compiled early, so the modules are sorted back into the order of the source.
  const order = [...project.files.keys()];
  const modules = all
    .filter(({ functions }) => functions.has("__agent__/0"))
    .sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
  const [first] = modules;
  if (first === undefined) return undefined;
  const hasApplication = all.some(({ functions }) => functions.has("__simulation__/0"));
  const used = namesUsedIn(program);
  const unused = modules.flatMap((module) => checkFunctions(module, used));
  checkInvariantNames(modules);
  const shared: Shared = {
    options: new Map(),
    parameters: new Map(),
    variables: new Map(),
    results: new Map(),
  };
  const kinds = modules.map((module) => {
    try {
      return readKind(module, program, shared);
    } catch (thrown) {
      const crash = thrown instanceof Raise ? describeCrash(exitReason(traced(thrown)), program) : undefined;
      return refuseAt(module, crash ?? (thrown as Error).message, lineOfUse(module));
    }
  });
  return {
    program,
    kinds,
    options: fieldsOf([...shared.options], ["nodes", "title"]),
    network: shared.options.get("network"),
    parameters: valuesOf([...shared.parameters]),
    variables: valuesOf([...shared.variables]),
    hasApplication,
    notes: [
      ...project.notes,
      ...warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`),
      ...unused,
      ...(hasExpressions && !hasApplication
        ? ["expressions outside a module are not run; the platform starts the agents"]
        : []),
    ],
    refuse(message, kind) {
      const module = modules.find(({ name }) => moduleText(name) === kind) ?? first;
      return refuseAt(module, message, lineOfUse(module));
    },
  };
}
