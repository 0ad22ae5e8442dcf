/** Turns source text into Elixir's abstract syntax tree, by way of tree-sitter's concrete one. */

import { binary, encodeUtf8, textOf } from "../terms/binaries.ts";
import { atomNamed } from "../terms/kinds.ts";
import { float, integer } from "../terms/numbers.ts";
import { ANY, type Ast, argument, block, call, isCall, list, literal, NIL, remote, tuple } from "./ast.ts";
import { CompileError, NESTING_MAX, TOO_DEEP } from "./compile-error.ts";
import { readQuoted, unescapeBytes } from "./quoted-text.ts";
import { syntaxError, tokensOf } from "./syntax-error.ts";
import { fieldOf, namedChildren, type Parse, type SyntaxNode } from "./syntax-node.ts";

export interface SourceFile {
  readonly file: string;
  readonly text: string;
}

export function readSource(source: SourceFile, parse: Parse): Ast {
  const { root, hasError } = parse(source.text);
  for (const repair of hasError
    ? [withKeywordsBracketed, withoutLineEndSemicolons, withoutTrailingCommas]
    : [withRangeStartsEnclosed]) {
    const text = repair(root, source.text);
    if (text !== source.text) return readSource({ file: source.file, text }, parse);
  }
  if (hasError) throw syntaxError(root, source.file, source.text);
  return new Reader(source).body(namedChildren(root));
}

const RESERVED = /^(do|end|else|after|rescue|catch|when|and|or|in)$/;

const codePoints = (text: string): Ast =>
  list([...text].map((character) => literal(character.codePointAt(0))));

class Reader {
  private readonly source: SourceFile;
  private depth = 0;

  constructor(source: SourceFile) {
    this.source = source;
  }

  body(nodes: readonly SyntaxNode[]): Ast {
    return nodes[0]?.type === "stab_clause" ? list(this.all(nodes)) : block(this.all(nodes));
  }

  private text(node: SyntaxNode): string {
    return this.source.text.slice(node.start, node.end);
  }

  private fail({ line }: SyntaxNode, message: string): never {
    throw new CompileError("SyntaxError", [{ file: this.source.file, line, message }]);
  }

  private all(nodes: readonly SyntaxNode[]): Ast[] {
    return nodes.map((node) => this.read(node));
  }

  private field(node: SyntaxNode, name: string): Ast {
    const child = node.children.find(({ field, isNamed }) => field === name && isNamed);
    return child === undefined ? NIL : this.read(child);
  }

  /** The items of a list or map, in which trailing keywords are items themselves. */
  private items(node: SyntaxNode | undefined): Ast[] {
    return this.all(
      namedChildren(node).flatMap((one) => (one.type === "keywords" ? namedChildren(one) : one)),
    );
  }

  private read(node: SyntaxNode): Ast {
    if (++this.depth > NESTING_MAX) this.fail(node, TOO_DEEP);
    const ast = this.form(node);
    this.depth--;
    return ast;
  }

  private form(node: SyntaxNode): Ast {
    const { line } = node;
    switch (node.type) {
      case "identifier":
        // The grammar takes a reserved word in the wrong place for a name.
        if (RESERVED.test(this.text(node))) this.fail(node, `unexpected reserved word: ${this.text(node)}`);
        return { kind: "variable", name: this.text(node), context: null, line };
      case "alias":
        return call("__aliases__", this.segments(node), line);
      case "block":
      case "body":
      case "interpolation":
        return this.body(namedChildren(node));
      case "list":
        return list(this.items(node));
      case "keywords":
        return list(this.all(namedChildren(node)));
      case "pair":
        return tuple(this.field(node, "key"), this.field(node, "value"));
      case "tuple":
        return call("{}", this.all(namedChildren(node)), line);
      case "bitstring":
        return call("<<>>", this.all(namedChildren(node)), line);
      case "map":
        return this.map(node);
      case "operator_identifier":
        return this.text(node) === ".." ? call("..", [], line) : { ...ANY, name: this.text(node), line };
      case "unary_operator":
        return call(fieldOf(node, "operator")?.type ?? "", [this.field(node, "operand")], line);
      case "binary_operator":
        return this.binaryOperator(node);
      case "dot":
        return this.dot(node);
      case "call":
        return this.call(node);
      case "access_call":
        return this.access(node);
      case "stab_clause":
        return this.clause(node);
      case "anonymous_function":
        return call("fn", this.all(namedChildren(node)), line);
      case "sigil":
        return this.sigil(node);
      default:
        return this.literal(node);
    }
  }

