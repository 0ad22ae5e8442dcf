/**
 * Reads an action from the words of a plan, by trying the phrases and aliases of every `ActionSpec`; nothing here knows a
 * single kind. An error names the furthest word that no phrase could read, with an example of the phrase that got there.
 */

/**
 * A process or module is found by its exact name, or else by the only name that matches in any letter case; if several match, the plan is refused.
 * Journals and links need the exact name. Otherwise letter case and spacing do not matter outside quotes. Bullets, numbering and a closing full stop are ignored, and `#` or `//` starts a comment.
 * `3 sec`, `30%`, `1,5 s`, `x=0.05` and typographic quotes are read, as are the wordings of the page and of links (`crash node n3`, `kill n3`).
 * `1,500 s` is refused, because it could mean 1500 or 1.5. Files are UTF-8, with any line ends.
 *
 * A line is one input, and `for` adds one. Each cut and heal of a flapping link, each repetition of a proposal, and every
 * 100 messages of a flood count as one.
 *
 * @reference plans Typing
 */

import { ensure, err, nearestName, ok, type Result } from "../../base/index.ts";
import type { Action, ProposalValue } from "./action.ts";
import type { ActionSet } from "./action-set.ts";
import type { ActionSpec, FieldSpec, FieldType, Phrase, TargetKind } from "./action-spec.ts";
import { parseAction } from "./parse-action.ts";
import { fieldNamed, writePhrase } from "./phrases.ts";
import type { PlannedFault } from "./plan.ts";
import { readNumber, readTime, readUnit, UNITS_US } from "./quantities.ts";
import { writeSetting } from "./settings.ts";
import { parseRegistered } from "./targets.ts";
import { Cursor, quoted, tokenise } from "./tokens.ts";

export const EXAMPLE_LINE = "at 5 s: cut n1 from n2 for 3 s";

const EXAMPLE_TARGETS: Readonly<Record<TargetKind, string>> = {
  node: "n3",
  link: "n1-n2",
  process: "n3:consensus",
  module: "n3:consensus",
  variable: "learning_rate",
  agent: "agent_03",
  world: "network",
};

/** A literal word, or the place of the target or a field. */
type Part = string | { readonly hole: string };
type Fields = Record<string, unknown>;
type Untimed = Omit<PlannedFault, "atUs">;

interface Grammar {
  readonly spec: ActionSpec;
  readonly phrase: Phrase;
  readonly head: readonly Part[];
  readonly clauses: readonly (readonly Part[])[];
}

const GRAMMARS = new WeakMap<ActionSet, readonly Grammar[]>();

function grammarsOf(actions: ActionSet): readonly Grammar[] {
  const grammars =
    GRAMMARS.get(actions) ??
    actions.specs.flatMap((spec) => {
      const clauses = Object.entries(spec.clauses ?? {}).map(([name, [before, after]]) =>
        partsOf(spec, `${before}{${name}}${after}`),
      );
      const phrases = [...spec.phrases, ...(spec.aliases ?? [])];
      return phrases.map((phrase) => ({ spec, phrase, head: partsOf(spec, phrase.words), clauses }));
    });

  GRAMMARS.set(actions, grammars);
  return grammars;
}

/** Commas are optional everywhere, and a field reads its own unit. */
function partsOf(spec: ActionSpec, words: string): readonly Part[] {
  const parts: Part[] = [];
  let unit = "";
  for (const word of words.split(/[ ,]+|(?<=\})(?=%)/)) {
    const hole = /^\{(\w+)\}$/.exec(word)?.[1];
    if (word !== unit) parts.push(hole === undefined ? word : { hole });
    unit = hole === undefined || hole === "target" ? "" : fieldNamed(spec, hole).unit;
  }
  return parts;
}

/** The action that a phrase without times describes. */
export function readPhrase(text: string, actions: ActionSet): Result<Action> {
  const tokens = tokenise(text);
  const read = tokens.ok ? readAction(new Cursor(tokens.value), actions) : tokens;
  if (!read.ok) return read;
  return read.value.forUs === undefined ? ok(read.value.action) : err("a single action has no duration");
}

