/** The text of a step of an exchange, in Elixir's notation. */

import { formatTerm, type Term } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import { describeCrash, printValue } from "../project/print-values.ts";
import type { Program } from "../runtime/modules.ts";
import { isMap, isTuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { entriesOf, mapSize } from "../terms/map-entries.ts";
import { mapGet, structName } from "../terms/maps.ts";
import type { Step } from "./exchange-log.ts";
import { isSpawn } from "./visible-steps.ts";

/**
 * Characters of a message in a sequence diagram.
 *
 * @limit Console
 */
const TEXT_LENGTH_MAX = 200;
/** Two states that are longer than this together are shown by the parts in which they differ. */
const WHOLE_STATES_MAX = 60;
const PART_LENGTH_MAX = 70;
const CHANGES_MAX = 3;
const DEPTH_MAX = 4;
const COMPARED_ENTRIES_MAX = 10_000;

type Print = (term: Term) => string;

export function termText(term: Term, program: Program | undefined, limit = TEXT_LENGTH_MAX): string {
  const text = printValue(term, limit, program) ?? formatTerm(term, limit);
  return text.length > limit ? `${text.slice(0, limit - 1).replace(/\p{Surrogate}$/u, "")}…` : text;
}

export function stepText(step: Step): string {
  const { kind, term, program } = step;
  if (isSpawn(step)) return "";
  if (kind === "exit" || kind === "exit signal")
    return describeCrash(term, program) ?? termText(term, program);
  if (kind !== "state") return termText(term, program);
  const [before, after] = term as readonly Term[];
  if (before === undefined) return `state: ${termText(after, program)}`;
  const changes = changesOf(
    { path: "state", before, after },
    (part) => termText(part, program, PART_LENGTH_MAX),
    0,
  );
  return [...changes.slice(0, CHANGES_MAX), ...(changes.length > CHANGES_MAX ? ["…"] : [])].join(", ");
}

/** A value is undefined where its map lacks the key. */
interface Change {
  /** The Elixir expression that reads the value. */
  readonly path: string;
  readonly before: Term;
  readonly after: Term;
}

function changesOf(change: Change, print: Print, depth: number): readonly string[] {
  const { path, before, after } = change;
  if (before === undefined) return [`${path}: added ${print(after)}`];
  if (after === undefined) return [`${path}: removed`];
  const whole = `${print(before)} → ${print(after)}`;
  if (whole.length <= WHOLE_STATES_MAX || depth === DEPTH_MAX) return [`${path}: ${whole}`];
  const parts = changedParts(change, print);
  if (parts.length > 0) return parts.flatMap((part) => changesOf(part, print, depth + 1));
  return [`${path}: ${listChange(change, print) ?? whole}`];
}

/** A struct that prints itself otherwise than by all its fields, such as a MapSet, is not taken apart. */
function changedParts({ path, before, after }: Change, print: Print): readonly Change[] {
  if (isTuple(before) && isTuple(after) && before.length === after.length)
    return before
      .map((item, index) => ({ path: `elem(${path}, ${index})`, before: item, after: after[index] }))
      .filter((part) => !sameTerm(part.before, part.after))
      .slice(0, CHANGES_MAX + 1);
  if (!isMap(before) || !isMap(after) || structName(before) !== structName(after)) return [];
  if (!print(after).startsWith("%") || mapSize(before) + mapSize(after) > COMPARED_ENTRIES_MAX) return [];
  return [
    ...entriesOf(after).filter(([key, value]) => !sameTerm(mapGet(before, key), value)),
    ...entriesOf(before).filter(([key]) => mapGet(after, key) === undefined),
  ]
    .slice(0, CHANGES_MAX + 1)
    .map(([key]) => ({
      path:
        typeof key === "string" && /^[a-z_]\w*\??$/.test(key) ? `${path}.${key}` : `${path}[${print(key)}]`,
      before: mapGet(before, key),
      after: mapGet(after, key),
    }));
}

/** Two lists without the items that they share at either end. */
function listChange({ before, after }: Change, print: Print): string | undefined {
  const [left, right] = [itemsOf(before), itemsOf(after)];
  if (left === undefined || right === undefined) return undefined;
  const shorter = Math.min(left.length, right.length);
  let [head, tail] = [0, 0];
  while (head < shorter && sameTerm(left[head], right[head])) head++;
  while (head + tail < shorter && sameTerm(left.at(-1 - tail), right.at(-1 - tail))) tail++;
  const write = (items: readonly Term[]): string => {
    const own = items.slice(head, items.length - tail);
    if (own.length === 0) return items.length === 0 ? "[]" : "[…]";
    const hasMore = tail > 0 || own.length > CHANGES_MAX;
    return `[${head > 0 ? "…, " : ""}${own.slice(0, CHANGES_MAX).map(print).join(", ")}${hasMore ? ", …" : ""}]`;
  };
  return head + tail === 0 ? undefined : `${write(left)} → ${write(right)}`;
}
