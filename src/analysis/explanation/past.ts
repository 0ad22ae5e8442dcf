/** What an explanation is made of, and the part of a run that it is looked for in. */

import type { EventName, Term } from "#beam/kernel/index.ts";
import type { AnyEvent, DomainEvent, FieldValues } from "#beam/world/domain-log.ts";
import { textOf } from "../narration/facts.ts";
import type { Run } from "../run/run.ts";

/**
 * Why nothing comes before a step. `start`: the run began with it. `timer`: a timer triggered it. `no_fault`: it is a timeout
 * that no injected fault explains. `forgotten`: the earlier events are no longer retained. `search`: the agents try values
 * by themselves. `conditions`: the load or the objective has moved without an input.
 */
export type Origin = "start" | "timer" | "no_fault" | "forgotten" | "search" | "conditions";

/** A domain event, an input by its number, or the end of the search. */
export type Cause = DomainEvent | number | Origin;

/** Undefined leaves the event to the trace. */
export type Rule<Name extends EventName = EventName> = (
  event: DomainEvent<Name>,
  past: Past,
) => Cause | undefined;

/** A rule for any event that has this field. */
export type RuleOn<Field extends string> = (
  event: AnyEvent<string, Record<Field, Term>>,
  past: Past,
) => Cause | undefined;

export type Rules = { readonly [Name in EventName]?: Rule<Name> };

export interface Past {
  readonly run: Run;
  /** The retained domain events before the one in question, oldest first. */
  readonly events: readonly DomainEvent[];
}

/** The newest event with one of these names and these field values. The field `node` is the event's own node. */
export function lastOf<Name extends EventName>(
  { events }: Past,
  names: Name | readonly Name[],
  fields: FieldValues<NoInfer<Name>> = {},
): DomainEvent<Name> | undefined {
  const wanted: readonly string[] = typeof names === "string" ? [names] : names;
  return events.findLast((event) => wanted.includes(event.name) && hasFields(event, fields)) as
    | DomainEvent<Name>
    | undefined;
}

export function hasFields(event: AnyEvent, fields: object): boolean {
  return Object.entries(fields).every(([name, value]) =>
    name === "node" ? event.node === value : textOf(event, name) === String(value),
  );
}

/** The event, if it happened at `fromUs` or later. */
export function since(fromUs: number, event: DomainEvent | undefined): DomainEvent | undefined {
  return event !== undefined && event.atUs >= fromUs ? event : undefined;
}
