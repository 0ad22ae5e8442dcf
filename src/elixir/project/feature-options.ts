/** Reads `platform_feature/0` of a simulation module, which gives the options of `defineFeature` in Elixir's spelling. */

import { Raise, type Term } from "#beam/kernel/index.ts";
import { exitReason, traced } from "../runtime/errors.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { type ElixirMap, isAtom, isBinary, isFloat, isMap, isNumber, isTuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { float, toNumber } from "../terms/numbers.ts";
import type { CompiledProject } from "./compile-project.ts";
import { definesAgents } from "./files.ts";
import { observe } from "./observe.ts";
import { describeCrash } from "./print-values.ts";
import {
  type Derived,
  expandShortOptions,
  OptionError,
  type ProgramFacts,
  SHORT_OPTIONS,
} from "./short-options.ts";

const FUNCTION = "platform_feature";
const OPTIONS = [
  ...SHORT_OPTIONS,
  "id",
  "title",
  "settings",
  "metrics",
  "objectives",
  "requests",
  "variables",
  "interests",
  "defaults",
  // Stored programs have it, and `definePlatform` drops it.
  "edition",
];
const CALLS_MAX = 5_000_000;
const DEPTH_MAX = 8;

export type Fields = Readonly<Record<string, unknown>>;

/** Settings, parameters or variables, each of which is its initial value or has the option `initial`. */
export interface Values {
  readonly names: readonly string[];
  /** Plain data, by name. */
  readonly options: Fields;
  /** A value, of the same Elixir type as the initial one. */
  readonly termOf: (name: string, value: Term) => Term;
}

export interface FeatureOptions {
  /** Plain data. Options have their names in camel case, and the name of an event is joined by dots. */
  readonly options: Fields;
  /** The value of a setting, or of a variable without one, of the same Elixir type as its initial one. */
  readonly termOf: (path: string, value: number | string | boolean) => Term;
  readonly derived: Derived;
  /** Throws a `CompileError` at the setting or metric that the message names, or else at the function. */
  readonly refuse: (message: string) => never;
  /** The message, after the file and the line that has this word. */
  readonly describe: (word: string, message: string) => string;
}

/** Undefined for anything but a map or a keyword list. */
export function pairsIn(term: Term): (readonly [string, Term])[] | undefined {
  const pairs = isMap(term) ? entriesOf(term as ElixirMap) : itemsOf(term);
  const isPair = (pair: Term): pair is readonly [Term, Term] =>
    isTuple(pair) && pair.length === 2 && (typeof pair[0] === "string" || isBinary(pair[0]));
  if (!pairs?.every(isPair)) return undefined;
  return pairs.map(([key, value]) => [isBinary(key) ? textOf(key) : String(key), value]);
}

const camelCase = (name: string): string => name.replace(/_([a-z])/g, (_, letter) => letter.toUpperCase());

export function plain(term: Term, depth = 0): unknown {
  if (isAtom(term)) return term ?? undefined;
  if (isBinary(term)) return textOf(term);
  if (isNumber(term)) return toNumber(term);
  if (depth > DEPTH_MAX) throw new Error("the options are nested too deeply");
  const [pairs, items] = [pairsIn(term), itemsOf(term)];
  if (pairs !== undefined && items?.length !== 0)
    return Object.fromEntries(pairs.map(([key, value]) => [camelCase(key), plain(value, depth + 1)]));
  if (items !== undefined) return items.map((item) => plain(item, depth + 1));
  throw new Error("the options can hold only keyword lists, maps, lists, numbers, strings and atoms");
}

export function pairsOf(what: string, term: Term): (readonly [string, Term])[] {
  const pairs = term === undefined ? [] : pairsIn(term);
  if (pairs === undefined) throw new Error(`${what} must be a keyword list or a map`);
  return pairs;
}

/** Their order matters, and their names keep their spelling, because plans and summaries use them. */
function interestsIn(term: Term): Fields {
  const pairs = isMap(term) ? undefined : pairsIn(term);
  if (pairs === undefined)
    throw new Error('interests must be a keyword list, such as [speed: [metric: "cache.read_ms"]]');
  const twice = pairs.find(([name], at) => pairs.findIndex(([other]) => other === name) !== at);
  if (twice !== undefined) throw new Error(`interests: ${twice[0]} is declared twice`);
  return Object.fromEntries(pairs.map(([name, option]) => [name, plain(option)]));
}

/** Metrics or objectives by name, each with the `:telemetry` event that feeds it. */
function fedByEvents(what: "metric" | "objective", term: Term): Fields {
  const entries = pairsOf(`${what}s`, term).map(([id, option]) => {
    const { event, ...rest } = (plain(option) ?? {}) as Fields;
    if (!Array.isArray(event) || event.length === 0)
      throw new Error(
        `the ${what} ${id} needs the name of a :telemetry event, such as event: [:cache, :hit]`,
      );
    return [id, { ...rest, event: event.join(".") }];
  });
  return Object.fromEntries(entries);
}

export function valuesOf(pairs: readonly (readonly [string, Term])[]): Values {
  const initials = new Map<string, Term>();
  const options = pairs.map(([name, option]) => {
    const initial = new Map(pairsIn(option) ?? [["initial", option]]).get("initial");
    initials.set(name, initial);
    const isWhole = isNumber(initial) && !isFloat(initial);
    return [name, isWhole && pairsIn(option) ? { isWhole, ...(plain(option) as Fields) } : plain(option)];
  });
  return {
    names: [...initials.keys()],
    options: Object.fromEntries(options),
    termOf(name, value) {
      const initial = initials.get(name);
      if (typeof value === "number") return isFloat(initial) ? float(value) : value;
      return typeof value === "string" && isBinary(initial) ? stringOf(value) : value;
    },
  };
}

