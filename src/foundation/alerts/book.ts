/**
 * Alert state as pure data: open alerts, recent history and silences.
 *
 * Invariants
 * - A rule has at most one open alert per subject.
 * - Every raised alert is open or was resolved once: `raised = resolved + open`.
 * - Missing data does not resolve an alert. It closes when the value recovers or its subject is gone.
 * - A silence suppresses new alerts until it expires; a condition that lasts longer fires then.
 */

import { type AlertRule, isTrouble } from "./rule.ts";
import { keyOf, type Watch } from "./watch.ts";

export type Alert = {
  readonly rule: string;
  readonly subject: string;
  /** When the rule's condition began to hold, and when the alert was raised. */
  readonly sinceUs: number;
  readonly raisedUs: number;
  /** The value and the threshold when the alert was raised. */
  readonly value: number;
  readonly threshold: number;
};

export type ResolvedAlert = Alert & { readonly resolvedUs: number };

export type Silence = { readonly rule: string; readonly subject: string; readonly untilUs: number };

export type AlertBook = {
  /** Oldest first. */
  readonly open: readonly Alert[];
  /** Newest first, at most `LATELY_MAX` unless the source says otherwise. */
  readonly lately: readonly ResolvedAlert[];
  readonly silences: readonly Silence[];
  readonly raised: number;
  readonly resolved: number;
};

export const EMPTY_BOOK: AlertBook = { open: [], lately: [], silences: [], raised: 0, resolved: 0 };

export const LATELY_MAX = 8;

export type Judged = {
  readonly book: AlertBook;
  readonly watches: readonly Watch[];
  readonly raised: readonly Alert[];
  readonly resolved: readonly ResolvedAlert[];
};

/** Raises and resolves alerts according to the current values of the watches. */
// biome-ignore lint/complexity/useMaxParams: the last one is an optional limit
export function judge(
  rules: readonly AlertRule[],
  book: AlertBook,
  looked: readonly Watch[],
  nowUs: number,
  historyMax = LATELY_MAX,
): Judged {
  const ruleOf = new Map(rules.map((rule) => [rule.id, rule]));
  const openKeys = new Set(book.open.map(keyOf));
  const silences = book.silences.filter(({ untilUs }) => untilUs > nowUs);
  const silent = new Set(silences.map(keyOf));
  const watches = looked.map((watch) => {
    const rule = ruleOf.get(watch.rule);
    return rule === undefined ? watch : judged(watch, rule, openKeys.has(keyOf(watch)), nowUs);
  });
  const byKey = new Map(watches.map((watch) => [keyOf(watch), watch]));
  const isOver = (alert: Alert): boolean => (byKey.get(keyOf(alert))?.sinceUs ?? null) === null;
  const resolved = book.open.filter(isOver).map((alert) => ({ ...alert, resolvedUs: nowUs }));
  const raised = watches.flatMap((watch): readonly Alert[] => {
    const { rule: id, subject, value, sinceUs } = watch;
    const { threshold, forUs } = ruleOf.get(id) ?? { threshold: 0, forUs: Number.POSITIVE_INFINITY };
    const key = keyOf(watch);
    if (value === null || sinceUs === null || nowUs - sinceUs < forUs) return [];
    if (openKeys.has(key) || silent.has(key)) return [];
    return [{ rule: id, subject, sinceUs, raisedUs: nowUs, value, threshold }];
  });
  const next: AlertBook = {
    open: [...book.open.filter((alert) => !isOver(alert)), ...raised],
    lately: [...resolved.toReversed(), ...book.lately].slice(0, historyMax),
    silences,
    raised: book.raised + raised.length,
    resolved: book.resolved + resolved.length,
  };
  return { book: next, watches, raised, resolved };
}

/** Updates the time since which the watch has been in breach. */
function judged(watch: Watch, rule: AlertRule, isOpen: boolean, nowUs: number): Watch {
  const { value, sinceUs } = watch;
  if (value === null) return isOpen ? { ...watch, sinceUs: sinceUs ?? nowUs } : watch;
  return { ...watch, sinceUs: isTrouble(rule, value, isOpen) ? (sinceUs ?? nowUs) : null };
}

/** Suppresses new alerts for a rule and subject until the given time. A time in the past ends the silence. */
export function silenced(book: AlertBook, silence: Silence): AlertBook {
  const { open, lately, raised, resolved } = book;
  const others = book.silences.filter((other) => keyOf(other) !== keyOf(silence));
  return { open, lately, silences: [...others, silence], raised, resolved };
}
