/** Reads a PCRE pattern into a tree. Its errors have PCRE's texts. */

import {
  CharacterSet,
  complement,
  escapeSource,
  type Folding,
  posixSource,
  propertySource,
  rangeSource,
} from "./character-sets.ts";

/** Each is one of `:re`'s options. */
export type Flags = ReadonlySet<string>;

export type Anchor = "A" | "z" | "Z" | "G" | "b" | "B" | "lineStart" | "lineEnd";

export type Tree =
  /** `code` is set if the set has no other character. */
  | { readonly kind: "set"; readonly set: CharacterSet; readonly code?: number }
  | { readonly kind: "sequence" | "choice"; readonly items: readonly Tree[] }
  | { readonly kind: "capture"; readonly body: Tree; readonly number: number }
  | { readonly kind: "atomic"; readonly body: Tree }
  | { readonly kind: "ahead" | "behind"; readonly body: Tree; readonly isNegated: boolean }
  | Repeat
  | { readonly kind: "anchor"; readonly anchor: Anchor }
  | {
      readonly kind: "reference";
      readonly group: number | string;
      readonly folding: Folding;
      readonly at: number;
    }
  | { readonly kind: "keep" };

export interface Repeat {
  readonly kind: "repeat";
  readonly body: Tree;
  readonly min: number;
  readonly max: number;
  readonly isLazy: boolean;
}

export class InvalidPattern extends Error {
  /** In UTF-16 units. */
  readonly at: number;

  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

/** Valid in PCRE. Its message is the syntax. */
export class UnsupportedPattern extends Error {}

const INLINE_FLAGS: Readonly<Record<string, string>> = {
  i: "caseless",
  m: "multiline",
  s: "dotall",
  x: "extended",
  U: "ungreedy",
  n: "no_auto_capture",
};
const CONTROLS: Readonly<Record<string, number>> = { a: 7, e: 27, f: 12, n: 10, r: 13, t: 9 };
const QUANTIFIER = /([*+?])|\{ *(\d+) *(?:(,) *(\d*) *)?\}|\{ *, *(\d+) *\}/y;
const REPEATS_MAX = 65_535;
const DEPTH_MAX = 250;
const NOT_REPEATABLE = "quantifier does not follow a repeatable item";

const setOf = (source: string): Tree => ({ kind: "set", set: new CharacterSet(source) });
const sequenceOf = (items: readonly Tree[]): Tree =>
  items.length === 1 ? (items[0] as Tree) : { kind: "sequence", items };

export class Parser {
  /** By number, with the whole match as group 0. */
  readonly names: (string | undefined)[] = [undefined];
  private readonly text: string;
  private flags: Flags;
  private at = 0;
  private depth = 0;
  private lookarounds = 0;
  /** Between `\Q` and `\E`. */
  private isQuoting = false;

  constructor(text: string, flags: Flags) {
    this.text = text;
    this.flags = flags;
  }

  parse(): Tree {
    const tree = this.choice();
    if (this.take(/\)/y)) this.fail("unmatched closing parenthesis");
    return tree;
  }

