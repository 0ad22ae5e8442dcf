/** The binary operators of PromQL, with vector matching. */

import {
  distinct,
  type Element,
  formatLabels,
  keyOf,
  type Labels,
  labelOf,
  NAME,
  only,
  RuleError,
  type Vector,
  withLabels,
  without,
  withoutNames,
} from "./labels.ts";

export const ARITHMETIC: ReadonlyMap<string, (a: number, b: number) => number> = new Map([
  ["+", (a: number, b: number) => a + b],
  ["-", (a, b) => a - b],
  ["*", (a, b) => a * b],
  ["/", (a, b) => a / b],
  ["%", (a, b) => a % b],
]);

export const COMPARISONS: ReadonlyMap<string, (a: number, b: number) => boolean> = new Map([
  ["==", (a: number, b: number) => a === b],
  ["!=", (a, b) => a !== b],
  [">", (a, b) => a > b],
  ["<", (a, b) => a < b],
  [">=", (a, b) => a >= b],
  ["<=", (a, b) => a <= b],
]);

export const SET_OPERATORS: readonly string[] = ["and", "or", "unless"];

/** `by` and `on` keep the labels that they name; `without` and `ignoring` keep the others. */
export interface Grouping {
  readonly keeps: boolean;
  readonly names: readonly string[];
}

export interface Operation {
  readonly operator: string;
  readonly isBool: boolean;
  readonly matching: Grouping;
  /** `group_left` or `group_right`: the side that may have many series per match, and the labels copied from the other. */
  readonly group?: { readonly many: "left" | "right"; readonly copied: readonly string[] } | undefined;
}

export function groupLabels({ keeps, names }: Grouping, labels: Labels): Labels {
  return keeps ? only(labels, names) : without(labels, NAME, ...names);
}

export function applyToNumbers({ operator }: Operation, a: number, b: number): number {
  return ARITHMETIC.get(operator)?.(a, b) ?? Number(COMPARISONS.get(operator)?.(a, b));
}

/** A comparison without `bool` filters: an element stays, with its value and name, or goes. */
function isFilter({ operator, isBool }: Operation): boolean {
  return COMPARISONS.has(operator) && !isBool;
}

export function applyWithScalar(
  operation: Operation,
  vector: Vector,
  scalar: number,
  isScalarLeft: boolean,
): Vector {
  const apply = (value: number): number =>
    isScalarLeft ? applyToNumbers(operation, scalar, value) : applyToNumbers(operation, value, scalar);
  if (isFilter(operation)) return vector.filter(({ value }) => apply(value) === 1);
  return withoutNames(vector.map(({ labels, value }) => ({ labels, value: apply(value) })));
}

export function applyToVectors(operation: Operation, left: Vector, right: Vector): Vector {
  const { operator, matching } = operation;
  if (!SET_OPERATORS.includes(operator)) return join(operation, left, right);
  const signature = ({ labels }: Element): string => keyOf(groupLabels(matching, labels));
  const known = new Set((operator === "or" ? left : right).map(signature));
  if (operator === "or") return [...left, ...right.filter((one) => !known.has(signature(one)))];
  return left.filter((one) => known.has(signature(one)) === (operator === "and"));
}

/** Pairs each element of the "many" side, by default the left, with its one partner on the other side. */
function join(operation: Operation, left: Vector, right: Vector): Vector {
  if (left.length === 0 || right.length === 0) return [];
  const { operator, matching, group } = operation;
  const isSwapped = group?.many === "right";
  const ambiguous = (side: string, labels: Labels, advice: string): RuleError =>
    new RuleError(
      `several series on the ${side} of ${operator} match ${formatLabels(groupLabels(matching, labels))}; ${advice}`,
    );
  const partners = new Map<string, Element>();
  for (const one of isSwapped ? left : right) {
    const key = keyOf(groupLabels(matching, one.labels));
    const advice = group ? `group_${group.many} allows only one there` : "that needs group_right";
    if (partners.has(key)) throw ambiguous(isSwapped ? "left" : "right", one.labels, advice);
    partners.set(key, one);
  }
  const matched = new Set<string>();
  const result = (isSwapped ? right : left).flatMap(({ labels, value: own }) => {
    const key = keyOf(groupLabels(matching, labels));
    const partner = partners.get(key);
    if (partner === undefined) return [];
    const [a, b] = isSwapped ? [partner.value, own] : [own, partner.value];
    const value = applyToNumbers(operation, a, b);
    if (isFilter(operation) && value === 0) return [];
    if (group === undefined && matched.has(key)) throw ambiguous("left", labels, "that needs group_left");
    matched.add(key);
    return [
      { labels: joinedLabels(operation, labels, partner.labels), value: isFilter(operation) ? a : value },
    ];
  });
  return distinct(result);
}

function joinedLabels(operation: Operation, labels: Labels, partner: Labels): Labels {
  const { matching, group, isBool } = operation;
  const own = isFilter(operation) ? labels : without(labels, NAME);
  if (group === undefined)
    return matching.keeps ? only(own, matching.names) : without(own, ...matching.names);
  const all = withLabels(own, Object.fromEntries(group.copied.map((name) => [name, labelOf(partner, name)])));
  return isBool ? without(all, NAME) : all;
}
