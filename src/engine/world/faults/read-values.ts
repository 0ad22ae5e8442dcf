/** Reads the target or a field of an action from tokens, by its declared type. Undefined means the cursor has the reason. */

import type { ProposalValue } from "./action.ts";
import type { FieldSpec, FieldType, TargetKind } from "./action-spec.ts";
import { readNumber, readUnit, UNITS_US } from "./quantities.ts";
import { writeSetting } from "./settings.ts";
import { parseRegistered } from "./targets.ts";
import type { Cursor } from "./tokens.ts";

/** The longest choice, `a-b-c`, in tokens. */
const CHOICE_TOKENS_MAX = 5;

export function readTarget(cursor: Cursor, kind: Exclude<TargetKind, "world">): string | undefined {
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

export function readField(cursor: Cursor, { type, unit }: FieldSpec): unknown {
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
