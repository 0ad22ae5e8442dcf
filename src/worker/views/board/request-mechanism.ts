/** The sentences of Why? that hold for any service with clients. */

import { failedShareOf } from "#analysis/cluster/picture-data.ts";
import type { TrafficSecond } from "#analysis/cluster/traffic.ts";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { formatCount } from "#analysis/figures/numbers.ts";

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

/** The requests of one second. It names those that ended, because the share of failures is taken of them. */
export function flowText({ atS, sent, succeeded, failed }: TrafficSecond): string {
  const arrived = `In the second up to ${atS} s, ${formatCount(sent)} requests arrived`;
  const served = `${formatCount(succeeded)} were served`;
  const earlier = succeeded + failed > sent ? " Some of them had arrived earlier." : "";
  return failed === 0
    ? `${arrived} and ${served}.${earlier}`
    : `${arrived}. Of the ${formatCount(succeeded + failed)} that ended, ${served} and ${formatCount(failed)} failed.${earlier}`;
}