/** Reads the rest of a line: the action, and its duration if one is given. */
export function readAction(cursor: Cursor, actions: ActionSet): Result<Untimed> {
  const grammars = grammarsOf(actions);
  const start = cursor.at;
  const verb = cursor.peek()?.value;
  let closest: Grammar | undefined;
  let isHeadRead = false;
  for (const grammar of grammars) {
    const { spec, phrase, head } = grammar;
    if (typeof head[0] === "string" && head[0] !== verb) continue;
    const { failedAt } = cursor;
    const fields: Fields = { kind: spec.kind, target: EXAMPLE_TARGETS.world, ...phrase.when };
    cursor.at = start;
    const hasHead = readParts(cursor, spec, head, fields);
    const tail = hasHead ? readTail(cursor, grammar, fields) : undefined;
    if (tail !== undefined) return finish(grammar, parseAction(fields, actions), tail);
    if (cursor.failedAt > Math.max(start, failedAt)) [closest, isHeadRead] = [grammar, hasHead];
  }
  if (closest !== undefined) return err(`${cursor.problem()}. Example: ${exampleOf(closest, isHeadRead)}`);
  cursor.at = start;
  const word = cursor.peek()?.raw;
  if (word === undefined) return err(`an action is missing after the time. Example: ${EXAMPLE_LINE}`);
  const verbs = grammars.flatMap(({ head: [first] }) => (typeof first === "string" ? first : []));
  const nearest = nearestName(word, verbs);
  return err(`${quoted(word)} is not an action; the nearest is "${nearest}". Example: ${EXAMPLE_LINE}`);
}

function readParts(cursor: Cursor, spec: ActionSpec, parts: readonly Part[], fields: Fields): boolean {
  for (const part of parts) {
    cursor.skip(",", ":");
    if (typeof part === "string") {
      if (readWord(cursor, part)) continue;
      cursor.fail(`"${part}"`);
      return false;
    }
    const value =
      part.hole === "target"
        ? readTarget(cursor, ensure(spec.target === "world" ? undefined : spec.target, "no target to read"))
        : readField(cursor, fieldNamed(spec, part.hole));
    if (value === undefined) return false;
    fields[part.hole] = value;
  }
  return true;
}

/** An article may be left out, and a plural may be singular: `1 time`. */
function readWord(cursor: Cursor, word: string): boolean {
  return cursor.skip(word, word.endsWith("s") ? word.slice(0, -1) : word) || word === "the";
}

/** Optional clauses and the duration, in any order, up to the end of the line. */
function readTail(
  cursor: Cursor,
  { spec, clauses }: Grammar,
  fields: Fields,
): { forUs?: number } | undefined {
  const tail: { forUs?: number } = {};
  while (cursor.peek() !== undefined) {
    cursor.skip(",");
    cursor.skip("with", "and");
    const start = cursor.at;
    if (tail.forUs === undefined && cursor.skip("for")) {
      const forUs = readTime(cursor, true);
      if (forUs === undefined) return undefined;
      tail.forUs = forUs;
      continue;
    }
    const isClause = clauses.some((parts) => {
      cursor.at = start;
      return readParts(cursor, spec, parts, fields);
    });
    if (isClause) continue;
    cursor.at = start;
    if (spec.end !== undefined && tail.forUs === undefined) cursor.fail('"for"');
    return cursor.fail("the end of the line");
  }
  return tail;
}

function finish(grammar: Grammar, action: Result<Action>, tail: { forUs?: number }): Result<Untimed> {
  if (!action.ok) return err(`${action.error}. Example: ${exampleOf(grammar, true)}`);
  if (tail.forUs !== undefined && grammar.spec.end === undefined)
    return err(
      `"${writePhrase(action.value, grammar.spec)}" has no duration; remove "for" and its time. To end its effect, add a later line that undoes it`,
    );
  if (tail.forUs === 0) return err(`the time after "for" must be above 0. Example: ${EXAMPLE_LINE}`);
  return ok({ ...tail, action: action.value });
}

