/**
 * Fills a message template with the fields of an event. The syntax is documented at `Template`.
 * For a field that names a variable, `{field:title}` is "batch size" and `{field:subject}` is "the batch size".
 * For the path of a setting, `{field:setting}` is its title.
 */

import { nodeName } from "#beam/base/index.ts";
import { formatTerm, Pid, type Term } from "#beam/kernel/index.ts";
import type { AnyEvent } from "#beam/world/domain-log.ts";
import type { Template } from "#beam/world/messages.ts";
import { field, spanText } from "./facts.ts";
import { type VariableNames, withCapitalArticle } from "./variable-wording.ts";

/** Returns the display name of a process. */
export type NameOf = (pid: Pid) => string;

/** Fallback fields for a process without a known name: a supervisor is named by its module. */
const INSTEAD: Readonly<Record<string, string>> = { supervisor: "module" };

/** Fields whose atoms, such as `no_difference`, are written as words. Others hold names, which stay as they are. */
const IN_WORDS = ["cause", "verdict", "state", "status", "outcome", "rule", "mode", "policy"];

export function fillTemplate(
  template: Template,
  event: AnyEvent,
  nameOf: NameOf,
  names: VariableNames,
): string {
  const text = typeof template === "string" ? template : chosen(template, event);
  return text
    .replace(/\[([^\]]*)\]/g, (_, part: string) => (isHollow(part, event) ? "" : part))
    .replace(/\{(\w+)(?::([^}]+))?\}/g, (_, name: string, how: string | undefined, at: number) => {
      const mention = variableText(event, name, how, names);
      if (mention === undefined) return fieldText(event, name, how, nameOf);
      return at === 0 ? withCapitalArticle(mention) : mention;
    });
}

/** The words for a placeholder's variable. Undefined for a placeholder that mentions no variable. */
function variableText(
  event: AnyEvent,
  name: string,
  how: string | undefined,
  names: VariableNames,
): string | undefined {
  if (name === "settings") return settingsText(event, names);
  const value = field(event, name);
  if (typeof value !== "string") return undefined;
  return how === "title" || how === "subject" || how === "setting" ? names[how](value) : undefined;
}

function chosen({ by, cases, otherwise }: Exclude<Template, string>, event: AnyEvent): string {
  const value = field(event, by);
  return (typeof value === "string" || typeof value === "number" ? cases[value] : undefined) ?? otherwise;
}

function isHollow(part: string, event: AnyEvent): boolean {
  for (const [, name = ""] of part.matchAll(/\{(\w+)/g)) {
    const value = field(event, name);
    if (value === undefined || value === null || value === 0 || value === "") return true;
  }
  return false;
}

function fieldText(event: AnyEvent, name: string, how: string | undefined, nameOf: NameOf): string {
  if (name === "node") return nodeName(event.node);
  const value = field(event, name);
  if (value instanceof Pid && how === "node") return nodeName(value.node);
  if (value instanceof Pid) return pidText(value, event, name, nameOf);
  if (value === undefined || value === null) return "?";
  if (typeof value === "number") return numberText(value, name, how);
  if (typeof value === "string" && IN_WORDS.includes(name) && /^[a-z]+(_[a-z]+)+$/.test(value))
    return value.replaceAll("_", " ");
  return termText(value);
}

function pidText(pid: Pid, event: AnyEvent, name: string, nameOf: NameOf): string {
  const text = nameOf(pid);
  const instead = INSTEAD[name] === undefined ? undefined : field(event, INSTEAD[name]);
  return text === pid.toString() && typeof instead === "string" ? `${instead} ${text}` : text;
}

function numberText(value: number, name: string, how: string | undefined): string {
  if (how === "percent") return `${three(100 * value)}%`;
  if (how === "node") return nodeName(value);
  if (how === "nats") return `${three(value * 1e-6)} nats`;
  if (name.endsWith("Us")) return spanText(value);
  const number = plainNumber(value);
  const [one, many] = how?.split("|") ?? [];
  return many === undefined ? number : `${number} ${value === 1 ? one : many}`;
}

function plainNumber(value: number): string {
  return Number.isInteger(value) ? String(value).replace(/\B(?=(\d{3})+$)/g, "\u00a0") : three(value);
}

/** What a proposal sets: an event names several variables and their values in the same order, with commas. */
function settingsText(event: AnyEvent, names: VariableNames): string {
  const variables = formatTerm(field(event, "variable"), 200).split(", ");
  const value = field(event, "value");
  const values = variables.length === 1 ? [value] : formatTerm(value, 200).split(", ");
  return names.settings(
    variables.map((variable, i) => ({
      variable,
      value: typeof value === "number" ? plainNumber(value) : settingText(values[i]),
    })),
  );
}

/** In a list of values, numbers arrive as strings too. */
function settingText(value: Term): string {
  const number = typeof value === "string" && value !== "" ? Number(value) : Number.NaN;
  return Number.isNaN(number) ? termText(value) : plainNumber(number);
}

function three(value: number): string {
  return Number.isNaN(value) ? "?" : String(Number(value.toPrecision(3)));
}

/** Length limits for a term in a sentence, and for human-written text. */
const TERM_MAX = 60;
const TEXT_MAX = 200;

/** Formats a term for a sentence. An error is reduced to its reason, without the stack. */
function termText(value: Term): string {
  if (Array.isArray(value) && value[1] === "$stack") return formatTerm(value[0] as Term, TERM_MAX);
  return formatTerm(value, typeof value === "string" ? TEXT_MAX : TERM_MAX);
}