type Converted = Pick<FeatureOptions, "options" | "termOf" | "derived">;

function convert(returned: Term, facts: ProgramFacts): Converted {
  const given = new Map(pairsOf("its result", returned));
  const unknown = [...given.keys()].find((key) => !OPTIONS.includes(key));
  if (unknown !== undefined)
    throw new OptionError(unknown, `there is no option ${unknown}; there are: ${OPTIONS.join(", ")}`);
  const tuned = given.has("tune") ? pairsIn(given.get("tune")) : [];
  if (tuned === undefined)
    throw new OptionError(
      "tune",
      'tune must be a keyword list, such as ["jobs.pool_size": [initial: 2, max: 32]]',
    );
  const settings = pairsOf("settings", given.get("settings"));
  const variables = (itemsOf(given.get("variables") ?? null) ?? []).map(
    (one) => [String(plain(new Map(pairsIn(one)).get("name") ?? null)), one] as const,
  );
  const others = [...given].filter(
    ([key]) => ![...SHORT_OPTIONS, "settings", "metrics", "objectives"].includes(key),
  );
  const [perSecond, span, withinMs] = SHORT_OPTIONS.map((key) => plain(given.get(key) ?? null));
  const long = {
    ...Object.fromEntries(
      others.map(([key, value]) => [key, key === "interests" ? interestsIn(value) : plain(value)]),
    ),
    settings: valuesOf(settings).options,
    metrics: fedByEvents("metric", given.get("metrics")),
    objectives: fedByEvents("objective", given.get("objectives")),
  };
  const { options, derived } = expandShortOptions(
    { perSecond, span, withinMs, tune: valuesOf(tuned).options },
    long,
    facts,
  );
  // The traffic factor of the short options is a float.
  const implied = Object.keys(options["settings"] as Fields).map((path) => [path, float(1)] as const);
  return { options, derived, termOf: valuesOf([...implied, ...variables, ...tuned, ...settings]).termOf };
}

const NO_FACTS: ProgramFacts = {
  ...{ app: "app", hasRequest: false, hasWorkload: false, hasTeam: false, namesTraffic: false },
  takenVariables: [],
};

/** The options of an application without `platform_feature/0`. */
export const NO_FEATURE_OPTIONS = {
  ...convert(undefined, NO_FACTS),
  describe: (_: string, text: string) => text,
};

/** The line that has the word outside a comment: the first after `platform_feature`, or else before it, or else that function's. */
function findLine(text: string, word: string | undefined): number {
  const lines = text.split("\n").map((one) => one.replace(/(^|\s)#(?!\{).*/, ""));
  const start = Math.max(
    0,
    lines.findIndex((one) => one.includes(`def ${FUNCTION}`)),
  );
  if (word === undefined) return start + 1;
  const pattern = new RegExp(
    `(?<![\\w.:])${word.replace(/[^\w ]/g, ".")}${word.includes(" ") ? "\\b" : '"?(:| =>)'}`,
  );
  const after = lines.findIndex((one, at) => at >= start && pattern.test(one));
  const before = word.includes(" ") ? lines.findLastIndex((one, at) => at < start && pattern.test(one)) : -1;
  return 1 + ([after, before].find((at) => at >= 0) ?? start);
}

/** Undefined if the module has no such function. `takenVariables` are the platform's own. Throws a `CompileError`. */
export function featureOptionsOf(
  { program, files: places }: CompiledProject,
  simulation: string,
  files: readonly SourceFile[],
  takenVariables: readonly string[] = [],
): FeatureOptions | undefined {
  const defines = (name: string): boolean =>
    program.modules.get(simulation)?.functions.get(`${name}/0`)?.kind === "def";
  if (!defines(FUNCTION)) return undefined;
  const { file = "", text = "" } = files.find((one) => one.file === places.get(simulation)) ?? {};
  const refuse = (message: string, word = /\b[a-z]\w*\.[a-z][\w.]*\b/.exec(message)?.[0]): never => {
    const line = findLine(text, word);
    throw new CompileError("ArgumentError", [{ file, line, message: `${FUNCTION}/0: ${message}` }]);
  };
  const facts = {
    app: (simulation.split(".")[1] ?? NO_FACTS.app).replace(/(?<=[a-z0-9])(?=[A-Z])/g, "_").toLowerCase(),
    hasRequest: defines("request"),
    hasWorkload: defines("workload"),
    hasTeam: definesAgents(files),
    namesTraffic: program.atoms.has("traffic"),
    takenVariables,
  };
  try {
    return {
      ...convert(observe(simulation, FUNCTION, [], { program, callsMax: CALLS_MAX }), facts),
      refuse,
      describe: (word, message) => `${file}:${findLine(text, word)}: ${message}`,
    };
  } catch (thrown) {
    if (thrown instanceof Raise) return refuse(describeCrash(exitReason(traced(thrown))) ?? "it has crashed");
    return refuse((thrown as Error).message, thrown instanceof OptionError ? thrown.word : undefined);
  }
}
