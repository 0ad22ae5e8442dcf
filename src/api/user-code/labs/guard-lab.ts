/** Puts the callbacks of a lab's definition behind the guard. Anything malformed is left for `defineLab` to report. */

import { isBlocking } from "#beam/kernel/index.ts";
import type { LabDefinition } from "../../lab-definition.ts";
import type { Guard } from "../guard.ts";

function mapList<T>(items: readonly T[], change: (item: T) => T): readonly T[] {
  return Array.isArray(items) ? items.map(change) : items;
}

export function guardLab(guard: Guard, definition: LabDefinition): LabDefinition {
  /** A copy in which the function `name` is guarded. */
  const guarded = <T>(
    part: T,
    name: keyof T,
    wrap = (callback: never): unknown => guard.wrap(callback),
  ): T => (typeof part?.[name] === "function" ? { ...part, [name]: wrap(part[name] as never) } : part);
  const guardAim = (aim: (...args: unknown[]) => readonly { until?: unknown }[]): unknown =>
    guard.wrap((...args: unknown[]) => mapList(aim(...args), (phase) => guarded(phase, "until")));
  const guardFaults = (faults: (plan: unknown) => readonly { fault: unknown }[]): unknown =>
    guard.wrap((plan: unknown) => mapList(faults(plan), (episode) => guarded(episode, "fault", guardAim)));
  const guardClient = (client: (lab: unknown) => unknown): unknown =>
    guard.wrap((lab: unknown) => {
      const running = client(lab);
      if (isBlocking(running)) return running;
      throw new Error("client must be a generator: *client(lab) { … }");
    });
  if (typeof definition !== "object" || definition === null) return definition;
  const services = Object.entries(definition.services ?? {}).map(([name, one]) => [
    name,
    guarded(one, "handle"),
  ]);
  return {
    ...guarded(definition, "client", guardClient),
    ...(definition.agent && { agent: guarded(guarded(definition.agent, "step"), "onMessage") }),
    ...(definition.services && { services: Object.fromEntries(services) }),
    checks: mapList(definition.checks, (check) => guarded(guarded(check, "check"), "usage")),
    stages: mapList(definition.stages, (stage) => guarded(stage, "faults", guardFaults)),
  };
}
