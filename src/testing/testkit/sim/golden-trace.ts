/** A run's hash at every second, with an excerpt that a reviewer can read: the first event of each kind. */

import { createHash } from "node:crypto";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { formatTerm } from "#beam/kernel/index.ts";

export function goldenTrace(run: Run, settings: string, seconds: number): string {
  const { scenario, seed } = run.world;
  const lines = [
    `${scenario.id}, seed ${seed}, ${settings}: the first domain event of each kind, and hashes`,
    "",
  ];
  const seen = new Set<string>();
  // Covers the events that the excerpt leaves out.
  const digest = createHash("sha256");
  run.onDomainEvent = ({ atUs, node, name, data }) => {
    const line = `${(atUs / SECOND_US).toFixed(6)}  n${node + 1}  ${name.padEnd(28)} ${formatTerm(data, 140)}`;
    digest.update(line);
    if (!seen.has(name)) lines.push(line);
    seen.add(name);
  };
  run.hashesSeconds = true;
  for (let second = 1; second <= seconds; second++) {
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    const domain = `${run.domain.count} domain events ${digest.copy().digest("hex").slice(0, 8)}`;
    lines.push(`${second}.000000  ──  hash ${run.hash}  ${run.world.events} events, ${domain}`);
  }
  return `${lines.join("\n")}\n`;
}
