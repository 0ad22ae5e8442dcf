/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "alerts",
  title: "Alerts and incidents",
  scenarios: [
    {
      id: "wake-me",
      title: "Alert rules and false alarms",
      subtitle: "Wake me when it matters",
      chapter: "time",
      summary:
        "Servers slow down without reporting errors. Compare alert rules by detection time and false alarms.",
      question: "Which alert rule catches slow servers without raising false alarms?",
      keywords: ["alert", "threshold", "p99", "tail latency", "monitoring", "false positive"],
      position: 120,
      mainParameters: ["windowS", "illEveryS", "illForS"],
      defaultSpeed: 20,
      opensWith: "alarms",
    },
    {
      id: "on-call",
      title: "Incident diagnosis",
      subtitle: "On call",
      variantOf: "wake-me",
      summary:
        "A dispatcher and four servers run normally until latency rises. Use the telemetry to find the fault and the affected server.",
      question: "If one of four servers stops answering, how does that show in the monitoring?",
      keywords: ["incident", "root cause", "on-call", "troubleshooting", "SRE"],
      position: 130,
      defaultSpeed: 5,
      opensWith: "alarms",
    },
  ],
  pages: [{ id: "alarms", title: "Alarms", hint: "What went wrong, and which alerts it raised" }],
} as const satisfies FolderManifest;
