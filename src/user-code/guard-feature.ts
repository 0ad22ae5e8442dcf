/** Puts the callbacks of a user's services and agent behaviour behind the guard. */

import type { Module } from "../engine/kernel/index.ts";
import type { Guard } from "./guard.ts";

interface Processes {
  readonly agent?: unknown;
  readonly agents?: unknown;
  readonly services?: unknown;
  readonly modules?: unknown;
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
      : guard.wrap(value);
  const { agent, agents, services, modules } = options ?? {};
  return {
    ...(agent !== undefined && { agent: wrapAll(agent) }),
    ...(agents !== undefined && { agents: wrapAll(agents) }),
    ...(Array.isArray(services) && { services: services.map(wrapAll) }),
    ...(Array.isArray(modules) && { modules: modules.map(guardModule) }),
  };
}
