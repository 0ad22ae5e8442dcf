/** The sentences of Why? that hold for any service with clients. */

import { failedShareOf } from "../../analysis/cluster/picture-data.ts";
import type { TrafficSecond } from "../../analysis/cluster/traffic.ts";
import { FIGURES } from "../../analysis/figures/named-figures.ts";
import { formatCount } from "../../analysis/figures/numbers.ts";
import { listed } from "../../engine/base/index.ts";

export function outcomeText(second: TrafficSecond): string {
  const failed =
    second.failed === 0 ? "no request" : `${FIGURES.failed.format(failedShareOf(second))} of requests`;
  const latency =
    second.p95Ms === null
      ? ""
      : ` and the ${FIGURES.latency.name} was ${FIGURES.latency.format(second.p95Ms)}`;
  return `At ${second.atS} s, ${failed} failed${latency}.`;
}

export function worstFirst(a: TrafficSecond, b: TrafficSecond): number {
  return failedShareOf(b) - failedShareOf(a) || (b.p95Ms ?? 0) - (a.p95Ms ?? 0);
}

/** What became of the requests of one second. */
export function flowText({ atS, sent, succeeded, failed }: TrafficSecond): string {
  const rest = sent - succeeded - failed;
  const arrived = `${formatCount(sent)} requests arrived${rest < 0 ? ` and ${formatCount(-rest)} came from the backlog` : ""}`;
  const ends = [
    `${formatCount(succeeded)} were served`,
    ...(failed > 0 ? [`${formatCount(failed)} failed`] : []),
    ...(rest > 0 ? [`${formatCount(rest)} joined the backlog`] : []),
  ];
  return `In the second up to ${atS} s, ${arrived}: ${listed(ends)}.`;
}
