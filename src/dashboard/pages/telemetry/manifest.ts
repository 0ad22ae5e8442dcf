/** The tabs of the Telemetry page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "telemetry",
    title: "Telemetry",
    hint: "Metrics of the run, one sample per virtual second",
    keywords: ["metrics", "charts", "latency", "Prometheus"],
    key: "5",
    page: "Telemetry",
    position: 2,
    linkedParams: ["range", "add", "hide", "split"],
  },
  {
    id: "services",
    title: "Services",
    needs: ["platform"],
    hint: "The health of every service on every node",
    keywords: ["health", "ConfigServer", "EventStore", "dependencies", "reset the configuration", "settings"],
    page: "Telemetry",
    position: 3,
  },
  {
    id: "alerts",
    title: "Alerts",
    needs: ["platform"],
    hint: "Service-level objectives, alerts, and your own Prometheus rules",
    keywords: [
      "objectives",
      "SLO",
      "alarm",
      "firing",
      "threshold",
      "PromQL",
      "Prometheus rules",
      "service-level objectives",
      "service level",
      "burn rate",
      "error budget",
    ],
    page: "Telemetry",
    position: 4,
  },
];