  private literal(node: SyntaxNode): Ast {
    const text = this.text(node);
    switch (node.type) {
      case "integer":
        return literal(integer(BigInt(text.replaceAll("_", ""))));
      case "float": {
        const value = Number(text.replaceAll("_", ""));
        return Number.isFinite(value)
          ? literal(float(value))
          : this.fail(node, `invalid float number ${text}`);
      }
      case "char": {
        const isEscape = text[1] === "\\" && text[2] !== "x" && text[2] !== "u";
        const character = isEscape ? textOf(binary(this.unescaped(node, text.slice(1)))) : text.slice(1);
        return literal([...character].at(-1)?.codePointAt(0));
      }
      case "boolean":
      case "nil":
        return literal(atomNamed(text));
      case "atom":
        return literal(atomNamed(text.slice(1)));
      case "keyword":
        return literal(atomNamed(text.trimEnd().slice(0, -1)));
      case "string":
        return this.string(node);
      case "charlist":
      case "quoted_atom":
      case "quoted_keyword":
        return this.converted(node);
      default:
        return this.fail(node, `syntax error before: ${text.slice(0, 20)}`);
    }
  }

  private unescaped(node: SyntaxNode, text: string): string {
    return unescapeBytes(encodeUtf8(text)) ?? this.fail(node, "invalid \\x or \\u escape");
  }

  private parts(node: SyntaxNode, bytesOf: (text: string) => string): Ast[] {
    const { parts } = readQuoted(node, this.source.text);
    return parts
      .filter((part) => part !== "" || parts.length === 1)
      .map((part) => {
        if (typeof part === "string") return literal(binary(bytesOf(part)));
        const text = {
          ...remote("Elixir.Kernel", "to_string", [this.read(part)], part.line),
          meta: { from_interpolation: true },
        };
        return call("::", [text, { ...ANY, name: "binary", line: part.line }], part.line);
      });
  }

  private string(node: SyntaxNode): Ast {
    const parts = this.parts(node, (text) => this.unescaped(node, text));
    return parts.length === 1 && parts[0]?.kind === "literal" ? parts[0] : call("<<>>", parts, node.line);
  }

  private converted(node: SyntaxNode): Ast {
    const string = this.string(node);
    const isCharlist = node.type === "charlist";
    if (string.kind !== "literal")
      return remote("Elixir.String", isCharlist ? "to_charlist" : "to_atom", [string], node.line);
    const text = textOf(string.value as ReturnType<typeof binary>);
    return isCharlist ? codePoints(text) : literal(atomNamed(text));
  }

  /** The sigil's macro handles the escapes, except that of the closing delimiter in a lowercase sigil. */
  private sigil(node: SyntaxNode): Ast {
    const textIn = (type: string): string =>
      node.children.flatMap((child) => (child.type === type ? this.text(child) : [])).join("");
    const name = textIn("sigil_name");
    const { opening, closing } = readQuoted(node, this.source.text);
    const parts = this.parts(node, (text) =>
      encodeUtf8(text.replace(/\\([\s\S])/g, (pair, next) => (next === closing ? next : pair))),
    );
    const args = [call("<<>>", parts, node.line), codePoints(textIn("sigil_modifiers"))];
    return call(`sigil_${name}`, args, node.line, { delimiter: binary(opening) });
  }

  private access(node: SyntaxNode): Ast {
    const meta = { from_brackets: true };
    const get = call(".", [literal("Elixir.Access"), literal("get")], node.line, meta);
    return call(get, [this.field(node, "target"), this.field(node, "key")], node.line, meta);
  }

  private segments(alias: SyntaxNode): Ast[] {
    return this.text(alias)
      .split(".")
      .map((segment) => literal(segment.trim()));
  }

