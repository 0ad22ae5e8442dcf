/** Label sets, and the instant vectors that expressions evaluate to. */

/** The metric's name is the label `__name__`. A label with an empty value is absent. */
export type Labels = Readonly<Record<string, string>>;

export const NAME = "__name__";

export interface Element {
  readonly labels: Labels;
  readonly value: number;
}

export type Vector = readonly Element[];

/** A rule that Prometheus would refuse or fail to evaluate, or that is outside the supported subset. */
export class RuleError extends Error {}

/** A rule that needs too much time or memory. It is not evaluated again. */
export class LimitError extends RuleError {}

export function labelOf(labels: Labels, name: string): string {
  return Object.hasOwn(labels, name) ? (labels[name] as string) : "";
}

export function keyOf(labels: Labels): string {
  return JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function only(labels: Labels, names: readonly string[]): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => names.includes(name)));
}

export function without(labels: Labels, ...names: readonly string[]): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !names.includes(name)));
}

export function withLabels(labels: Labels, added: Labels): Labels {
  return Object.fromEntries(Object.entries({ ...labels, ...added }).filter(([, value]) => value !== ""));
}

/** Prometheus fails an expression as soon as two of its series have the same labels. */
export function distinct(vector: Vector): Vector {
  const keys = new Set<string>();
  for (const { labels } of vector) {
    const key = keyOf(labels);
    if (keys.has(key)) throw new RuleError(`several series have the same labels ${formatLabels(labels)}`);
    keys.add(key);
  }
  return vector;
}

/** For values that are no longer those of the metric. */
export function withoutNames(vector: Vector): Vector {
  const result = vector.map(({ labels, value }) => ({ labels: without(labels, NAME), value }));
  const hasOneName = vector.every(({ labels }) => labels[NAME] === vector[0]?.labels[NAME]);
  return hasOneName ? result : distinct(result);
}

export function groupBy(
  vector: Vector,
  labelsOf: (labels: Labels) => Labels,
): readonly (readonly [Labels, Vector])[] {
  const groups = new Map<string, [Labels, Element[]]>();
  for (const element of vector) {
    const labels = labelsOf(element.labels);
    const key = keyOf(labels);
    const group = groups.get(key) ?? [labels, []];
    groups.set(key, group);
    group[1].push(element);
  }
  return [...groups.values()];
}

/** `{node="n1", call="x"}` */
export function formatLabels(labels: Labels): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `{${pairs.join(", ")}}`;
}
