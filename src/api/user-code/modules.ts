/** What a user's file can import: the public API, with every callback that it hands over put behind the guard. */

import { nearestName } from "#beam/base/index.ts";
import type { Module, Term } from "#beam/kernel/index.ts";
import { defineChecker } from "../define-checker.ts";
import { defineFeature } from "../define-feature.ts";
import { address, defineLab, defineSolution } from "../define-lab.ts";
import { defineObjective } from "../define-objective.ts";
import { defineScenario } from "../define-scenario.ts";
import { checkSize } from "../features/agent-callback.ts";
import * as otp from "../otp.ts";
import * as platform from "../platform.ts";
import * as processes from "../processes.ts";
import * as servers from "../servers.ts";
import { defineSupervisor, serverChild, supervisorChild } from "../supervisors.ts";
import type { Guard } from "./guard.ts";
import { guardVariable } from "./guard-variable.ts";
import { guardLab } from "./labs/guard-lab.ts";
import { inspectResults } from "./labs/guard-solution.ts";

/**
 * Loop iterations in an objective, which may be a real computation, such as training a small model.
 * @limit Your code
 */
const OBJECTIVE_ITERATIONS_MAX = 200_000_000;
/** So many first calls of a pure function are made twice, to see whether it is one. */
const REPEATED_CALLS = 5;

const RUNNERS = ["runScenario", "measureScenario", "findFailingSeed", "listScenarios"];
const BUILT_IN_MODULES: readonly unknown[] = Object.values(platform);

type Exports = Readonly<Record<string, unknown>>;

/** `adapt` gives what the file gets in place of an export. */
export function requireFor(
  guard: Guard,
  adapt = (_name: string, value: unknown): unknown => value,
): (name: string) => Exports {
  const moduleOf = (name: string, exports: Exports): [string, Exports] => {
    const adapted = Object.entries(exports).map(([key, value]) => [key, adapt(key, value)]);
    return [name, strict(name, Object.fromEntries(adapted))];
  };
  const modules = new Map([
    moduleOf("mabeam-live", rootFor(guard)),
    moduleOf("mabeam-live/otp", { ...otp }),
    moduleOf("mabeam-live/platform", platformFor(guard)),
  ]);
  return (name) => {
    const exports = modules.get(name);
    if (exports !== undefined) return exports;
    throw new Error(`cannot import "${name}"; a file can import only ${[...modules.keys()].join(", ")}`);
  };
}

/** A misspelt import is reported by name, instead of being undefined. */
function strict(module: string, exports: Exports): Exports {
  return new Proxy(Object.freeze({ ...exports, __esModule: true }) as Exports, {
    get(target, name) {
      if (typeof name !== "string" || name in target) return target[name as string];
      if (RUNNERS.includes(name))
        throw new Error(`${name} is for your own Node programs. Here, export the scenario as the default`);
      throw new Error(
        `${module} has no export "${name}"; did you mean ${nearestName(name, Object.keys(exports))}?`,
      );
    },
  });
}

/** The results of `define…` are frozen shallowly, which keeps the deep freeze of top-level values out of the engine. */
function rootFor(guard: Guard): Exports {
  return {
    ...processes,
    ...servers,
    defineSupervisor,
    serverChild,
    supervisorChild,
    address,
    defineLab: (definition: Parameters<typeof defineLab>[0]) =>
      Object.freeze(defineLab(guardLab(guard, definition))),
    defineSolution: (...args: Parameters<typeof defineSolution>) => {
      const { lab, modules, start, agents } = defineSolution(...args);
      const guarded = [...new Set(modules)].map((one) => inspectResults(guard, one, guardModule(guard, one)));
      const team = guardProcesses(guard, { agents }, (module) => module);
      return Object.freeze({ lab, modules: guarded, start: guard.wrap(start), ...team });
    },
    defineChecker: (definition: Parameters<typeof defineChecker>[0]) =>
      Object.freeze(defineChecker({ ...definition, check: guard.wrap(definition?.check) })),
    defineFeature: (definition: Parameters<typeof defineFeature>[0]) => {
      const given = definition?.variables;
      const variables = Array.isArray(given) && { variables: given.map((one) => guardVariable(guard, one)) };
      const processes = guardProcesses(guard, definition, (module) => guardModule(guard, module));
      return Object.freeze(defineFeature({ ...definition, ...variables, ...processes }));
    },
    defineObjective: (definition: Parameters<typeof defineObjective>[0]) => {
      const value = guard.wrap(checkedForPurity(guard, "value", definition?.value), OBJECTIVE_ITERATIONS_MAX);
      return Object.freeze(defineObjective({ ...definition, value }));
    },
    defineScenario: (definition: Parameters<typeof defineScenario>[0]) => {
      const modules = [...new Set(definition?.modules)].map((module) => guardModule(guard, module));
      return Object.freeze(
        defineScenario({ ...definition, modules, children: guard.wrap(definition?.children) }),
      );
    },
  };
}

