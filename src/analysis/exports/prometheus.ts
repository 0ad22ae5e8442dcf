/**
 * The metrics as a Prometheus scrape (text format 0.0.4). With base units it also passes the lint of `promtool check metrics`.
 * There are no timestamps: virtual time is a gauge of its own.
 *
 * Invariant: one HELP and one TYPE line per name, its series right below, names in order of their first appearance.
 */

import type { Run } from "../run/run.ts";
import type { Naming } from "./prometheus-names.ts";
import { scrape, seriesOf } from "./scrape.ts";

export function writePrometheus({ world }: Run, naming: Naming): string {
  const families = new Map<string, string[]>();
  for (const { metric, name, labels, value } of seriesOf(scrape(world, naming))) {
    const lines = families.get(metric.name) ?? [
      `# HELP ${metric.name} ${escapeText(metric.help)}`,
      `# TYPE ${metric.name} ${metric.type}`,
    ];
    families.set(metric.name, lines);
    const pairs = labels.map(([label, text]) => `${label}="${escapeText(text).replaceAll('"', '\\"')}"`);
    lines.push(`${name}${pairs.length === 0 ? "" : `{${pairs.join(",")}}`} ${value}`);
  }
  return `${[...families.values()].flat().join("\n")}\n`;
}

function escapeText(text: string): string {
  return text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
}
