/** Reads a series selector, with its range and offset, from the syntax tree. */

import type { SyntaxNode, Tree } from "@lezer/common";
import { type Labels, labelOf, NAME, RuleError, withLabels, without } from "./labels.ts";
import { durationMs, regexOf, stringOf } from "./literals.ts";
import type { Series, SeriesStore } from "./series-store.ts";

export interface Source {
  readonly text: string;
  /** Collects the names that are selected. */
  readonly metrics: Set<string>;
  /** By the end of what each follows. A selector takes its own out. */
  readonly offsetsMs: Map<number, number>;
}

export interface Selector {
  readonly select: (store: SeriesStore) => readonly Series[];
  /** Those that it requires to have one value. */
  readonly fixedLabels: Labels;
  readonly offsetMs: number;
  readonly rangeMs?: number;
}

export function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
  return children.filter(({ name }) => name !== "LineComment");
}

export function textOf({ text }: Source, { from, to }: SyntaxNode): string {
  return text.slice(from, to);
}

const SYNTAX_NAMES: Readonly<Record<string, string>> = {
  SubqueryExpr: "a subquery",
  StepInvariantExpr: "the @ modifier",
  AnchoredExpr: "the modifier anchored",
  SmoothedExpr: "the modifier smoothed",
  StringLiteral: "a string as a value",
  QuotedLabelName: "a quoted name",
  QuotedLabelMatcher: "a quoted name",
};

export function unsupported(source: Source, node: SyntaxNode): RuleError {
  return new RuleError(`${SYNTAX_NAMES[node.name] ?? textOf(source, node)} is not supported`);
}

/**
 * Reads the offsets, and blanks them out of the text for a second parse: the grammar binds `a - b offset 1m` as
 * `(a - b) offset 1m`, but Prometheus gives the offset to `b`.
 */
export function takeOffsets(text: string, tree: Tree): Source {
  const offsetsMs = new Map<number, number>();
  let blanked = text;
  tree.iterate({
    enter({ name, node }) {
      if (name !== "OffsetExpr") return;
      const children = childrenOf(node);
      const [{ to }, duration] = [children[0], children.at(-1)] as [SyntaxNode, SyntaxNode];
      offsetsMs.set(to, durationOf(text.slice(duration.from, duration.to)));
      blanked = blanked.slice(0, to) + " ".repeat(node.to - to) + blanked.slice(node.to);
    },
  });
  return { text: blanked, metrics: new Set(), offsetsMs };
}

function durationOf(text: string): number {
  const ms = /^\d+$/.test(text) ? Number(text) * 1_000 : durationMs(text);
  if (ms === undefined)
    throw new RuleError(`the duration ${text} is not supported; write one such as 30s or 1h30m`);
  return ms;
}

export function selectorOf(source: Source, node: SyntaxNode): Selector {
  const offsetMs = source.offsetsMs.get(node.to) ?? 0;
  source.offsetsMs.delete(node.to);
  if (node.name === "VectorSelector") return { ...plainSelector(source, node), offsetMs };
  const [inner, duration] = childrenOf(node) as [SyntaxNode, SyntaxNode];
  const rangeMs = durationOf(textOf(source, duration));
  if (inner.name !== "VectorSelector" || rangeMs === 0)
    throw new RuleError("a range must be above 0 and directly follow a metric");
  return { ...plainSelector(source, inner), offsetMs, rangeMs };
}

interface Matcher {
  readonly label: string;
  readonly operator: string;
  readonly value: string;
  readonly accepts: (value: string) => boolean;
}

function plainSelector(source: Source, node: SyntaxNode): Omit<Selector, "offsetMs"> {
  const [identifier, list] = [node.getChild("Identifier"), node.getChild("LabelMatchers")];
  const matchers = (list === null ? [] : childrenOf(list)).map((one) => matcherOf(source, one));
  const fixed = Object.fromEntries(
    matchers.filter(({ operator }) => operator === "=").map(({ label, value }) => [label, value]),
  );
  const name = identifier === null ? fixed[NAME] : textOf(source, identifier);
  if (name === undefined) throw new RuleError("a selector without a metric name is not supported");
  source.metrics.add(name);
  return {
    select: (store) =>
      store
        .named(name)
        .filter(({ labels }) => matchers.every(({ label, accepts }) => accepts(labelOf(labels, label)))),
    fixedLabels: withLabels({}, without(fixed, NAME)),
  };
}

function matcherOf(source: Source, node: SyntaxNode): Matcher {
  if (node.name !== "UnquotedLabelMatcher") throw unsupported(source, node);
  const [label = "", operator = "", literal = ""] = childrenOf(node).map((one) => textOf(source, one));
  const value = stringOf(literal);
  const regex = operator.endsWith("~") ? regexOf(value) : undefined;
  const accepts = (text: string): boolean =>
    (regex?.test(text) ?? text === value) !== operator.startsWith("!");
  return { label, operator, value, accepts };
}
