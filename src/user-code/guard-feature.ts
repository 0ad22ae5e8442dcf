/** Puts the callbacks of a user's services and agent behaviour behind the guard. */

import { checkSize } from "../api/features/agent-callback.ts";
import type { Module, Term } from "../engine/kernel/index.ts";
import type { Guard } from "./guard.ts";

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
export function guardProcesses(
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
