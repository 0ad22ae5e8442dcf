/** The binary operators of PromQL, with one-to-one vector matching. */

import {
  formatLabels,
  groupBy,
  keyOf,
  type Labels,
  NAME,
  only,
  RuleError,
  type Vector,
  without,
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
}

export function groupLabels({ keeps, names }: Grouping, labels: Labels): Labels {
  return keeps ? only(labels, names) : without(labels, NAME, ...names);
}

export function applyToNumbers({ operator }: Operation, a: number, b: number): number {
  return ARITHMETIC.get(operator)?.(a, b) ?? Number(COMPARISONS.get(operator)?.(a, b));
}

/** A comparison without `bool` filters: the element stays, with its own value and name, or goes. */
function combine(
  operation: Operation,
  labels: Labels,
  own: number,
  [a, b]: readonly [number, number],
): Vector {
  const value = applyToNumbers(operation, a, b);
  const isFilter = COMPARISONS.has(operation.operator) && !operation.isBool;
  if (isFilter) return value === 1 ? [{ labels, value: own }] : [];
  return [{ labels: without(labels, NAME), value }];
}

export function applyWithScalar(
  operation: Operation,
  vector: Vector,
  scalar: number,
  isScalarLeft: boolean,
): Vector {
  return vector.flatMap(({ labels, value }) =>
    combine(operation, labels, value, isScalarLeft ? [scalar, value] : [value, scalar]),
  );
}

export function applyToVectors(operation: Operation, left: Vector, right: Vector): Vector {
  const { operator, matching } = operation;
  const signature = (labels: Labels): string => keyOf(groupLabels(matching, labels));
  const index = (vector: Vector) =>
    new Map(
      groupBy(vector, (labels) => groupLabels(matching, labels)).map(([labels, group]) => [
        keyOf(labels),
        group,
      ]),
    );
  if (operator === "or") {
    const known = index(left);
    return [...left, ...right.filter(({ labels }) => !known.has(signature(labels)))];
  }
  const partners = index(right);
  if (SET_OPERATORS.includes(operator))
    return left.filter(({ labels }) => partners.has(signature(labels)) === (operator === "and"));
  const matched = new Set<string>();
  return left.flatMap(({ labels, value }) => {
    const key = signature(labels);
    const [partner, second] = partners.get(key) ?? [];
    if (partner === undefined) return [];
    const kept = matching.keeps ? only(labels, matching.names) : without(labels, ...matching.names);
    const result = combine(operation, kept, value, [value, partner.value]);
    if (second !== undefined || (result.length > 0 && matched.has(key)))
      throw new RuleError(
        `several series on one side of ${operator} match ${formatLabels(groupLabels(matching, labels))}`,
      );
    if (result.length > 0) matched.add(key);
    return result;
  });
}