/** A whole line made from the initial values of the fields. */
function exampleOf({ spec, phrase }: Grammar, withClauses: boolean): string {
  const clause = withClauses || spec.needsOne === true ? Object.keys(spec.clauses ?? {})[0] : undefined;
  const shown = spec.fields.filter(({ name, isOptional }) => !isOptional || name === clause);
  const fields = Object.fromEntries(shown.map(({ name, initial }) => [name, initial]));
  const action = { kind: spec.kind, target: EXAMPLE_TARGETS[spec.target], ...fields, ...phrase.when };
  return `at 5 s: ${writePhrase(action as Action, spec)}`;
}

// Reads the target or a field of an action from tokens, by its declared type. Undefined means the cursor has the reason.

/** The longest choice, `a-b-c`, in tokens. */
const CHOICE_TOKENS_MAX = 5;

function readTarget(cursor: Cursor, kind: Exclude<TargetKind, "world">): string | undefined {
  if (kind === "variable")
    return cursor.take("word") ?? cursor.take("node") ?? cursor.take("text") ?? cursor.fail("a variable");
  cursor.skip("the");
  cursor.skip(kind);
  switch (kind) {
    case "node":
      return readNode(cursor);
    case "agent":
      // Any other word is left to the phrases that have the same verb and a process or a node as target.
      return /^agent_\d+$/.test(String(cursor.peek()?.value))
        ? cursor.take("word")
        : cursor.fail("an agent (agent_03)");
    case "link":
      return readLink(cursor);
    case "process":
      return readProcess(cursor) ?? readElixirName(cursor) ?? cursor.fail("a process (n3:consensus)");
    case "module":
      return readProcess(cursor) ?? readModule(cursor) ?? cursor.fail("a process or a module");
  }
}

/** Quotes may enclose the whole target or only its name. */
function readProcess(cursor: Cursor): string | undefined {
  const start = cursor.at;
  const node = cursor.take("node");
  const prefix = node !== undefined && cursor.skip(":") ? `${node}:` : node;
  const text = cursor.take("text");
  if (text !== undefined && parseRegistered((prefix ?? "") + text) !== undefined)
    return (prefix ?? "") + text;
  cursor.at = start;
  return cursor.take("process");
}

/** A name such as `MyApp.Cache` can be nothing but a process. Without a node it is the one on n1. */
function readElixirName(cursor: Cursor): string | undefined {
  const raw = cursor.peek()?.raw ?? "";
  return /^[A-Z]\w*(\.[A-Z]\w*)+$/.test(raw) ? cursor.take("word") && `n1:${raw}` : undefined;
}

function readModule(cursor: Cursor): string | undefined {
  const raw = cursor.peek()?.raw;
  return cursor.take("module") ?? cursor.take("text") ?? (cursor.take("word") && raw);
}

function readField(cursor: Cursor, { type, unit }: FieldSpec): unknown {
  switch (type.is) {
    case "number":
      return readQuantity(cursor, type, unit);
    case "choice":
      return readChoice(cursor, type.of);
    case "reason":
      return readReason(cursor);
    case "nodes":
      return readNodes(cursor);
    case "groups":
      return readList(cursor, readNodes, ["|"]);
    case "links":
      return readList(cursor, readLink, [",", "and"]);
    case "settings":
      return readList(cursor, readSetting, [",", "and"]);
    case "value":
      return readValue(cursor);
  }
}

function readNode(cursor: Cursor): string | undefined {
  return cursor.take("node") ?? cursor.fail("a node (n3)");
}

function readNodes(cursor: Cursor): readonly string[] | undefined {
  cursor.skip("node", "nodes");
  return readList(cursor, readNode, [",", "and"]);
}

function readLink(cursor: Cursor): string | undefined {
  const from = cursor.take("node") ?? cursor.fail("a link (n1-n2)");
  if (from === undefined) return undefined;
  const isOneWay = cursor.skip(">");
  if (!isOneWay && !cursor.skip("-", "from", "and")) return cursor.fail('"-" or ">" and a second node');
  const to = readNode(cursor);
  return to === undefined ? undefined : `${from}${isOneWay ? ">" : "-"}${to}`;
}

/** One item or more. A separator that no item follows belongs to what comes after the list. */
function readList<T>(
  cursor: Cursor,
  readItem: (cursor: Cursor) => T | undefined,
  separators: readonly string[],
): readonly T[] | undefined {
  const items: T[] = [];
  let end = cursor.at;
  for (let item = readItem(cursor); item !== undefined; item = readItem(cursor)) {
    items.push(item);
    end = cursor.at;
    while (cursor.skip(...separators));
  }
  cursor.at = end;
  return items.length === 0 ? undefined : items;
}

