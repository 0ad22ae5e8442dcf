/** Reads and formats the fields of a domain event. A missing field never throws. */

import { formatTerm, type Term } from "#beam/kernel/index.ts";
import type { AnyEvent, FieldOf } from "#beam/world/domain-log.ts";
import { readSetting } from "#beam/world/faults/settings.ts";
import type { Action } from "#beam/world/input.ts";

export function field<Event extends AnyEvent>(event: Event, name: FieldOf<Event>): Term {
  const { data } = event;
  if (typeof data !== "object" || data === null || Array.isArray(data) || ArrayBuffer.isView(data))
    return undefined;
  return (data as { readonly [key: string]: Term })[name];
}

export function textOf<Event extends AnyEvent>(event: Event, name: FieldOf<Event>): string {
  const value = field(event, name);
  return value === undefined || value === null ? "?" : formatTerm(value, 60);
}

export function numberOf<Event extends AnyEvent>(event: Event, name: FieldOf<Event>): number {
  const value = field(event, name);
  return typeof value === "number" ? value : Number.NaN;
}

/** A span of virtual time in the unit a person would choose, three significant digits. */
export function spanText(us: number): string {
  if (!(us >= 0)) return "an unknown time";
  if (us < 1_000) return `${us} µs`;
  if (us < 1_000_000) return `${Number((us / 1_000).toPrecision(3))} ms`;
  return `${Number((us / 1_000_000).toPrecision(3))} s`;
}

export interface Setting {
  readonly variable: string;
  readonly value: Term;
}

/** What a proposal, burst or herd asks for, in the order in which events list it. */
export function settingsIn(action: Action): readonly Setting[] {
  const also = action.kind === "propose" || action.kind === "force" ? (action.also ?? []) : [];
  const others = also.flatMap((text) => {
    const setting = readSetting(text);
    return setting === undefined ? [] : [{ variable: setting[0], value: setting[1] }];
  });
  return [{ variable: action.target, value: "value" in action ? (action.value as Term) : null }, ...others];
}
