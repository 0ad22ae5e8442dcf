/**
 * The gen_server "alerts": evaluates rules over its node's metrics periodically, and at once when `ring` reports a threshold
 * crossing. It sends `["alert_raised", alert]` and `["alert_resolved", alert]` to the pager without waiting.
 *
 * Invariants
 * - Measured processes never block on it: it reads the table that they write.
 * - A restart pages nobody twice: its source also stores the alerts and thresholds.
 * - A threshold change affects one rule, from the next evaluation on.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, noreply, started } from "#beam/otp/index.ts";
import { record } from "../telemetry/index.ts";
import { ALERTS, type AlertsPlan, type AlertsState } from "./alerts-state.ts";
import { hangBells } from "./bell.ts";
import { type Alert, type AlertBook, EMPTY_BOOK, type Judged, judge, silenced } from "./book.ts";
import { CALLS_AGAIN, DROPS_ALERTS } from "./bugs.ts";
import { type AlertRule, checkRules } from "./rule.ts";
import { type AlertsSource, metricsSource } from "./source.ts";
import { beginAt, lookAt } from "./watch.ts";

/** The alert server over the values of this source. */
export function createAlertsModule(source: AlertsSource): Module {
  return defineServer<AlertsState>(ALERTS, {
    init(ctx, { rules, everyUs, pager }: AlertsPlan) {
      checkRules(rules);
      const { rules: known, book } = source.load(ctx) ?? { rules, book: EMPTY_BOOK };
      const lastUs = ctx.now();
      const watches = beginAt(known, { nowUs: lastUs, series: source.series(ctx, book.open) });
      ctx.sendAfter(everyUs, ctx.self, "look");
      hangBells(ctx, known, book.open);
      return started({ rules: known, everyUs, pager, book, watches, lastUs });
    },
    handleCast(ctx, message: Term, state) {
      return noreply(isTagged(message, "bell") ? looked(ctx, source, state, false) : state);
    },
    handleInfo(ctx, message, state) {
      if (message === "look") {
        ctx.sendAfter(state.everyUs, ctx.self, "look");
        return noreply(looked(ctx, source, state, true));
      }
      if (isTagged(message, "set_threshold")) return noreply(withThreshold(ctx, source, state, message));
      if (isTagged(message, "silence_alert")) return noreply(withSilence(ctx, source, state, message));
      return noreply(state);
    },
  });
}

/**
 * The alert server over the metrics of its node. A rule cannot fire until its window is full, so it is blind for one window
 * after a start. If telemetry and this server crash together, the thresholds revert to their configured values.
 */
export const alertsModule: Module = createAlertsModule(metricsSource);

function looked(ctx: Context, source: AlertsSource, state: AlertsState, isRegular: boolean): AlertsState {
  const { rules, everyUs, pager, lastUs } = state;
  const nowUs = ctx.now();
  const series = source.series(ctx, state.book.open);
  const watches = lookAt(rules, state.watches, { nowUs, lastUs, isRegular, series });
  const judged = spoilt(ctx, state.book, judge(rules, state.book, watches, nowUs, source.historyMax));
  for (const alert of judged.raised) tellRaised(ctx, state, alert);
  for (const alert of judged.resolved) {
    const { rule, subject, raisedUs, resolvedUs } = alert;
    const title = titleOf(rules, rule);
    record(ctx, "alerts.resolved", { rule, subject, title, lastedUs: resolvedUs - raisedUs });
    page(ctx, pager, ["alert_resolved", alert]);
  }
  const isNews = judged.raised.length + judged.resolved.length > 0;
  if (isNews) source.keep(ctx, { rules, book: judged.book });
  else if (judged.book.open.length > 0) source.whileFiring?.(ctx, { rules, book: judged.book });
  if (isNews || isRegular) hangBells(ctx, rules, judged.book.open);
  const { book } = judged;
  return { rules, everyUs, pager, book, watches: judged.watches, lastUs: isRegular ? nowUs : lastUs };
}

function tellRaised(ctx: Context, { rules, pager }: AlertsState, alert: Alert): void {
  const { rule: id, subject, value, threshold, sinceUs, raisedUs } = alert;
  const rule = rules.find((one) => one.id === id);
  record(ctx, "alerts.raised", {
    rule: id,
    subject,
    title: rule?.title ?? id,
    unit: rule?.unit ?? "",
    when: rule?.when ?? "above",
    value,
    threshold,
    lastedUs: raisedUs - sinceUs,
  });
  page(ctx, pager, ["alert_raised", alert]);
}

/** If the pager process is down, the alert is only emitted as an event. */
function page(ctx: Context, pager: string | null, message: Term): void {
  const pid = pager === null ? undefined : ctx.whereis(pager);
  if (pid !== undefined) ctx.send(pid, message);
}

/** Applies the active seeded bugs, if any, to the result of an evaluation. */
function spoilt(ctx: Context, before: AlertBook, judged: Judged): Judged {
  const { book } = judged;
  if (ctx.hasDefect(CALLS_AGAIN)) {
    const again = before.open.filter((alert) => book.open.includes(alert));
    const open = [...book.open, ...again];
    return { ...judged, raised: [...judged.raised, ...again], book: { ...book, open } };
  }
  if (ctx.hasDefect(DROPS_ALERTS))
    return { ...judged, resolved: [], book: { ...book, resolved: before.resolved } };
  return judged;
}

function withThreshold(
  ctx: Context,
  source: AlertsSource,
  state: AlertsState,
  message: readonly Term[],
): AlertsState {
  const { rule: id, threshold } = message[1] as Readonly<Record<string, Term>>;
  const rule = state.rules.find((one) => one.id === id);
  if (rule === undefined || typeof threshold !== "number" || !Number.isFinite(threshold)) return state;
  const rules = state.rules.map((one) => (one === rule ? { ...one, threshold } : one));
  record(ctx, "alerts.threshold_changed", { rule: rule.id, title: rule.title, unit: rule.unit, threshold });
  source.keep(ctx, { rules, book: state.book });
  hangBells(ctx, rules, state.book.open);
  return { ...state, rules };
}

function withSilence(
  ctx: Context,
  source: AlertsSource,
  state: AlertsState,
  message: readonly Term[],
): AlertsState {
  const { rule: id, subject, seconds } = message[1] as Readonly<Record<string, Term>>;
  const rule = state.rules.find((one) => one.id === id);
  if (rule === undefined || typeof subject !== "string" || typeof seconds !== "number") return state;
  const silentUs = Math.round(seconds * SECOND_US);
  const silence = { rule: rule.id, subject, untilUs: ctx.now() + silentUs };
  const book = silenced(state.book, silence);
  record(ctx, "alerts.silenced", { rule: rule.id, subject, title: rule.title, silentUs });
  source.keep(ctx, { rules: state.rules, book });
  return { ...state, book };
}

function titleOf(rules: readonly AlertRule[], id: string): string {
  return rules.find((rule) => rule.id === id)?.title ?? id;
}

/** The alert server's child spec. It belongs under the node's root supervisor, after telemetry. */
export function alertsChild(plan: AlertsPlan): ChildSpec {
  return { id: ALERTS, start: ["gen_server", "start_link", [ALERTS, plan, { name: ALERTS, costUs: 0 }]] };
}
