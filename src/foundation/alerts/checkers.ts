/** A1, A2: no duplicate alerts, and no lost ones. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { serverRule, serviceChanges } from "../checkers/index.ts";
import { ALERTS, type AlertsState, readAlerts } from "./alerts-state.ts";
import { keyOf } from "./watch.ts";

const servers = serviceChanges(ALERTS, readAlerts);

const calledOnce = serverRule<AlertsState>(
  {
    id: "alerts_called_once",
    title: "Alert deduplication: at most one alert is firing per rule and subject.",
    source: "Deduplication (Prometheus Alertmanager)",
    appliesTo: ({ book }) => book.raised > 0,
  },
  servers,
  (_before, { book }) => {
    const keys = book.open.map(keyOf);
    const again = keys.find((key, i) => keys.indexOf(key) < i);
    return again === undefined ? undefined : `${again} is firing more than once`;
  },
);

const accountedFor = serverRule<AlertsState>(
  {
    id: "alerts_accounted_for",
    title: "Alert lifecycle: every raised alert is still firing or was resolved exactly once.",
    source: "Deduplication (Prometheus Alertmanager)",
    appliesTo: ({ book }) => book.raised > 0,
  },
  servers,
  (_before, { book: { raised, resolved, open } }) =>
    raised === resolved + open.length
      ? undefined
      : `${raised} alerts were raised, ${resolved} resolved, and ${open.length} are firing`,
);

export const ALERT_CHECKERS: readonly Checker[] = [calledOnce, accountedFor];
