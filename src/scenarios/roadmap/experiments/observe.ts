/** What the experiments on supervision and operations have in common. */

import type { DeclaredEvents, EventName, Node } from "#beam/kernel/index.ts";
import { readSupervisor, serverStateOf } from "#beam/otp/index.ts";
import { type AnyEvent, type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import type { ObservedRun } from "../criteria/criterion.ts";

/** Only the plan proposes anything. */
export const THREE_AGENTS = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };

export function named<Name extends EventName>(
  { events }: ObservedRun,
  name: Name,
  fields: Partial<DeclaredEvents[Name]> = {},
): readonly DomainEvent<Name>[] {
  const wanted = Object.entries(fields);
  return eventsNamed(events, name).filter((event: AnyEvent) =>
    wanted.every(([key, value]) => fieldOf(event, key) === value),
  );
}

export function fieldOf({ data }: Pick<AnyEvent, "data">, key: string): unknown {
  return (data as Readonly<Record<string, unknown>>)[key];
}

/** Advances to `untilS`, looking every 10 ms. The time in ms from now until `isTrue` first held; null if it never did. */
export function msUntil(observed: ObservedRun, untilS: number, isTrue: () => boolean): number | null {
  const fromMs = observed.run.world.nowUs / 1_000;
  let found: number | null = null;
  for (let ms = 10; fromMs + ms <= untilS * 1_000; ms += 10) {
    observed.runTo((fromMs + ms) / 1_000);
    if (isTrue()) found ??= ms;
  }
  return found;
}

/** The named gen_servers other than agents. They are read from the node itself, so that a server which the health monitor does not know is included. */
export function serversOn(node: Node): readonly string[] {
  return [...node.names].flatMap(([name, pid]) => {
    const process = node.find(pid);
    const module = process && readSupervisor(process) === undefined && serverStateOf(process)?.module;
    return module && module !== LEARNER ? name : [];
  });
}

/** Adds to the plan of a running experiment. */
export function schedule({ run: { world } }: ObservedRun, plan: string): void {
  for (const input of scriptOf(plan, world.scenario.actions)) world.schedule(input);
}

export function copiesOf(nodes: readonly Node[], agent: string): number {
  return nodes.filter(({ up, names }) => up && names.has(agent)).length;
}