/** A number in the field's unit and range; a time may be given in any unit. */
function readQuantity(
  cursor: Cursor,
  { min, max, isWhole }: Extract<FieldType, { readonly is: "number" }>,
  unit: string,
): number | undefined {
  const start = cursor.at;
  let value = readNumber(cursor, isWhole);
  if (value === undefined) return undefined;
  const fieldUs = UNITS_US.get(unit);
  if (fieldUs !== undefined) {
    const givenUs = readUnit(cursor);
    if (givenUs === undefined) return undefined;
    // Rounding drops the binary noise of the conversion: 1.1 s is 1100 ms.
    if (givenUs !== fieldUs) value = Number(((value * givenUs) / fieldUs).toPrecision(15));
  } else if (unit === "%") {
    cursor.skip("per");
    cursor.skip("%", "％", "percent", "cent", "pct");
  } else cursor.skip(unit, unit.replace(/s$/, ""));
  if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return value;
  cursor.at = start;
  return cursor.fail(
    `a ${isWhole ? "whole " : ""}number from ${min} to ${max}${unit === "%" ? "" : " "}${unit}`.trimEnd(),
  );
}

/** `read only`, `read-only` and `read_only` are one choice; the longest match wins. */
function readChoice(cursor: Cursor, choices: readonly string[]): string | undefined {
  const squeezed = (text: string): string => text.toLowerCase().replace(/[-_ ]/g, "");
  for (let count = CHOICE_TOKENS_MAX; count > 0; count--) {
    if (cursor.peek(count - 1) === undefined) continue;
    const words = Array.from({ length: count }, (_, i) => cursor.peek(i)?.value).join("");
    const choice = choices.find((known) => squeezed(known) === squeezed(words));
    if (choice === undefined) continue;
    cursor.at += count;
    return choice;
  }
  return cursor.fail(`one of ${choices.map((choice) => choice.replaceAll("_", " ")).join(", ")}`);
}

function readReason(cursor: Cursor): string | undefined {
  const readAtom = (): string | undefined =>
    cursor.take("word") ?? cursor.take("node") ?? cursor.take("text") ?? cursor.fail("an exit reason");
  if (!cursor.skip("{")) return readAtom();
  const atoms = readList(cursor, readAtom, [","]);
  if (atoms === undefined) return undefined;
  return cursor.skip("}") ? `{${atoms.join(", ")}}` : cursor.fail('"}"');
}

function readValue(cursor: Cursor): ProposalValue | undefined {
  if (cursor.peek()?.kind === "number") return readNumber(cursor);
  if (cursor.peek()?.raw === "{" || cursor.peek()?.raw === "[") return readJson(cursor);
  const word = cursor.take("word") ?? cursor.take("node");
  if (word === "true" || word === "false") return word === "true";
  return word ?? cursor.take("text") ?? cursor.fail("a value");
}

/** An object or array, whose keys need no quotes, as JSON text. */
function readJson(cursor: Cursor): string | undefined {
  let [text, depth] = ["", 0];
  do {
    const token = cursor.peek();
    if (token === undefined) return cursor.fail("a closing bracket");
    const isKey = token.kind !== "text" && cursor.peek(1)?.raw === ":";
    text +=
      isKey || token.kind === "text" ? JSON.stringify(isKey ? token.raw : token.value) : `${token.raw} `;
    if (token.kind === "symbol") depth += Number("{[".includes(token.raw)) - Number("}]".includes(token.raw));
    cursor.at++;
  } while (depth > 0);
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    cursor.at--;
    return cursor.fail("valid JSON, with texts in quotes, before the closing bracket");
  }
}

function readSetting(cursor: Cursor): string | undefined {
  const name = cursor.take("word") ?? cursor.fail("a variable");
  if (name === undefined) return undefined;
  const value = cursor.skip("=") ? readValue(cursor) : cursor.fail('"="');
  return value === undefined ? undefined : writeSetting(name, value);
}
