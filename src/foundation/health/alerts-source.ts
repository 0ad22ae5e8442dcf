/**
 * Feeds the alert server from the health monitor instead of telemetry, so that alerts work while telemetry is down, and
 * keeps its history on disk, so that it survives a crash of the node.
 */

import { type Context, getDoubleWritten, isDamaged, type Node } from "#beam/kernel/index.ts";
import {
  type Alert,
  type AlertBook,
  type AlertsSource,
  type KeptAlerts,
  readAlertServers,
} from "../alerts/index.ts";
import { isFlagOff } from "../feature-flags/index.ts";
import { type Condition, tryPersist } from "../service/index.ts";
import { CONDITIONS_ROW, HEALTH_MONITOR, type PublishedConditions } from "./health-state.ts";

const DISK_KEY = "alerts";
const HISTORY_MAX = 100;

type Saved = KeptAlerts & { readonly savedUs: number; readonly incarnation: number };

function save(ctx: Context, kept: KeptAlerts): void {
  const saved: Saved = { ...kept, savedUs: ctx.now(), incarnation: ctx.nodeIncarnation };
  tryPersist(ctx, DISK_KEY, saved);
}

export const healthAlertsSource: AlertsSource = {
  historyMax: HISTORY_MAX,
  series: (ctx, open) =>
    currentConditions(ctx, open).map(({ rule, subject, value }) => ({
      metric: rule,
      labels: { subject },
      value,
      count: 1,
      histogram: undefined,
      updatedUs: ctx.now(),
    })),
  load(ctx) {
    const saved = getDoubleWritten(ctx, DISK_KEY) as Saved | undefined;
    if (saved === undefined || saved.incarnation === ctx.nodeIncarnation) return saved;
    return { rules: saved.rules, book: closedByCrash(saved) };
  },
  keep: save,
  // If the node crashes, the last save tells until when its alerts were firing.
  whileFiring: save,
};

function currentConditions(ctx: Context, open: readonly Alert[]): readonly Condition[] {
  if (isFlagOff(ctx, "alerting")) return [];
  const published = ctx.tableExists(HEALTH_MONITOR)
    ? (ctx.tableGet(HEALTH_MONITOR, CONDITIONS_ROW) as PublishedConditions | undefined)
    : undefined;
  if (published === undefined) return open;
  const fresh = freshConditions(published, ctx.nodeName, ctx.now());
  if (published.isComplete && fresh === published.conditions) return fresh;
  const isKnown = (alert: Alert): boolean =>
    fresh.some(({ rule, subject }) => rule === alert.rule && subject === alert.subject);
  return [...fresh, ...open.filter((alert) => !isKnown(alert))];
}

/** A monitor that has stopped publishing is itself the trouble. */
function freshConditions(published: PublishedConditions, node: string, nowUs: number): readonly Condition[] {
  const isStale = nowUs > published.expiresUs;
  return isStale ? [{ rule: "service_unhealthy", subject: node, value: 1 }] : published.conditions;
}

/** What the node's health monitor finds wrong now; nothing where there is none. */
export function readConditions(node: Node, nowUs: number): readonly Condition[] {
  const published = node.up ? node.tables.get(HEALTH_MONITOR)?.rows.get(CONDITIONS_ROW) : undefined;
  return published === undefined ? [] : freshConditions(published as PublishedConditions, node.name, nowUs);
}

function closedByCrash({ book, savedUs }: Saved): AlertBook {
  const closed = book.open.map((alert) => ({ ...alert, resolvedUs: savedUs }));
  const lately = [...closed, ...book.lately].slice(0, HISTORY_MAX);
  return { ...book, open: [], lately, resolved: book.resolved + closed.length };
}

/** The alerts of a node: from its server, or from its disk while that is down. */
export function readAlertBook(node: Node): AlertBook | undefined {
  const [server] = readAlertServers([node]);
  if (server !== undefined) return server.book;
  const saved = node.disk.get(DISK_KEY);
  if (saved === undefined || isDamaged(saved)) return undefined;
  const isRunning = node.up && (saved as Saved).incarnation === node.incarnation;
  return isRunning ? (saved as Saved).book : closedByCrash(saved as Saved);
}
