/**
 * Turns domain events into sentences. `messages` are those of the scenario, and take precedence over the platform's.
 *
 * Given the event's world in their place, a sentence calls variables by their titles.
 *
 * Fallbacks: novice to operator, and an event without any message to its raw form.
 */

import { describeElixirCrash, formatTerm, type Term } from "#beam/kernel/index.ts";
import type { AnyEvent, DomainEvent } from "#beam/world/domain-log.ts";
import {
  type EventMessage,
  type Importance,
  labelOf,
  type Messages,
  type Sentences,
  type Template,
} from "#beam/world/messages.ts";
import type { World } from "#beam/world/world.ts";
import { PLATFORM_MESSAGES } from "./english/index.ts";
import { field } from "./facts.ts";
import type { Level } from "./level.ts";
import { fillTemplate, type NameOf } from "./template.ts";
import { type VariableNames, variableNames } from "./variable-wording.ts";
import { eventIdText } from "./why.ts";

export interface Narration {
  readonly text: string;
  readonly importance: Importance;
}

/** A message that reads from the world those facts that its event does not record. */
export interface WorldMessage<Event = DomainEvent> extends EventMessage<Event> {
  /** The fields that replace the recorded ones. */
  fieldsIn?(world: World, event: Event): Readonly<Record<string, Term>>;
  /** Whether Events lists it only with the routine events, although it is narrated and can explain others. */
  isRoutine?(event: Event): boolean;
}

/** Undefined for an event that belongs in the event log only. */
export function narrate(
  event: DomainEvent,
  nameOf: NameOf,
  level: Level = "operator",
  source?: Messages | World,
): Narration | undefined {
  const importance = importanceOf(event, partsOf(source).messages);
  return importance === undefined ? undefined : { text: tellEvent(event, nameOf, level, source), importance };
}

function partsOf(source: Messages | World | undefined): {
  readonly messages: Messages | undefined;
  readonly world?: World;
} {
  return source !== undefined && "scenario" in source
    ? { messages: source.scenario.messages, world: source }
    : { messages: source };
}

function importanceOf(event: DomainEvent, messages: Messages | undefined): Importance | undefined {
  const declared = messageOf(event.name, messages)?.importance;
  return typeof declared === "function" ? declared(event) : declared;
}

/** Whether it is news, as opposed to routine. */
export function isNotable(event: DomainEvent, messages?: Messages): boolean {
  return (importanceOf(event, messages) ?? 0) >= 2;
}

/** Whether it recurs in a healthy run, as trials and canary releases do. */
export function isRoutine(event: DomainEvent, messages?: Messages): boolean {
  return messageOf(event.name, messages)?.isRoutine?.(event) ?? false;
}

/** Whether events of this name can appear in the narration. */
export function isNarrated(name: string, messages?: Messages): boolean {
  return messageOf(name, messages)?.importance !== undefined;
}

export function isPlatformEvent(name: string): boolean {
  return messageOf(name, undefined) !== undefined;
}

/** The sentence for any event, narrated or not. */
export function tellEvent(
  event: DomainEvent,
  nameOf: NameOf,
  level: Level,
  source?: Messages | World | { readonly world: World; readonly variableNames: VariableNames },
): string {
  const own = source !== undefined && "variableNames" in source ? source : undefined;
  const { messages, world } = partsOf(
    source !== undefined && "variableNames" in source ? source.world : source,
  );
  const message = messageOf(event.name, messages);
  if (level === "raw" || message === undefined)
    return `${eventIdText(event.node, event.seq)} ${event.name} ${formatTerm(event.data, 400)}`;
  const shown = withLabelledTitle(
    message.fields ? { ...event, data: message.fields(event) } : withValueReason(event, messages),
    messages,
  );
  const facts = world && message.fieldsIn?.(world, event);
  const filled = facts ? { ...shown, data: { ...(shown.data as object), ...facts } } : shown;
  return fillTemplate(
    templateAt(level, message),
    filled,
    nameOf,
    own?.variableNames ?? variableNames(world?.scenario),
  );
}

function messageOf(name: string, messages: Messages | undefined): WorldMessage | undefined {
  const message = entryOf(messages?.en, name) ?? entryOf(PLATFORM_MESSAGES, name);
  return typeof message === "string" ? { importance: 2, operator: message } : message;
}

/** Own properties only: a user's scenario may emit an event called "constructor". */
function entryOf<T>(table: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
}

function templateAt(level: Level, message: Sentences): Template {
  return level === "novice" ? (message.novice ?? message.operator) : message.operator;
}

/** OTP's events carry an exit reason. An Elixir exception is named by its message and line. */
function withValueReason(event: AnyEvent, messages: Messages | undefined): AnyEvent {
  const reason = field(event, "reason");
  if (typeof reason !== "object" || !event.name.startsWith("otp.")) return event;
  const text = describeElixirCrash(reason) ?? messages?.formatValue?.(reason, 120);
  return text === undefined ? event : { ...event, data: { ...(event.data as object), reason: text } };
}

function withLabelledTitle(event: AnyEvent, messages: Messages | undefined): AnyEvent {
  const title = field(event, "title");
  if (typeof title !== "string") return event;
  return {
    ...event,
    data: { ...(event.data as Readonly<Record<string, Term>>), title: labelOf(title, messages) },
  };
}
