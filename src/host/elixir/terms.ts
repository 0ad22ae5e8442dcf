/** Elixir source as a small expression tree. Nothing is executed; what is not a literal or a call stays `other`. */

import { parser } from "lezer-elixir";
import { err, ok, type Result } from "../../engine/base/index.ts";

type SyntaxNode = ReturnType<typeof parser.parse>["topNode"];

export interface Expression {
  readonly kind:
    | "alias"
    | "atom"
    | "number"
    | "variable"
    | "attribute"
    | "list"
    | "tuple"
    | "map"
    | "pair"
    | "operator"
    | "call"
    | "block"
    | "other";
  /** The name of an alias, atom, variable, attribute, key, operator or called function; the digits of a number. */
  readonly name: string;
  /** Elements, operands or arguments. Trailing keywords are one list; a `do` block is the last argument. */
  readonly items: readonly Expression[];
  readonly source: string;
  readonly line: number;
}

/** Bounds the recursion here and in the evaluation. */
const DEPTH_MAX = 200;
const SKIPPED = /^(Comment|Operator|do|end|fn|[^A-Za-z].*)$/;
const COLLECTIONS: Readonly<Record<string, Expression["kind"]>> = {
  List: "list",
  Keywords: "list",
  Tuple: "tuple",
};
const BLOCKS = ["Source", "DoBlock", "Block", "ElseBlock"];

export function parseElixir(text: string): Result<Expression> {
  const tree = parser.parse(text);
  const lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  const lineAt = (offset: number): number => {
    let [low, high] = [0, lineStarts.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((lineStarts[middle] as number) <= offset) low = middle;
      else high = middle;
    }
    return high;
  };
  const cursor = tree.cursor();
  do {
    if (!cursor.type.isError) continue;
    const near =
      text
        .slice(cursor.from, cursor.from + 30)
        .split("\n")[0]
        ?.trim() ?? "";
    const where =
      cursor.from >= text.trimEnd().length
        ? "the code ends too early; is a bracket or an end missing?"
        : `syntax error near "${near}"`;
    return err(`line ${lineAt(cursor.from)}: ${where}`);
  } while (cursor.next());
  return ok(convert(tree.topNode, { text, lineAt }, 0));
}

interface Source {
  readonly text: string;
  readonly lineAt: (offset: number) => number;
}

function childrenOf(node: SyntaxNode | null): readonly SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild ?? null; child !== null; child = child.nextSibling)
    if (!SKIPPED.test(child.name)) children.push(child);
  return children;
}

function convert(node: SyntaxNode, from: Source, depth: number): Expression {
  const textOf = (part: SyntaxNode | null | undefined): string =>
    part ? from.text.slice(part.from, part.to) : "";
  const source = textOf(node);
  const make = (kind: Expression["kind"], name = "", items: readonly Expression[] = []): Expression => ({
    kind,
    name,
    items,
    source,
    line: from.lineAt(node.from),
  });
  if (depth > DEPTH_MAX) return make("other");
  const all = (nodes: readonly SyntaxNode[]): Expression[] =>
    nodes.map((child) => convert(child, from, depth + 1));
  const spread = (nodes: readonly SyntaxNode[]): Expression[] =>
    all(nodes.flatMap((child) => (child.name === "Keywords" ? childrenOf(child) : [child])));
  const children = childrenOf(node);
  const collection = COLLECTIONS[node.name];
  if (collection !== undefined)
    return make(collection, "", collection === "list" ? spread(children) : all(children));
  if (BLOCKS.includes(node.name)) return make("block", "", all(children));
  if (node.name.endsWith("Call")) {
    const args = [...childrenOf(node.getChild("Arguments")), ...node.getChildren("DoBlock")];
    return make("call", textOf(children[0]), all(args));
  }
  switch (node.name) {
    case "Alias":
    case "SpecialIdentifier":
      return make("alias", source);
    case "Dot":
      return /^(__MODULE__|[A-Z]\w*)(\.[A-Z]\w*)+$/.test(source) ? make("alias", source) : make("other");
    case "Atom":
    case "QuotedAtom":
    case "Boolean":
    case "Nil":
      return make("atom", source.replace(/^:"?|"$/g, ""));
    case "Integer":
      return make("number", source.replaceAll("_", ""));
    case "Identifier":
      return make("variable", source);
    case "AtOperator":
      return make(
        "attribute",
        /\w+/.exec(source)?.[0] ?? "",
        all(childrenOf(children[0]?.getChild("Arguments") ?? null)),
      );
    case "Map":
      return make("map", "", spread(childrenOf(node.getChild("MapContent"))));
    case "Pair":
      return make("pair", textOf(children[0]).replace(/:\s*$/, ""), all(children.slice(1)));
    case "Right":
      return all(children)[0] ?? make("other");
    case "BinaryOperator":
    case "PipeOperator":
      return binary(make("operator", textOf(node.getChild("Operator")), all(children)));
    default:
      return make("other");
  }
}

/** A pipe becomes a plain call, and `:key => value` a pair. */
function binary(operator: Expression): Expression {
  const [left, right] = operator.items;
  if (left === undefined || right === undefined) return operator;
  if (operator.name === "|>" && right.kind === "call") return { ...right, items: [left, ...right.items] };
  if (operator.name === "=>" && left.kind === "atom")
    return { ...operator, kind: "pair", name: left.name, items: [right] };
  return operator;
}

/** The value of a key in a keyword list or map. */
export function optionOf(options: Expression | undefined, key: string): Expression | undefined {
  return options?.items.find((item) => item.kind === "pair" && item.name === key)?.items[0];
}
