/**
 * Times, names and values as the JSON mapping of OTLP (opentelemetry-proto 1.x) wants them.
 *
 * Invariant: 64-bit numbers are decimal strings, and field names are lowerCamelCase.
 */

import type { Run } from "../run/run.ts";
import { runIdOf } from "./otlp-ids.ts";

/**
 * Where virtual time 0 lies on the calendar: 2020-01-01T00:00:00Z, in ns. Any fixed moment would do; a real one is
 * needed because in OTLP a time of 0 means "not known".
 */
const VIRTUAL_EPOCH_NS = 1_577_836_800_000_000_000n;

/** A virtual time as a decimal string of nanoseconds. */
export function nanosText(us: number): string {
  return String(VIRTUAL_EPOCH_NS + BigInt(us) * 1_000n);
}

export interface KeyValue {
  readonly key: string;
  readonly value:
    | { readonly stringValue: string }
    | { readonly intValue: string }
    | { readonly doubleValue: number }
    | { readonly boolValue: boolean };
}

export function attribute(key: string, value: string | number | boolean): KeyValue {
  if (typeof value === "string") return { key, value: { stringValue: value } };
  if (typeof value === "boolean") return { key, value: { boolValue: value } };
  return {
    key,
    value: Number.isSafeInteger(value) ? { intValue: String(value) } : { doubleValue: value },
  };
}

/** The resource of one node of a run. */
export function resourceOf({ world }: Run, node: string): { readonly attributes: readonly KeyValue[] } {
  return {
    attributes: [
      attribute("service.name", "mabeam-live"),
      attribute("service.instance.id", node),
      attribute("mabeam.scenario", world.scenario.id),
      attribute("mabeam.seed", world.seed),
      attribute("mabeam.run", runIdOf(world)),
      attribute("mabeam.virtual_epoch", "2020-01-01T00:00:00Z"),
    ],
  };
}
