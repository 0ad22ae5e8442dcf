/** Evaluates rules over a run's scrapes, second by second, and keeps the history of their alerts. */

import { type Scrape, seriesOf } from "../exports/scrape.ts";
import {
  type Element,
  keyOf,
  type Labels,
  labelOf,
  NAME,
  RuleError,
  type Vector,
  withLabels,
  without,
} from "./labels.ts";
import { type Rule, TEMPLATE } from "./rules-file.ts";
import { SeriesStore } from "./series-store.ts";

export interface FiredAlert {
  readonly alert: string;
  readonly labels: Labels;
  /** These and the value are of the moment at which it fired. */
  readonly annotations: Labels;
  readonly value: number;
  readonly pendingAtS: number;
  readonly firedAtS: number;
  resolvedAtS: number | null;
}

export interface RuleStatus {
  readonly rule: Rule;
  readonly pending: number;
  readonly firing: number;
  /** Of the latest evaluation that failed. */
  readonly error: string | null;
  /** Selected names that have had no series so far. */
  readonly missingMetrics: readonly string[];
}

interface Active {
  readonly sinceMs: number;
  fired?: FiredAlert;
  goneSinceMs?: number | undefined;
}

export class RuleEvaluator {
  /** In the order of firing. */
  readonly history: FiredAlert[] = [];
  readonly store = new SeriesStore();
  private readonly states: readonly {
    readonly rule: Rule;
    readonly active: Map<string, Active>;
    error: string | null;
  }[];
  private readonly selected: ReadonlySet<string>;

  constructor(rules: readonly Rule[]) {
    this.states = rules.map((rule) => ({ rule, active: new Map(), error: null }));
    this.selected = new Set(rules.flatMap(({ query }) => query.metrics));
  }

  /** Call in order of time. Rules run in the order of the file. */
  step(atMs: number, scrape: Scrape): void {
    const scraped = seriesOf(scrape, (name) => this.selected.has(name));
    this.store.append(
      "scrape",
      atMs,
      scraped.map(({ name, labels, value }) => ({
        labels: withLabels({ [NAME]: name }, Object.fromEntries(labels)),
        value,
      })),
    );
    for (const state of this.states) {
      const { rule, active } = state;
      if (atMs % rule.intervalMs !== 0) continue;
      try {
        const result = labelled(rule, rule.query.evaluate(this.store, atMs));
        if (rule.kind === "record") this.store.append(rule, atMs, [...result.values()]);
        else this.updateAlerts(rule, active, atMs, result);
      } catch (error) {
        if (!(error instanceof RuleError)) throw error;
        state.error = `at ${atMs / 1_000} s: ${error.message}`;
      }
    }
  }

  statuses(): readonly RuleStatus[] {
    return this.states.map(({ rule, active, error }) => {
      const firing = [...active.values()].filter(({ fired }) => fired !== undefined).length;
      const missingMetrics = rule.query.metrics.filter((name) => this.store.named(name).length === 0);
      return { rule, pending: active.size - firing, firing, error, missingMetrics };
    });
  }

  private updateAlerts(
    rule: Rule,
    active: Map<string, Active>,
    atMs: number,
    result: ReadonlyMap<string, Labelled>,
  ): void {
    for (const [key, alert] of active) {
      alert.goneSinceMs = result.has(key) ? undefined : (alert.goneSinceMs ?? atMs);
      if (alert.goneSinceMs === undefined) continue;
      if (alert.fired !== undefined && atMs - alert.goneSinceMs < rule.keepFiringForMs) continue;
      if (alert.fired !== undefined) alert.fired.resolvedAtS = atMs / 1_000;
      active.delete(key);
    }
    for (const [key, { labels, value, source }] of result) {
      const alert = active.get(key) ?? { sinceMs: atMs };
      active.set(key, alert);
      if (alert.fired !== undefined || atMs - alert.sinceMs < rule.forMs) continue;
      const times = { pendingAtS: alert.sinceMs / 1_000, firedAtS: atMs / 1_000, resolvedAtS: null };
      alert.fired = {
        alert: rule.name,
        labels,
        annotations: expand(rule.annotations, source),
        value,
        ...times,
      };
      this.history.push(alert.fired);
    }
  }
}

interface Labelled extends Element {
  /** As the expression gave it; templates read this. */
  readonly source: Element;
}

function labelled(rule: Rule, vector: Vector): ReadonlyMap<string, Labelled> {
  const result = new Map<string, Labelled>();
  for (const source of vector) {
    const added =
      rule.kind === "record" ? { ...rule.labels, [NAME]: rule.name } : expand(rule.labels, source);
    const labels = withLabels(without(source.labels, NAME), added);
    result.set(keyOf(labels), { labels, value: source.value, source });
  }
  if (result.size < vector.length) throw new RuleError("several series of the result have the same labels");
  return result;
}

function expand(templates: Labels, { labels, value }: Element): Labels {
  const fill = (text: string): string =>
    text.replace(TEMPLATE, (_all, name?: string) =>
      name === undefined ? String(value) : labelOf(labels, name),
    );
  return Object.fromEntries(Object.entries(templates).map(([name, text]) => [name, fill(text)]));
}
