/**
 * The sentences that describe domain events to people. A scenario brings those of its own events in
 * `Scenario.messages`; OTP and the platform services have theirs in `analysis/narration`.
 *
 * ```ts
 * messages: { en: { "shop.sold_out": "{node} has sold all {seats:seat|seats}." } }
 * ```
 */

import { type DeclaredEvents, type EventName, formatTerm, type Term } from "../kernel/index.ts";
import type { DomainEvent, FieldValues } from "./domain-log.ts";
import type { InputRecord } from "./input.ts";
import type { World } from "./world.ts";

/**
 * A sentence with placeholders for the fields of an event, or a choice of sentences by the value of one field.
 *
 * - `{field}` is the field's value; a name that ends in `Us` is written as a duration. `{node}` is the event's node.
 * - `{field:percent}`, `{field:nats}` and `{field:node}` choose a format; `{field:vote|votes}` counts.
 * - `{settings}` is what a proposal sets: `a = 1, b = 2`.
 * - `[…]` is left out when a field inside it is missing, empty or zero.
 */
export type Template =
  | string
  | { readonly by: string; readonly cases: Readonly<Record<string, string>>; readonly otherwise: string };

/** 3 is for everybody to see and is marked on the timeline; 1 is background. */
export type Importance = 1 | 2 | 3;

export interface Sentences {
  /** In the terms of somebody who runs such a system. */
  readonly operator: Template;
  /** In plain language; falls back to `operator`. */
  readonly novice?: Template;
}

/** The type of a method, so that the message of one event fits into a table of all messages. */
type Reader<Event, Value> = { read(event: Event): Value }["read"];

export interface EventMessage<Event = DomainEvent> extends Sentences {
  /** Without it, the event appears in the event log but not in the narration. */
  readonly importance?: Importance | Reader<Event, Importance | undefined>;
  /** The fields of its templates, where the event's data does not have them as they are to be shown. */
  readonly fields?: Reader<Event, Readonly<Record<string, Term>>>;
  /** What Why? names as the cause of an event that a timer raises, where the trace ends. Undefined leaves it to the trace. */
  cause?(event: Event, past: CauseSearch): DomainEvent | number | undefined;
}

/** Searches what came before an event. A number is that of an input. */
export interface CauseSearch {
  readonly world: World;
  /** The newest event with one of these names and these field values. */
  event<Name extends EventName>(
    names: readonly Name[],
    fields?: FieldValues<NoInfer<Name>>,
  ): DomainEvent<Name> | undefined;
  /** The newest input of this kind. */
  input(kind: string): number | undefined;
  /** The newest fault in force that keeps the event's node from hearing one of these nodes, or its process of this name. */
  fault(nodes: readonly number[], process?: string): DomainEvent | number | undefined;
  /** The input that has just let it hear one of these nodes again. */
  cure(nodes: readonly number[]): number | undefined;
}

/** By event name. A plain string is narrated with importance 2, at both levels. */
export type EventMessages = Readonly<Record<string, string | EventMessage>>;

/** For `satisfies`: a message for every event of a catalogue, so that a missing one does not compile. */
export type MessagesFor<Catalogue> = {
  readonly [Name in keyof Catalogue]: string | EventMessage<DomainEvent<Name & EventName>>;
};

/** Messages for some events of any catalogues. */
export type DeclaredMessages = Partial<MessagesFor<DeclaredEvents>>;

/**
 * How an input has turned out. `neutral`: it was carried out, which is neither good nor bad. `good`: the system did what it
 * should. `warning`: something is broken or was declined, and the system carries on. `bad`: harm was done, or nothing works.
 */
export type OutcomeTone = "neutral" | "pending" | "good" | "warning" | "bad";

export interface Messages {
  readonly en?: EventMessages;
  /** What processes do, in one sentence each, by the name of their module. */
  readonly purposes?: Readonly<Record<string, string>>;
  /** How its states, messages and exit reasons are written, if not by `formatTerm`. */
  readonly formatValue?: (term: Term, limit: number) => string;
  /** Display text for chart lines, alert rules and metrics whose own name or title is hashed or exported. */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * What an input has led to, given the events since; `pending` while the system is still reacting. Without a `tone` it is
   * pending or neutral, and "bad" counts as damage. `atUs` is when it happened, if an event shows that. Return undefined to get
   * the built-in sentence.
   */
  readonly outcome?: (
    world: World,
    input: InputRecord,
    events: readonly DomainEvent[],
  ) =>
    | {
        readonly text: string;
        readonly pending: boolean;
        readonly tone?: OutcomeTone;
        readonly atUs?: number;
      }
    | undefined;
}

/** The text to display for a name: its entry in `labels`, or else the name itself. */
export function labelOf(name: string, messages: Messages | undefined): string {
  const labels = messages?.labels ?? {};
  return Object.hasOwn(labels, name) ? (labels[name] ?? name) : name;
}

/** A state, a message or an exit reason in the notation of the scenario's language. */
export function valueText(term: Term, limit: number, messages: Messages | undefined): string {
  return (messages?.formatValue ?? formatTerm)(term, limit);
}
