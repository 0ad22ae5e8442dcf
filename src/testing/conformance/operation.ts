/** The type of a scenario operation, and helpers that resolve its arguments. */

import type { Address, Blocking, Context, Pid, Ref, Term } from "#beam/kernel/index.ts";
import { isRecord, type Json, type JsonRecord, type Op } from "./json.ts";
import { Unlabelled, type World } from "./world.ts";

export interface Run {
  readonly ctx: Context;
  readonly world: World;
}

/** Returns the result in the form that the trace records. */
export type Operation = (run: Run, op: Op) => Json | Blocking<Json>;
export type OperationTable = Readonly<Record<string, Operation>>;

export const MS_US = 1000;

/** The process with this label. */
export function pidOf({ world }: Run, label: Json | undefined): Pid {
  const pid = typeof label === "string" ? world.pids.get(label) : undefined;
  if (pid === undefined) throw new Unlabelled("$nolabel");
  return pid;
}

export function refOf({ world }: Run, label: Json | undefined): Ref {
  const ref = typeof label === "string" ? world.refs.get(label) : undefined;
  if (ref === undefined) throw new Unlabelled("$noref");
  return ref;
}

/** Resolves a destination (TO in the scenario language): a label, `{"name"}` or `{"ref"}`. */
export function addressOf(run: Run, to: Json | undefined): Address {
  if (isRecord(to) && typeof to["name"] === "string") return to["name"];
  if (isRecord(to) && to["ref"] !== undefined) return refOf(run, to["ref"]);
  return pidOf(run, to);
}

/** Resolves a server destination: a label or a registered name. */
export function serverOf(run: Run, to: Json | undefined): Pid | string {
  return isRecord(to) && typeof to["name"] === "string" ? to["name"] : pidOf(run, to);
}

/** A time of the scenario, in whole ms or "infinity", as virtual µs. Any other is NaN, which every function refuses. */
export function timeUs(value: Json | undefined, absentMs: number): number {
  if (value === "infinity") return Number.POSITIVE_INFINITY;
  const ms = value ?? absentMs;
  return Number.isInteger(ms) ? (ms as number) * MS_US : Number.NaN;
}

/** The fields that are present, as terms under the names of our options. Invalid values are for the callee to refuse. */
export function optionsOf(
  world: World,
  source: JsonRecord,
  names: Readonly<Record<string, string>>,
): Record<string, Term> {
  const options: Record<string, Term> = {};
  for (const [key, option] of Object.entries(names)) {
    const isDefault = source[key] === undefined || (key === "max_children" && source[key] === "infinity");
    if (!isDefault) options[option] = world.decode(source[key]);
  }
  return options;
}

export function tuple(...items: readonly Json[]): JsonRecord {
  return { t: items };
}