  private take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.at;
    const found = token.exec(this.text);
    if (found !== null) this.at = token.lastIndex;
    return found;
  }

  private fail(message: string): never {
    throw new InvalidPattern(message, this.at);
  }

  private get folding(): Folding {
    if (!this.flags.has("caseless")) return "none";
    return this.flags.has("unicode") ? "unicode" : "ascii";
  }

  private choice(): Tree {
    const items = [this.sequence()];
    while (this.take(/\|/y)) items.push(this.sequence());
    return items.length === 1 ? (items[0] as Tree) : { kind: "choice", items };
  }

  private sequence(): Tree {
    const items: Tree[] = [];
    for (this.skip(); this.at < this.text.length; this.skip()) {
      if (!this.isQuoting && "|)".includes(this.text.charAt(this.at))) break;
      const isGroup = this.text.charAt(this.at) === "(";
      const item = this.isQuoting ? this.literal(this.character()) : this.item();
      if (item === undefined) continue;
      this.skip();
      const isRepeatable = !this.isQuoting && (isGroup || (item.kind !== "anchor" && item.kind !== "keep"));
      items.push(isRepeatable ? this.repeated(item) : item);
    }
    return sequenceOf(items);
  }

  /** Passes comments, the white space of the option `extended`, and the marks of a quotation. */
  private skip(isInClass = false): void {
    for (;;) {
      if (this.take(/\\E/y)) this.isQuoting = false;
      else if (this.isQuoting) return;
      else if (this.take(/\\Q/y)) this.isQuoting = true;
      else if (isInClass) return;
      else if (
        !this.take(/\(\?#[^)]*\)/y) &&
        !(this.flags.has("extended") && this.take(/[\t-\r ]+|#[^\n]*/y))
      )
        return;
    }
  }

  private repeated(body: Tree): Tree {
    const found = this.take(QUANTIFIER);
    if (found === null) return body;
    const [, sign, least = "0", comma, most, onlyMost] = found;
    const min = sign === undefined ? Number(least) : Number(sign === "+");
    const bound =
      sign === undefined ? (onlyMost ?? (comma === undefined ? least : most)) : sign === "?" && "1";
    const max = bound ? Number(bound) : Number.POSITIVE_INFINITY;
    if (min > REPEATS_MAX || (bound && max > REPEATS_MAX)) this.fail("number too big in {} quantifier");
    if (max < min) throw new InvalidPattern("numbers out of order in {} quantifier", this.at - 1);
    const mode = this.take(/[?+]/y)?.[0];
    const isLazy = mode !== "+" && (mode === "?") !== this.flags.has("ungreedy");
    const repeat: Tree = { kind: "repeat", body, min, max, isLazy };
    return mode === "+" ? { kind: "atomic", body: repeat } : repeat;
  }

  private character(): number {
    const code = this.text.codePointAt(this.at) as number;
    this.at += code > 0xffff ? 2 : 1;
    return code;
  }

  private literal(code: number): Tree {
    const character = String.fromCodePoint(code);
    const folding = character.toLowerCase() === character.toUpperCase() ? "none" : this.folding;
    const set = new CharacterSet(rangeSource(code), folding);
    return folding === "none" ? { kind: "set", set, code } : { kind: "set", set };
  }

  /** Undefined for a change of flags. */
  private item(): Tree | undefined {
    if (this.take(QUANTIFIER)) this.fail(NOT_REPEATABLE);
    if (this.take(/\[:\^?[a-z]+:\]/y)) this.fail("POSIX named classes are supported only within a class");
    const isMultiline = this.flags.has("multiline");
    const code = this.character();
    switch (String.fromCodePoint(code)) {
      case "(":
        return this.group();
      case "[":
        return this.characterClass();
      case "\\":
        return this.escape();
      case ".":
        return setOf(this.flags.has("dotall") ? "[^]" : "[^\\n]");
      case "^":
        return { kind: "anchor", anchor: isMultiline ? "lineStart" : "A" };
      case "$":
        if (isMultiline) return { kind: "anchor", anchor: "lineEnd" };
        return { kind: "anchor", anchor: this.flags.has("dollar_endonly") ? "z" : "Z" };
      default:
        return this.literal(code);
    }
  }

  /** Up to the closing parenthesis, at which changed flags end. */
  private body(inner = this.flags): Tree {
    const outer = this.flags;
    if (++this.depth > DEPTH_MAX) this.fail("parentheses are too deeply nested");
    this.flags = inner;
    const body = this.choice();
    if (!this.take(/\)/y)) this.fail("missing closing parenthesis");
    this.flags = outer;
    this.depth--;
    return body;
  }

  private capture(name: string | undefined): Tree {
    if (name !== undefined && this.names.includes(name))
      this.fail("two named subpatterns have the same name (PCRE2_DUPNAMES not set)");
    const number = this.names.push(name) - 1;
    return { kind: "capture", number, body: this.body() };
  }

  private group(): Tree | undefined {
    const verb = this.take(/\*[A-Za-z_:]+/y);
    if (verb) throw new UnsupportedPattern(`(${verb[0]}`);
    if (!this.take(/\?/y)) return this.flags.has("no_auto_capture") ? this.body() : this.capture(undefined);
    const look = this.take(/(<?)([=!])/y);
    if (look) {
      this.lookarounds++;
      const body = this.body();
      this.lookarounds--;
      return { kind: look[1] ? "behind" : "ahead", isNegated: look[2] === "!", body };
    }
    if (this.take(/>/y)) return { kind: "atomic", body: this.body() };
    if (this.take(/(?:P?<|')\d/y)) this.fail("subpattern name must start with a non-digit");
    const named = this.take(/P?<(\w+)>|'(\w+)'/y);
    if (named) return this.capture(named[1] ?? named[2]);
    const reference = this.take(/P=(\w+)\)/y);
    if (reference) return this.reference(reference[1] as string);
    const change = this.take(/(\^?)([imsxUn]*)(?:-([imsxUn]*))?([:)])/y);
    if (change === null || change[0].includes("xx")) {
      const other = change ?? this.take(/[(|R&C*+Jar\d[]|-\d|P>|<\*/y);
      if (other) throw new UnsupportedPattern(`(?${other[0]}`);
      this.take(/[\s\S]/y);
      this.fail("unrecognized character after (? or (?-");
    }
    const [, reset, on = "", off = "", end] = change;
    const flags = new Set(this.flags);
    for (const letter of reset ? "imsxn" : "") flags.delete(INLINE_FLAGS[letter] as string);
    for (const letter of on) flags.add(INLINE_FLAGS[letter] as string);
    for (const letter of off) flags.delete(INLINE_FLAGS[letter] as string);
    if (end === ":") return this.body(flags);
    this.flags = flags;
    return undefined;
  }

  private reference(name: string): Tree {
    const number = Number(name);
    const absolute = number < 0 ? this.names.length + number : number;
    const group = /^-?\d+$/.test(name) ? absolute : name;
    return { kind: "reference", group, folding: this.folding, at: this.at };
  }

  private escape(): Tree {
    const letter = this.take(/[AzZGbBKR]|N(?!\{U)/y)?.[0];
    if (letter === "K" && this.lookarounds > 0) this.fail("\\K is not allowed in lookarounds");
    if (letter === "K") return { kind: "keep" };
    if (letter === "N") return setOf("[^\\n]");
    if (letter === "R") {
      const items = [
        sequenceOf([this.literal(13), this.literal(10)]),
        setOf(escapeSource("v", false) as string),
      ];
      return { kind: "atomic", body: { kind: "choice", items } };
    }
    if (letter !== undefined) return { kind: "anchor", anchor: letter as Anchor };
    const named = this.take(/k[<{'](\w+)[>}']|g\{(-?\w+)\}|g(-?\d+)/y);
    if (named) return this.reference((named[1] ?? named[2] ?? named[3]) as string);
    const start = this.at;
    const digits = this.take(/[1-9]\d*/y)?.[0];
    // A greater number than there are groups so far is an octal character.
    if (digits && (/^(\d|[89].*)$/.test(digits) || Number(digits) < this.names.length))
      return this.reference(digits);
    this.at = start;
    const escaped = this.escaped();
    return typeof escaped === "number" ? this.literal(escaped) : setOf(escaped);
  }

  /** After a backslash: a character, or the source of a set. */
  private escaped(): number | string {
    const property = this.take(/([pP])(?:\{(\^?)([^}]*)\}|(\w))/y);
    if (property) {
      const [, letter, caret, long, short] = property;
      const source = propertySource(long ?? short ?? "") ?? this.fail("unknown property after \\P or \\p");
      return (letter === "P") === (caret === "^") ? source : complement(source);
    }
    const number = this.take(/(?:x\{|N\{U\+)([\da-fA-F]+)\}|x([\da-fA-F]{1,2})|o\{([0-7]+)\}|([0-7]{1,3})/y);
    if (number) {
      const hex = number[1] ?? number[2];
      const code = Number.parseInt(hex ?? number[3] ?? number[4] ?? "", hex === undefined ? 8 : 16);
      if (code <= (this.flags.has("unicode") ? 0x10ffff : 0xff)) return code;
      throw new InvalidPattern("character code point value in \\x{} or \\o{} is too large", this.at - 1);
    }
    const control = this.take(/c([ -~])/y)?.[1];
    if (control !== undefined) return control.toUpperCase().charCodeAt(0) ^ 64;
    if (this.at === this.text.length) this.fail("\\ at end of pattern");
    const letter = this.take(/[a-zA-Z]/y)?.[0];
    if (letter === undefined) return this.character();
    if ("XCg".includes(letter)) throw new UnsupportedPattern(`\\${letter}`);
    const known = CONTROLS[letter] ?? escapeSource(letter, this.flags.has("ucp"));
    return known ?? this.fail("unrecognized character follows \\");
  }

  private characterClass(): Tree {
    const isNegated = this.take(/\^/y) !== null;
    const sources: string[] = [];
    for (this.skip(true); this.isQuoting || sources.length === 0 || !this.take(/\]/y); this.skip(true)) {
      const first = this.classItem();
      if (this.isQuoting || !this.take(/-(?=[^\]])/y)) {
        sources.push(typeof first === "string" ? first : rangeSource(first));
        continue;
      }
      if (typeof first === "string") this.fail("invalid range in character class");
      const last = this.classItem();
      if (typeof last === "string") this.fail("invalid range in character class");
      if (last < first) this.fail("range out of order in character class");
      sources.push(rangeSource(first, last));
    }
    const source = sources.join("|");
    return { kind: "set", set: new CharacterSet(isNegated ? complement(source) : source, this.folding) };
  }

  private classItem(): number | string {
    if (this.at === this.text.length) this.fail("missing terminating ] for character class");
    if (this.isQuoting) return this.character();
    const posix = this.take(/\[:(\^?)([a-z]+):\]/y);
    if (posix) {
      const source =
        posixSource(posix[2] ?? "", this.flags.has("ucp")) ?? this.fail("unknown POSIX class name");
      return posix[1] ? complement(source) : source;
    }
    if (this.take(/\\b/y)) return 8;
    return this.take(/\\/y) ? this.escaped() : this.character();
  }
}
