/** Stand-ins for configuration and the environment. What config/*.exs or the code has set is known, and the rest is assumed. */

import type { Term } from "#beam/kernel/index.ts";
import { textOf } from "../terms/binaries.ts";
import { isBinary, isTuple, type Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import type { Evaluation, StandIn } from "./evaluation.ts";
import { loadFile } from "./modules.ts";
import { knownOption } from "./options.ts";
import { describe, isUnknown, spreadOf } from "./unknown.ts";

const applicationKey = (app: Term, key: Term): string =>
  `Application.get_env(${describe(app)}, ${describe(key)})`;
const variableKey = (name: Term): string => `System.get_env(${describe(name)})`;

function get(run: Evaluation, label: string, otherwise: Term): Term {
  return run.settings.has(label) ? run.settings.get(label) : run.assumptions.setting(label, otherwise);
}

function required(run: Evaluation, label: string): Term {
  return run.settings.has(label) ? run.settings.get(label) : run.assumptions.resolved(run.unknown(label));
}

function fetch(run: Evaluation, label: string): Term {
  const isSet = run.settings.has(label) || run.assumptions.isTruthy(run.assumptions.setting(label));
  return isSet ? ["ok", required(run, label)] : "error";
}

function put(run: Evaluation, label: string, value: Term): Term {
  run.settings.set(label, value);
  return "ok";
}

/** `compile_env` also takes a path of keys. */
const getEnv: StandIn = (run, [app, key, otherwise = null]) => {
  const [first, ...path] = itemsOf(key) ?? [key];
  if (path.length === 0) return get(run, applicationKey(app, first), otherwise);
  const step = (data: Term, next: Term, index: number): Term =>
    run.apply("Elixir.Access", "get", [data, next, index === path.length - 1 ? otherwise : null]);
  return path.reduce(step, get(run, applicationKey(app, first), null));
};

const requireEnv: StandIn = (run, args) =>
  itemsOf(args[1]) === undefined ? required(run, applicationKey(args[0], args[1])) : getEnv(run, args);

function keywordsOf(term: Term): Tuple[] | undefined {
  const items = itemsOf(term);
  return items?.every((item) => isTuple(item) && typeof item[0] === "string")
    ? (items as Tuple[])
    : undefined;
}

/** Keyword lists are merged deeply, and anything else is replaced. */
function merged(earlier: Term, later: Term): Term {
  const [old, added] = [keywordsOf(earlier), keywordsOf(later)];
  if (old === undefined || added === undefined) return later;
  const kept = old.filter(([key]) => knownOption(later, key) === undefined);
  return listOf([...kept, ...added.map(([key, value]) => [key, merged(knownOption(earlier, key), value)])]);
}

const config: StandIn = (run, [app, ...rest]) => {
  for (const pair of rest.length === 2 ? [rest] : (itemsOf(rest[0]) ?? [rest[0]])) {
    const label = isTuple(pair) ? applicationKey(app, pair[0]) : undefined;
    if (label === undefined) run.note(`left out the configuration ${describe(pair)}, which is not known.`);
    else put(run, label, merged(run.settings.get(label), (pair as Tuple)[1]));
  }
  return "ok";
};

const importConfig: StandIn = (run, [path]) => {
  const wanted =
    run.place.file.replace(/[^/]*$/, "") +
    (isBinary(path) ? textOf(path).replace(/^\.\//, "") : describe(path));
  const source = run.sources.configs.find(({ file }) => file === wanted);
  if (source === undefined) run.note(`${wanted} is not here, so its settings are not known.`);
  else if (!run.loadedFiles.has(source)) loadFile(run, source);
  return "ok";
};

const environment = ({ assumptions }: Evaluation): string =>
  assumptions.choose("MIX_ENV", ["prod", "dev", "test"]);

const schedulers: StandIn = ({ assumptions }) => Number(assumptions.choose("schedulers_online", ["4", "8"]));

/** In the order of a release's start. Without a config.exs, each given file counts unless it is for another environment. */
export function loadConfiguration(run: Evaluation): void {
  const { configs } = run.sources;
  const [main] = configs
    .filter(({ file }) => /(^|\/)config\.exs$/.test(file))
    .toSorted((a, b) => a.file.length - b.file.length);
  const isRuntime = (file: string): boolean => /(^|\/)(runtime|releases)\.exs$/.test(file);
  const isOther = (file: string): boolean =>
    (/(?:^|\/)(dev|test|prod)\.exs$/.exec(file)?.[1] ?? environment(run)) !== environment(run);
  const folder = main?.file.replace(/[^/]*$/, "") ?? "";
  const early =
    main === undefined ? configs.filter(({ file }) => !isRuntime(file) && !isOther(file)) : [main];
  const late = configs.filter(({ file }) => isRuntime(file) && file.startsWith(folder));
  for (const source of [...early, ...late])
    try {
      if (!run.loadedFiles.has(source)) loadFile(run, source);
    } catch (thrown) {
      run.notes.add(`${run.fail(thrown)}. This file's settings are not known.`);
    }
}

export const SETTINGS: Readonly<Record<string, StandIn>> = {
  "Application.get_env": getEnv,
  "Application.compile_env": getEnv,
  "Application.fetch_env!": requireEnv,
  "Application.compile_env!": requireEnv,
  "Application.fetch_env": (run, [app, key]) => fetch(run, applicationKey(app, key)),
  "Application.put_env": (run, [app, key, value]) => put(run, applicationKey(app, key), value),
  "Application.get_all_env": (run, [app]) => {
    const prefix = `Application.get_env(${describe(app)}, :`;
    const known = [...run.settings].flatMap(([label, value]) =>
      label.startsWith(prefix) ? [[label.slice(prefix.length, -1), value]] : [],
    );
    const rest = run.resultOf("Application.get_all_env", [app]);
    return listOf(isUnknown(rest) ? [...known, spreadOf(rest)] : known);
  },
  ":application.get_env": (run, [app, key, ...otherwise]) => {
    const label = applicationKey(app, key);
    const found = otherwise.length === 0 ? fetch(run, label) : get(run, label, otherwise[0]);
    return found === "error" && otherwise.length === 0 ? "undefined" : found;
  },
  "System.get_env": (run, [name, otherwise = null]) =>
    name === undefined ? undefined : get(run, variableKey(name), otherwise),
  "System.fetch_env!": (run, [name]) => required(run, variableKey(name)),
  "System.fetch_env": (run, [name]) => fetch(run, variableKey(name)),
  "System.put_env": (run, [name, value]) => (value === undefined ? "ok" : put(run, variableKey(name), value)),
  "System.schedulers_online": schedulers,
  "System.schedulers": schedulers,
  ":persistent_term.put": (run, [key, value]) => put(run, `:persistent_term.get(${describe(key)})`, value),
  ":persistent_term.get": (run, [key, otherwise]) => {
    const label = `:persistent_term.get(${describe(key)})`;
    return otherwise === undefined ? required(run, label) : get(run, label, otherwise);
  },
  "Process.whereis": (run, [name]) => get(run, `Process.whereis(${describe(name)})`, null),
  "Mix.env": environment,
  "Config.config_env": environment,
  "Config.config": config,
  "Config.import_config": importConfig,
};
