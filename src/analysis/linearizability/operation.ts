/**
 * An operation of a history: a client's request and result, with its call and return times. The checkers here work on nothing
 * else.
 *
 * Invariants
 * - Times are µs of true virtual time, `call` ≤ `return`. Two operations at one instant count as concurrent: only
 *   `a.return < b.call` says that a came before b.
 * - Without `return` the outcome is unknown: the operation may take effect at any time after its call, or never, and
 *   its `result` means nothing.
 * - What certainly did not happen (a refusal before anything was handed on) is no operation and is left out.
 */

import type { Json } from "#beam/world/client-events.ts";

export interface Operation {
  /** Identifies a session, which has one operation outstanding at a time. A restarted client is a new session. */
  readonly client: string;
  /** The operation's name in the model, e.g. `write`. */
  readonly op: string;
  /** The register, lock or variable. Models that span several keys ignore it. */
  readonly key: string;
  /** The request's argument; null for none. */
  readonly value: Json;
  /** The response; null for none. */
  readonly result: Json;
  readonly call: number;
  readonly return?: number;
}

/** An operation whose outcome is known. */
export type Completed = Operation & { readonly return: number };

export function isCompleted(operation: Operation): operation is Completed {
  return operation.return !== undefined;
}

/** Whether two values are the same JSON, whatever the order of their fields. */
export function sameJson(a: Json, b: Json): boolean {
  return a === b || (typeof a === "object" && typeof b === "object" && canonical(a) === canonical(b));
}

/** Canonical JSON text, with fields sorted by name. */
export function canonical(value: Json): string {
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  const record = value as { readonly [key: string]: Json };
  const fields = Object.keys(record)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${canonical(record[name] as Json)}`);
  return `{${fields.join(",")}}`;
}

/** Formats an operation for the evidence: `c1 write x 3 → ok`. */
export function operationText(operation: Operation): string {
  const { client, op, key, value, result } = operation;
  const given = value === null ? "" : ` ${canonical(value)}`;
  const told = isCompleted(operation) ? canonical(result) : "unknown";
  return `${client} ${op} ${key}${given} → ${told}`;
}
