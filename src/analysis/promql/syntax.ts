/** Helpers for reading lezer-promql's syntax tree. */

import type { SyntaxNode, Tree } from "@lezer/common";
import { RuleError } from "./labels.ts";
import { durationMs, stringOf } from "./literals.ts";
import type { BucketMatcher } from "./selector.ts";
import type { PrometheusVersion } from "./version.ts";

export interface Source {
  readonly text: string;
  readonly version: PrometheusVersion;
  /** Collects the names that are selected. */
  readonly metrics: Set<string>;
  /** Collects the matchers that ask for particular buckets. */
  readonly buckets: BucketMatcher[];
  /** By the end of what each follows. A selector or subquery takes its own out. */
  readonly offsetsMs: Map<number, number>;
}

export function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
  return children.filter(({ name }) => name !== "LineComment");
}

/** Whether the node, or one below it, is of one of these kinds. */
export function contains(node: SyntaxNode, ...kinds: readonly string[]): boolean {
  return kinds.includes(node.name) || childrenOf(node).some((child) => contains(child, ...kinds));
}

export function textOf({ text }: Source, { from, to }: SyntaxNode): string {
  return text.slice(from, to);
}

/** A label's or metric's name, with or without quotes. */
export function nameOf(source: Source, node: SyntaxNode): string {
  const text = textOf(source, node);
  if (node.name !== "QuotedLabelName") return text;
  if (source.version === 2) throw new RuleError(`the quoted name ${text} needs Prometheus 3`);
  return stringOf(text);
}

const SYNTAX_NAMES: Readonly<Record<string, string>> = {
  StepInvariantExpr: "the @ modifier",
  AnchoredExpr: "the modifier anchored",
  SmoothedExpr: "the modifier smoothed",
};

export function unsupported(source: Source, node: SyntaxNode): RuleError {
  return new RuleError(`${SYNTAX_NAMES[node.name] ?? textOf(source, node)} is not supported`);
}

/**
 * Reads the offsets, and blanks them out of the text for a second parse: the grammar binds `a - b offset 1m` as
 * `(a - b) offset 1m`, but Prometheus gives the offset to `b`.
 */
export function takeOffsets(text: string, tree: Tree): Pick<Source, "text" | "offsetsMs"> {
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
  return { text: blanked, offsetsMs };
}

export function offsetOf({ offsetsMs }: Source, { to }: SyntaxNode): number {
  const offsetMs = offsetsMs.get(to) ?? 0;
  offsetsMs.delete(to);
  return offsetMs;
}

/** Go's durations end here, at 292 years. Sums of some hundred of them are still exact. */
const DURATION_MAX_MS = 9_223_372_036_854;

function durationOf(text: string): number {
  const ms = /^\d+$/.test(text) ? Number(text) * 1_000 : durationMs(text);
  if (ms === undefined)
    throw new RuleError(`the duration ${text} is not supported; write one such as 30s or 1h30m`);
  if (ms > DURATION_MAX_MS) throw new RuleError(`the duration ${text} is out of range`);
  return ms;
}

/** A range, or the step of a subquery. */
export function spanOf(source: Source, node: SyntaxNode): number {
  const ms = durationOf(textOf(source, node));
  if (ms === 0) throw new RuleError("a range or step must be above 0");
  return ms;
}
