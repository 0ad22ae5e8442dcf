/**
 * Domain events as plain sentences, at three levels. Importance 3 is what everybody should see, 1 is background. An
 * event that is not told in the narration still has its sentence in the event log.
 */

import { formatTerm, type Term } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { field } from "./facts.ts";
import { GERMAN, germanFigures, germanReason } from "./german/index.ts";
import { type Level, languageOf } from "./language.ts";
import { eventIdText } from "./why.ts";
import { fillTemplate, type Importance, type NameOf, type Template, type Words } from "./words.ts";
import { ALERT_WORDS, DRILL_WORDS } from "./words-alerts.ts";
import { OTP_WORDS, RAFT_WORDS, SERVICE_WORDS } from "./words-foundation.ts";
import { CIRCUIT_WORDS, LOAD_WORDS, TRAINING_WORDS } from "./words-load.ts";
import { EXCHANGE_WORDS, MARKET_WORDS } from "./words-market.ts";
import { AGENT_WORDS, TOWN_WORDS, VARIABLE_WORDS } from "./words-platform.ts";
import { CLUSTER_WORDS } from "./words-services.ts";
import { STUDY_WORDS } from "./words-study.ts";

export interface Narration {
  readonly text: string;
  readonly importance: Importance;
}

const WORDS: Readonly<Record<string, Words>> = {
  ...OTP_WORDS,
  ...RAFT_WORDS,
  ...SERVICE_WORDS,
  ...CLUSTER_WORDS,
  ...AGENT_WORDS,
  ...VARIABLE_WORDS,
  ...TOWN_WORDS,
  ...LOAD_WORDS,
  ...CIRCUIT_WORDS,
  ...TRAINING_WORDS,
  ...MARKET_WORDS,
  ...EXCHANGE_WORDS,
  ...ALERT_WORDS,
  ...DRILL_WORDS,
  ...STUDY_WORDS,
};

/** Names with a sentence: a test holds them against the catalogues of the rooms. */
export const WORDED_EVENTS: readonly string[] = Object.keys(WORDS);

/** Names the narration tells. */
export const NARRATED_EVENTS: readonly string[] = WORDED_EVENTS.filter(
  (name) => WORDS[name]?.told !== undefined,
);

/** `nameOf` turns a pid into the name people know the process by. */
export function narrate(
  event: DomainEvent,
  nameOf: NameOf,
  level: Level = "operator",
): Narration | undefined {
  const told = WORDS[event.name]?.told;
  const importance = typeof told === "function" ? told(event) : told;
  return importance === undefined ? undefined : { text: tellEvent(event, nameOf, level), importance };
}

/** The sentence of any domain event. One that no room has declared is told as the machine has it. */
export function tellEvent(event: DomainEvent, nameOf: NameOf, level: Level): string {
  const words = WORDS[event.name];
  if (level === "raw" || words === undefined)
    return `${eventIdText(event.node, event.seq)} ${event.name} ${formatTerm(event.data, 400)}`;
  const template = templateOf(words, event.name, level);
  if (languageOf(level) === "en") return fillTemplate(template, event, nameOf);
  return germanFigures(fillTemplate(template, inGerman(event), nameOf));
}

/** The event with its reason in German, where a person gave one. */
function inGerman(event: DomainEvent): DomainEvent {
  const reason = field(event, "reason");
  if (typeof reason !== "string") return event;
  return {
    ...event,
    data: { ...(event.data as Readonly<Record<string, Term>>), reason: germanReason(reason) },
  };
}

function templateOf(words: Words, name: string, level: Exclude<Level, "raw">): Template {
  if (level === "novice_de") return GERMAN[name]?.[0] ?? words.novice;
  if (level === "operator_de") return GERMAN[name]?.[1] ?? words.operator;
  return words[level];
}
