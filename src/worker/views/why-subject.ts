/** Which event "Why?" is about when it is asked of a process, a node, a variable or a proposal. */

import { textOf } from "#analysis/narration/facts.ts";
import { isNotable } from "#analysis/narration/narrate.ts";
import { eventsWhere } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import type { AnyEvent, DomainEvent, EventWith } from "#beam/world/domain-log.ts";

/** The kept events that are more than routine, oldest first. */
export function notableEvents({ domain, world }: Run): DomainEvent[] {
  return eventsWhere(domain, isNotable, (event) => isNotable(event, world.scenario.messages));
}

/** The newest notable domain event that has this value in one of these fields. */
export function newsAbout(run: Run, fields: readonly string[], value: string): DomainEvent | undefined {
  return notableEvents(run).findLast((event) =>
    fields.some((name) => textOf<AnyEvent>(event, name) === value),
  );
}

/** The newest change of its role or its membership. */
export function newsOfNode(run: Run, node: number): DomainEvent | undefined {
  const isAboutIt = (event: DomainEvent): boolean =>
    /^(raft|election)\./.test(event.name)
      ? event.node === node
      : textOf(event as EventWith<"member">, "member") === String(node);
  return notableEvents(run).findLast(isAboutIt);
}
