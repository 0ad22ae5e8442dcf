/** How atoms, strings, pids and references are written. */

/**
 * Pids, references and closures print with other numbers than on the BEAM.
 *
 * @difference Values and printing
 */

import type { Pid, Term } from "#beam/kernel/index.ts";
import { MACHINE } from "../runtime/machine.ts";
import { codePointAt, stringOf, utf8Length } from "../terms/binaries.ts";
import { isPid } from "../terms/kinds.ts";
import { hashOf } from "../terms/treap.ts";
import { atomArgument, bytesArgument } from "./arguments.ts";
import { layOut } from "./layout.ts";
import type { NativeModule } from "./native-module.ts";

const ESCAPES: Readonly<Record<number, string>> = {
  0: "0",
  7: "a",
  8: "b",
  9: "t",
  10: "n",
  11: "v",
  12: "f",
  13: "r",
  27: "e",
  92: "\\",
  127: "d",
};
/** Invisible characters, and those that change the direction of text. */
const HIDDEN = /\u034f|[\u00a0\u061c\u2000-\u200f\u2028-\u202e\u205f-\u2069\ufeff\ufff9-\ufffc]/u;
const OPERATORS = new Set(
  `+ - * / ** ++ -- +++ --- <> == != === !== =~ < > <= >= && || &&& ||| <<< >>> <<~ ~>> <~ ~> <~> |> = ! ^ & @ . .. ... ..//
  <- -> \\\\ | % %{} {} <<>>`.split(/\s+/),
);
const IDENTIFIER = /^[\p{Ll}\p{Lm}\p{Lo}\p{Nl}_]\p{ID_Continue}*[?!]?$/u;
const PLAIN_ATOM = /^[\p{ID_Start}_][\p{ID_Continue}@]*[?!]?$/u;
const ALIAS = /^Elixir(\.[A-Z]\w*)*$/;

const limitOf = (limit: Term): number => (typeof limit === "number" ? limit : Number.POSITIVE_INFINITY);

function isPrintable(point: number): boolean {
  if (point < 0x80) return point >= 32 || (point >= 7 && point <= 13) || point === 27;
  return point >= 0xa0 && point !== 0xfffe && point !== 0xffff;
}

/** The first `limit` characters as they are written between quotes, and whether there were more. */
function escaped(bytes: string, quote: string, limit: number): readonly [string, boolean] {
  let [text, offset] = ["", 0];
  const hex = (value: number, digits: number): string =>
    value.toString(16).toUpperCase().padStart(digits, "0");
  for (let count = 0; offset < bytes.length && count < limit; count++) {
    const point = codePointAt(bytes, offset);
    const character = point < 0 ? "" : String.fromCodePoint(point);
    if (character === quote || bytes.startsWith("#{", offset)) text += `\\${character}`;
    else if (point in ESCAPES) text += `\\${ESCAPES[point]}`;
    else if (point < 0xa0 && !isPrintable(point))
      text += `\\x${hex(point < 0 ? bytes.charCodeAt(offset) : point, 2)}`;
    else text += HIDDEN.test(character) || !isPrintable(point) ? `\\u${hex(point, 4)}` : character;
    offset += point < 0 ? 1 : utf8Length(point);
  }
  return [text, offset < bytes.length];
}

function isPrintableText(bytes: string, limit: number): boolean {
  for (let [offset, count] = [0, 0]; offset < bytes.length && count < limit; count++) {
    const point = codePointAt(bytes, offset);
    if (!isPrintable(point)) return false;
    offset += utf8Length(point);
  }
  return true;
}

/** `place` is `literal`, `key` or `remote_call`, as for `Macro.inspect_atom/2`. */
function writeAtom(place: Term, atom: Term): string {
  const name = atomArgument(atom, 2);
  const quoted = `"${escaped(stringOf(name).bytes, '"', Number.POSITIVE_INFINITY)[0]}"`;
  const isPlain = !ALIAS.test(name) && (PLAIN_ATOM.test(name) || OPERATORS.has(name));
  if (place === "key") return `${isPlain ? name : quoted}:`;
  if (place === "remote_call")
    return IDENTIFIER.test(name) || (OPERATORS.has(name) && !/[%{.]|<<>>|->/.test(name)) ? name : quoted;
  if (typeof atom !== "string") return name;
  if (ALIAS.test(name)) return /^Elixir(\.Elixir(\.|$)|$)/.test(name) ? name : name.slice("Elixir.".length);
  return `:${isPlain ? name : quoted}`;
}

/** The first number is 0 on the reader's own node, and otherwise the number in the node's name. */
function writeIdentifier(term: Term): string {
  const { node, serial } = term as Pid;
  const home = (MACHINE.self as Pid | null)?.node === node ? 0 : node + 1;
  return isPid(term) ? `#PID<${home}.${serial}.0>` : `#Reference<${home}.0.0.${serial}>`;
}

export const INSPECT_MODULES: readonly NativeModule[] = [
  {
    name: "Elixir.Macro",
    functions: { "inspect_atom/2": (place, atom) => stringOf(writeAtom(place, atom)) },
  },
  {
    name: "elixir",
    functions: {
      "lay_out/2": layOut,
      "write_identifier/1": (term) => stringOf(writeIdentifier(term)),
      "hash/1": hashOf,
      "printable?/2": (text, limit) => isPrintableText(bytesArgument(text), limitOf(limit)),
      "escape/3": (text, quote, limit) => {
        const [written, hasMore] = escaped(bytesArgument(text), bytesArgument(quote, 2), limitOf(limit));
        return [stringOf(written), hasMore];
      },
    },
  },
];
