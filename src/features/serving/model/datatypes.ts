/** The tensor datatypes of the KServe V2 protocol, and the JSON values that each takes. */

import { quoted } from "../../../engine/world/faults/tokens.ts";

/** Null, which the protocol lacks, is a missing value of any type. */
export type Element = number | string | boolean | null;

interface Datatype {
  /** Completes "it takes …". */
  readonly takes: string;
  readonly accepts: (value: Element) => boolean;
}

function float(max: number): Datatype {
  return {
    takes: `numbers up to ±${max}`,
    accepts: (value) => typeof value === "number" && Math.abs(value) <= max,
  };
}

/** `JSON.parse` rounds the largest 64-bit integers to the bound's nearest double, so that is what they are compared with. */
function integer(min: bigint, max: bigint): Datatype {
  return {
    takes: `whole numbers from ${min} to ${max}`,
    accepts: (value) =>
      Number.isInteger(value) && Number(value) >= Number(min) && Number(value) <= Number(max),
  };
}

const DATATYPES: ReadonlyMap<string, Datatype> = new Map([
  ["BOOL", { takes: "true or false", accepts: (value) => typeof value === "boolean" }],
  // A cell of a table may be a number even if its column has text.
  ["BYTES", { takes: "text", accepts: (value) => typeof value !== "boolean" }],
  ["FP16", float(65_504)],
  ["FP32", float(3.4028235e38)],
  ["FP64", float(Number.MAX_VALUE)],
  ...[8n, 16n, 32n, 64n].flatMap((bits): [string, Datatype][] => [
    [`INT${bits}`, integer(-(1n << (bits - 1n)), (1n << (bits - 1n)) - 1n)],
    [`UINT${bits}`, integer(0n, (1n << bits) - 1n)],
  ]),
]);

export function isSupported(datatype: string): boolean {
  return DATATYPES.has(datatype);
}

export function isElement(value: unknown): value is Element {
  return value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}

/** For a supported datatype. */
export function whyNotOfType(value: unknown, datatype: string): string | undefined {
  const { takes, accepts } = DATATYPES.get(datatype) as Datatype;
  if (value === null || (isElement(value) && accepts(value))) return undefined;
  const shown =
    typeof value === "object" ? "an array or object" : typeof value === "string" ? quoted(value) : value;
  return `it takes ${takes}; got ${shown}`;
}
