/** The platform's alert rules as a Prometheus rules file. */

import type { AlertRule } from "#foundation/alerts/index.ts";
import { ALERT_RULES } from "./alert-rules.ts";

export const RULES_FILE_NAME = "mabeam-platform.rules.yml";

function ruleText({ id, title, threshold, forUs, slackPercent }: AlertRule): string {
  const name = id.replace(/(?:^|_)(\w)/g, (_all, letter: string) => letter.toUpperCase());
  const level = `mabeam_health_condition{condition="${id}"}`;
  // PromQL has no hysteresis. The level counts the last 10 s, so it takes about that long to fall to the lower threshold.
  const keeps = slackPercent > 0 ? ["keep_firing_for: 5s"] : [];
  const fields = [
    `expr: max by (subject) (${level}) > ${threshold}`,
    ...(forUs > 0 ? [`for: ${forUs / 1e6}s`] : []),
    ...keeps,
  ];
  const lines = [...fields, "annotations:", `  summary: "${title}: {{ $labels.subject }}"`];
  return [`      - alert: ${name}`, ...lines.map((line) => `        ${line}`)].join("\n");
}

export const PROMETHEUS_RULES: string = `groups:
  - name: mabeam_platform
    interval: 1s
    rules:
${ALERT_RULES.map(ruleText).join("\n")}
`;
