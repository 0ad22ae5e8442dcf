/** Values that the source does not determine. They are opaque funs, so that the library can store, compare and pass them on. */

import type { Term } from "#beam/kernel/index.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { atomName, type Fun, isAtom, isBinary, isList, isMap, isTuple, moduleText } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";

export type Place = { readonly file: string; readonly line: number };

export type Unknown = Fun & {
  /** The expression that it stands for. Unknowns with one label are one value. */
  readonly label: string;
  readonly place: Place;
  /** Configuration, an environment variable or an option, which is nil unless somebody sets it. */
  readonly isSetting?: boolean;
  /** A setting whose default is `[]`. */
  readonly isEmptyByDefault?: boolean;
  /** As an item of a list, it stands for any number of items. */
  readonly isSpread?: boolean;
  /** The known part of a name that was built from it. */
  readonly stem?: string;
  /** Of the result of `<`, `<=`, `>` or `>=`. */
  readonly comparison?: { readonly operator: string; readonly operands: string };
};

const LABEL_LENGTH_MAX = 160;
const BRIEF_LENGTH_MAX = 70;
const ITEMS_SHOWN = 4;
const TERMS_SEARCHED = 10_000;

export function unknown(
  text: string,
  place: Place,
  traits: Pick<Unknown, "isSetting" | "isEmptyByDefault" | "stem"> = {},
): Unknown {
  const half = LABEL_LENGTH_MAX / 2;
  const label = text.length > LABEL_LENGTH_MAX ? `${text.slice(0, half)}…${text.slice(-half)}` : text;
  return { $: "fun", id: "unknown", arity: 255, env: [stringOf(label)], label, place, ...traits };
}

export const isUnknown = (term: Term): term is Unknown =>
  (term as Fun | null)?.id === "unknown" && !isMap(term);
export const isSpread = (term: Term): boolean => isUnknown(term) && term.isSpread === true;
/** An unknown list stays in its list as one spread item, so the known children survive and the others are reported. */
export const spreadOf = (value: Unknown): Unknown => ({ ...value, isSpread: true });

/** The items of a list that may be unknown, or undefined for anything else. */
export function itemsOrSpread(term: Term): Term[] | undefined {
  return isUnknown(term) ? [spreadOf(term)] : itemsOf(term);
}

export function hasUnknown(terms: readonly Term[]): boolean {
  const pending = [...terms];
  for (let index = 0; index < pending.length && index < TERMS_SEARCHED; index++) {
    const term = pending[index];
    if (isUnknown(term)) return true;
    const inner = isTuple(term) ? term : isMap(term) ? entriesOf(term) : itemsOf(term);
    if (pending.length < TERMS_SEARCHED) pending.push(...(inner ?? []).slice(0, TERMS_SEARCHED));
  }
  return false;
}

/** A short form of what `inspect` gives. */
export function describe(term: Term, depth = 3): string {
  if (isUnknown(term)) return term.label;
  if (typeof term === "string") return moduleText(term);
  if (isAtom(term)) return atomName(term);
  if (typeof term === "number") return String(term);
  if (isBinary(term)) return JSON.stringify(textOf(term).slice(0, 80));
  const all = (items: readonly Term[]): string => {
    const shown = depth === 0 ? [] : items.slice(0, ITEMS_SHOWN).map((item) => describe(item, depth - 1));
    return [...shown, ...(shown.length < items.length ? ["…"] : [])].join(", ");
  };
  if (isTuple(term)) return `{${all(term)}}`;
  if (isList(term)) return `[${all(itemsOf(term) ?? [])}]`;
  return isMap(term) ? "%{…}" : "…";
}

/** For use inside another label. */
export function briefly(term: Term): string {
  const text = describe(term, 1);
  return text.length > BRIEF_LENGTH_MAX ? text.replace(/\(.*\)/, "(…)") : text;
}

export const placeText = ({ file, line }: Place): string =>
  file === "" ? `line ${line}` : `${file}:${line}`;
