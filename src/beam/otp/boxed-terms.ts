/**
 * Erlang terms with no direct representation, boxed as records with one marker key: lists (an array is a tuple), binaries (a
 * string is an atom) and maps with non-atom keys. The conformance runner needs them to replay recorded scenarios.
 */

import { Pid, Ref, type Term } from "../kernel/index.ts";

const LIST = "$list";
export const BINARY = "$string";
export const MAP = "$map";

export type MapEntry = readonly [key: Term, value: Term];

function fieldsOf(term: Term): { readonly [key: string]: Term } | undefined {
  if (typeof term !== "object" || term === null || Array.isArray(term)) return undefined;
  if (term instanceof Pid || term instanceof Ref || ArrayBuffer.isView(term)) return undefined;
  return term as { readonly [key: string]: Term };
}

export function listTerm(items: readonly Term[]): Term {
  return { [LIST]: items };
}

/** The items of a list; undefined for any other term. */
export function listItems(term: Term): readonly Term[] | undefined {
  const items = fieldsOf(term)?.[LIST];
  return Array.isArray(items) ? items : undefined;
}

/** The text of a binary; undefined for any other term. */
export function binaryText(term: Term): string | undefined {
  const text = fieldsOf(term)?.[BINARY];
  return typeof text === "string" ? text : undefined;
}

/** The UTF-8 bytes of a binary, each as two hex digits; undefined for any other term. */
export function binaryBytes(term: Term): readonly string[] | undefined {
  const text = binaryText(term);
  if (text === undefined) return undefined;
  return (encodeURIComponent(text).match(/%..|./g) ?? []).map((byte) =>
    byte.length === 3 ? byte.slice(1) : byte.charCodeAt(0).toString(16).toUpperCase(),
  );
}

/** The entries of a record or a boxed map; undefined for any other term. */
export function mapEntries(term: Term): readonly MapEntry[] | undefined {
  const fields = fieldsOf(term);
  if (fields === undefined || listItems(term) !== undefined || binaryText(term) !== undefined)
    return undefined;
  const boxed = fields[MAP];
  return Array.isArray(boxed) ? boxed : Object.entries(fields);
}
