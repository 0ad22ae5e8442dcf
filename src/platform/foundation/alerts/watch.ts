/** A watch is one rule applied to one subject: its window of readings and the resulting value. */

import type { Series } from "../telemetry/index.ts";
import { type AlertRule, subjectOf } from "./rule.ts";
import { nothingBy, readWindow, type Total, together, totalOf, withinWindow } from "./window.ts";

/** One subject of one rule. */
export type Watch = {
  readonly rule: string;
  readonly subject: string;
  /** Null while the window is empty or incomplete. */
  readonly value: number | null;
  /** When the current breach began; null if there is none. */
  readonly sinceUs: number | null;
  readonly past: readonly Total[];
};

export type Moment = {
  readonly nowUs: number;
  /** Time of the previous evaluation. A series that did not exist then is taken to have been zero. */
  readonly lastUs: number;
  /** False for an evaluation between the periodic ones, which reads the window but stores no reading. */
  readonly isRegular: boolean;
  readonly series: readonly Series[];
};

/** Updates the watches from the current metrics. A watch is dropped when its series is gone. */
export function lookAt(
  rules: readonly AlertRule[],
  watches: readonly Watch[],
  moment: Moment,
): readonly Watch[] {
  const known = new Map(watches.map((watch) => [keyOf(watch), watch]));
  return rules.flatMap((rule) =>
    Array.from(totalsOf(rule, moment), ([subject, total]): Watch => {
      const before = known.get(keyOf({ rule: rule.id, subject }));
      const noted = before?.past ?? [nothingBy(moment.lastUs)];
      const window = withinWindow(noted, total, rule.windowUs);
      const past = moment.isRegular ? window : noted;
      return {
        rule: rule.id,
        subject,
        value: readWindow(rule, window),
        sinceUs: before?.sinceUs ?? null,
        past,
      };
    }),
  );
}

/** The initial watches, which ignore everything counted before now. */
export function beginAt(
  rules: readonly AlertRule[],
  moment: Pick<Moment, "nowUs" | "series">,
): readonly Watch[] {
  return rules.flatMap((rule) =>
    Array.from(
      totalsOf(rule, moment),
      ([subject, total]): Watch => ({ rule: rule.id, subject, value: null, sinceUs: null, past: [total] }),
    ),
  );
}

function totalsOf(
  rule: AlertRule,
  { series, nowUs }: Pick<Moment, "nowUs" | "series">,
): ReadonlyMap<string, Total> {
  const totals = new Map<string, Total>();
  for (const one of series) {
    if (one.metric !== rule.metric) continue;
    const subject = subjectOf(rule, one.labels);
    const other = totals.get(subject);
    const total = totalOf(one, nowUs);
    totals.set(subject, other === undefined ? total : together(other, total));
  }
  return totals;
}

/** An alert's identity as one text. */
export function keyOf({ rule, subject }: { readonly rule: string; readonly subject: string }): string {
  return `${rule}/${subject}`;
}