function platformFor(guard: Guard): Exports {
  return {
    ...platform,
    definePlatform: (definition: Parameters<typeof platform.definePlatform>[0]) => {
      if (definition?.vote === undefined) return Object.freeze(platform.definePlatform(definition));
      const vote = guard.wrap(checkedForPurity(guard, "vote", definition.vote));
      return Object.freeze(platform.definePlatform({ ...definition, vote }));
    },
  };
}

function guardModule(guard: Guard, module: Module): Module {
  if (typeof module?.name !== "string")
    throw new Error(
      `modules must hold results of defineServer, defineSupervisor and the like; got ${module}`,
    );
  return mapCallbacks(module, (callback) => guard.wrap(callback));
}

/** A copy of a user's module in which every function is replaced. */
export function mapCallbacks(
  module: Module,
  wrap: (callback: (...args: unknown[]) => unknown) => unknown,
): Module {
  if (BUILT_IN_MODULES.includes(module)) return module;
  const wrapAll = (value: unknown): unknown => {
    if (typeof value === "function") return wrap(value as never);
    if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, wrapAll(part)]));
  };
  return wrapAll(module) as Module;
}

function checkedForPurity<A, R>(guard: Guard, name: string, pure: (argument: A) => R): (argument: A) => R {
  if (typeof pure !== "function") return pure;
  let calls = 0;
  return (argument) => {
    const result = pure(argument);
    if (calls++ >= REPEATED_CALLS || JSON.stringify(pure(argument)) === JSON.stringify(result)) return result;
    throw guard.impure(`${name} gave two results for the same input. It must not keep state between calls`);
  };
}

// Puts the callbacks of a user's services and agent behaviour behind the guard.

interface Processes {
  readonly agent?: unknown;
  readonly agents?: unknown;
  readonly results?: unknown;
  readonly services?: unknown;
  readonly modules?: unknown;
}

/** Reports a state that is too large at the line of the agent's callback that returned it. */
function checkingSize(guard: Guard, callback: unknown): unknown {
  if (typeof callback !== "function") return callback;
  return function (this: unknown, ...args: unknown[]) {
    const result: Term = callback.apply(this, args);
    const problem = checkSize("state", result);
    if (problem === undefined) return result;
    throw guard.errorAt(guard.lines.ofValue(callback), problem);
  };
}

/** The options that were given, with the same shape. What is malformed stays so, for `defineFeature` to report. */
function guardProcesses(
  guard: Guard,
  options: Processes | undefined,
  guardModule: (module: Module) => Module,
): object {
  const wrapAll = (value: unknown): unknown =>
    typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype
      ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, wrapAll(part)]))
      : guard.wrap(checkingSize(guard, value));
  const { agent, agents, results, services, modules } = options ?? {};
  return {
    ...(agent !== undefined && { agent: wrapAll(agent) }),
    ...(agents !== undefined && { agents: wrapAll(agents) }),
    ...(results !== undefined && { results: wrapAll(results) }),
    ...(Array.isArray(services) && { services: services.map(wrapAll) }),
    ...(Array.isArray(modules) && { modules: modules.map(guardModule) }),
  };
}
