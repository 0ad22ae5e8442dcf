/** The figures of a user's own team, the built-in tuner and no tuning, over the seconds that all three runs have covered. */

import { findMeanMs } from "../../../../analysis/cluster/mean-latency.ts";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { formatCount, formatLatency } from "../../../../analysis/figures/numbers.ts";
import { CONTENDER_TITLES, CONTENDERS, describeVerdict } from "../../../../analysis/tuning/team-verdict.ts";
import type { UntunedCurves } from "../../../../host/compare-protocol.ts";
import { lostUntil } from "./differences.ts";
import type { RunColumn } from "./run-columns.tsx";

export const ROWS = [
  ["Late or failed requests", formatCount],
  ["Mean response time", formatLatency],
] as const;

const HINTS = {
  team: "Your code proposes and votes",
  builtIn: "Trials for the lowest mean response time",
  untuned: "Your agents' proposals are refused",
} as const;

/** Without `others`, which are still being computed, there are no figures and no verdict. */
export function compareThreeRuns(
  own: readonly TrafficSecond[],
  others: UntunedCurves | null,
): { readonly columns: readonly RunColumn[]; readonly verdict: string | null } {
  const runs = { team: own, builtIn: others?.builtInClients ?? [], untuned: others?.clients ?? [] };
  const fromS = Math.max(...Object.values(runs).map((seconds) => seconds[0]?.atS ?? 0));
  const toS = Math.min(...Object.values(runs).map((seconds) => seconds.at(-1)?.atS ?? 0));
  const shared = (seconds: readonly TrafficSecond[]) =>
    seconds.filter(({ atS }) => atS >= fromS && atS <= toS);
  const lostIn = (seconds: readonly TrafficSecond[]): number => lostUntil(shared(seconds), toS);
  return {
    columns: CONTENDERS.map((id) => ({
      title: CONTENDER_TITLES[id],
      hint: HINTS[id],
      seconds: runs[id],
      costs: others ? [lostIn(runs[id]), findMeanMs(shared(runs[id]))] : undefined,
    })),
    verdict:
      others &&
      describeVerdict({ team: lostIn(own), builtIn: lostIn(runs.builtIn), untuned: lostIn(runs.untuned) }),
  };
}