  private map(node: SyntaxNode): Ast {
    const child = (type: string): SyntaxNode | undefined => node.children.find((one) => one.type === type);
    const pair = (item: Ast): Ast => (isCall(item, "=>", 2) ? tuple(...item.args) : item);
    let items = this.items(child("map_content")).map(pair);
    const [first, ...others] = items;
    if (isCall(first, "|", 2)) {
      const right = argument(first, 1);
      const pairs = [...(right.kind === "list" ? right.items : [pair(right)]), ...others];
      items = [call("|", [argument(first, 0), list(pairs)], first.line)];
    }
    const map = call("%{}", items, node.line);
    const [struct] = this.all(namedChildren(child("struct")));
    return struct === undefined ? map : call("%", [struct, map], node.line);
  }

  private binaryOperator(node: SyntaxNode): Ast {
    const { type, line } = fieldOf(node, "operator") ?? node;
    const [left, right] = [this.field(node, "left"), this.field(node, "right")];
    if (type === "not in") return call("not", [call("in", [left, right], line)], line);
    if (type === "//" && isCall(left, "..", 2)) return call("..//", [...left.args, right], line);
    return call(type, [left, right], line);
  }

  private dot(node: SyntaxNode): Ast {
    const { line } = fieldOf(node, "operator") ?? node;
    const left = this.field(node, "left");
    const right = fieldOf(node, "right");
    if (right === undefined) return call(".", [left], line);
    if (right.type === "alias") return call("__aliases__", [left, ...this.segments(right)], line);
    if (right.type === "tuple")
      return call(call(".", [left, literal("{}")], line), this.all(namedChildren(right)), line);
    const isQuoted = right.type === "string" || right.type === "charlist";
    return call(".", [left, literal(atomNamed(this.text(right).slice(...(isQuoted ? [1, -1] : []))))], line);
  }

  private call(node: SyntaxNode): Ast {
    const target = this.field(node, "target");
    const given = node.children.find(({ type }) => type === "arguments");
    const doBlock = node.children.find(({ type }) => type === "do_block");
    const args = this.all(namedChildren(given));
    if (doBlock !== undefined) args.push(this.blocks(doBlock));
    if (target.kind === "variable") return call(target.name, args, node.line);
    const line = target.kind === "call" ? target.line : node.line;
    return call(
      target,
      args,
      line,
      given === undefined && args.length === 0 ? { no_parens: true } : undefined,
    );
  }

  private blocks(doBlock: SyntaxNode): Ast {
    const children = namedChildren(doBlock);
    const isSection = ({ type }: SyntaxNode): boolean => type.endsWith("_block");
    const section = (name: string, nodes: readonly SyntaxNode[]): Ast =>
      tuple(literal(name), this.body(nodes));
    return list([
      section(
        "do",
        children.filter((child) => !isSection(child)),
      ),
      ...children
        .filter(isSection)
        .map((child) => section(child.type.replace("_block", ""), namedChildren(child))),
    ]);
  }

  private clause(node: SyntaxNode): Ast {
    const left = fieldOf(node, "left");
    const isGuarded = left?.type === "binary_operator";
    const patterns = this.all(namedChildren(isGuarded ? fieldOf(left, "left") : left));
    const heads = isGuarded ? [call("when", [...patterns, this.field(left, "right")], node.line)] : patterns;
    return call("->", [list(heads), this.field(node, "right")], node.line);
  }
}

// The grammar lacks `data[key: value]`, which means `data[[key: value]]`, so the inner brackets are added to the text.

const OPERAND_END = /(\w[?!]?|[)\]}"])$/;
const KEYWORD = /\s*([\p{L}_][\p{L}\p{N}_@]*[?!]?|"[^"\n]*"):\s/uy;

function collectBrackets(node: SyntaxNode, found: SyntaxNode[]): SyntaxNode[] {
  const isBracket = (node.type === "[" || node.type === "]") && node.end > node.start;
  // A sigil may have brackets as its delimiters.
  if (isBracket && node.field?.startsWith("quoted_") !== true) found.push(node);
  for (const child of node.children) collectBrackets(child, found);
  return found;
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
function withKeywordsBracketed(root: SyntaxNode, text: string): string {
  const isAccess: boolean[] = [];
  let [result, from] = ["", 0];
  for (const { type, start, end } of collectBrackets(root, [])) {
    if (type === "[") {
      KEYWORD.lastIndex = end;
      isAccess.push(OPERAND_END.test(text.slice(Math.max(0, start - 2), start)) && KEYWORD.test(text));
    }
    if ((type === "[" ? isAccess.at(-1) : isAccess.pop()) !== true) continue;
    result += text.slice(from, end) + type;
    from = end;
  }
  return result + text.slice(from);
}

// In a `->` clause the grammar rejects a `;` at the end of a line, where it means nothing, so the text loses it.

const LINE_END = /[ \t]*(#.*)?\r?\n/y;

function collectSemicolons(node: SyntaxNode, found: Set<number>): Set<number> {
  if (node.type === ";") found.add(node.start);
  for (const child of node.children) collectSemicolons(child, found);
  return found;
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
function withoutLineEndSemicolons(root: SyntaxNode, text: string): string {
  const tokens = collectSemicolons(root, new Set());
  return text.replace(/;/g, (semicolon: string, at: number) => {
    LINE_END.lastIndex = at + 1;
    return tokens.has(at) && LINE_END.test(text) ? " " : semicolon;
  });
}

// The grammar rejects a trailing comma in `%{map | key: 1,}` and `data[key,]`, where Elixir allows one, so the text loses it.

const OPENERS = ["{", "[", "#{"];
const MAP_START = /%[\w.@^]*(\(.*\))?\{$/;
const ACCESS_START = /(\w[?!]?|[)\]}"])\[$/;

function leavesOf(node: SyntaxNode): SyntaxNode[] {
  return tokensOf(node).flatMap((token) => [
    ...token.children.filter(({ type }) => type === "interpolation").flatMap(leavesOf),
    token,
  ]);
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
function withoutTrailingCommas(root: SyntaxNode, text: string): string {
  const tokens = leavesOf(root);
  const allowsComma: boolean[] = [];
  const commas = new Set<number>();
  for (const [index, { type, end }] of tokens.entries()) {
    if (OPENERS.includes(type))
      allowsComma.push(
        (type === "[" ? ACCESS_START : MAP_START).test(text.slice(Math.max(0, end - 256), end)),
      );
    if ((type !== "}" && type !== "]") || allowsComma.pop() !== true) continue;
    const [item, comma] = [tokens[index - 2], tokens[index - 1]];
    if (comma?.type === "," && ![",", ...OPENERS].includes(item?.type ?? ",")) commas.add(comma.start);
  }
  return text.replace(/,/g, (comma: string, at: number) => (commas.has(at) ? " " : comma));
}

// Among arguments, the grammar reads `first..-1` as the call `first(.. - 1)`, so the text gets parentheses: `(first)..-1`.

const SIGNED_END = /\.\.\s*[-+]/;
const BEGINS_WITH_SIGNED_END = /\s*\.\.\s*[-+]/y;

function collectStarts(node: SyntaxNode, text: string, found: SyntaxNode[]): SyntaxNode[] {
  const target = node.type === "call" ? fieldOf(node, "target") : undefined;
  if (target !== undefined && target.end < node.end) {
    BEGINS_WITH_SIGNED_END.lastIndex = target.end;
    if (BEGINS_WITH_SIGNED_END.test(text)) found.push(target);
  }
  for (const child of node.children) collectStarts(child, text, found);
  return found;
}

/** `root` is the tree of `text`. Lines stay as they are. */
function withRangeStartsEnclosed(root: SyntaxNode, text: string): string {
  if (!SIGNED_END.test(text)) return text;
  const marks = collectStarts(root, text, []).flatMap(({ start, end }) => [
    { at: start, mark: "(" },
    { at: end, mark: ")" },
  ]);
  return marks
    .sort((a, b) => b.at - a.at)
    .reduce((result, { at, mark }) => result.slice(0, at) + mark + result.slice(at), text);
}
