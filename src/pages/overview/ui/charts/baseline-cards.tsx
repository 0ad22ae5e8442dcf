/** The open run between two baselines, with the same three figures and the same chart for each. The demo ends on it. */

import { type ReactNode, useEffect, useMemo } from "react";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { formatCount, formatLatency } from "../../../../analysis/figures/numbers.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import { differenceStore } from "../../../../web/compare/untuned-store.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useAssigns } from "../../../../web/state/hooks.ts";
import { baselineCostsStore } from "../../../shared/ui/baseline-costs.ts";
import { FIXED_SIZES, findBestRun, listBaselines, measureCost } from "../../../shared/view/baselines.ts";
import type { OverviewChart } from "../../view/overview-chart.ts";
import { openSpecOf } from "../challenge/commands.ts";
import { useMeasuredTraffic } from "../use-measured-traffic.ts";
import { RunColumns } from "./run-columns.tsx";

const FIGURES = [
  ["failed", "Failed requests", formatCount],
  ["late", "Late answers", formatCount],
  ["normalMs", "Mean latency at normal traffic", formatLatency],
] as const;

export function BaselineCards({ chart: { traffic, spanS } }: { readonly chart: OverviewChart }): ReactNode {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  const run = useMemo(() => inputs && openSpecOf(session), [session, inputs]);
  const own = traffic?.seconds ?? [];
  const endUs = (own.at(-1)?.atS ?? 0) * SECOND_US;
  const { runs, isThere, problem } = useMeasuredTraffic(run && listBaselines(run), endUs);
  const costOf = (seconds: readonly TrafficSecond[]) => measureCost(seconds, { inputs: inputs ?? [] });
  const [untuned = [], ...fixed] = runs;
  const best = findBestRun(fixed.map(costOf));
  const { maxBatchSize }: { readonly maxBatchSize?: unknown } = run?.parameters ?? {};
  const columns = (
    [
      ["No tuning", `A batch size of ${maxBatchSize} throughout`, untuned],
      ["The agents", "They did not know that a surge was coming", own],
      [
        "Best fixed batch size",
        isThere ? `${FIXED_SIZES[best]}, chosen with hindsight` : "Trying fixed sizes…",
        fixed[best] ?? [],
      ],
    ] as const
  ).map(([title, hint, seconds]) => ({ title, hint, seconds, cost: costOf(seconds) }));
  const spoken = columns.map(
    ({ title, cost }) =>
      `${title}: ${FIGURES.map(([id, name, format]) => `${name} ${format(cost[id])}`).join(", ")}.`,
  );
  const sentence = isThere ? spoken.join(" ") : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the sentence has every figure of the costs.
  useEffect(() => {
    if (sentence === null) return undefined;
    differenceStore.setState(sentence, true);
    baselineCostsStore.setState(
      { untuned: costOf(untuned), agents: costOf(own), fixed: costOf(fixed[best] ?? []) },
      true,
    );
    return () => {
      differenceStore.setState(null, true);
      baselineCostsStore.setState(null, true);
    };
  }, [sentence]);
  if (problem !== undefined) return <p role="alert">{`The other runs have failed: ${problem}`}</p>;
  return (
    <section className="baselines" aria-label="Comparison" aria-busy={!isThere}>
      <RunColumns
        rows={FIGURES.map(([, name, format]) => [name, format])}
        columns={columns.map(({ cost, ...column }) => ({
          ...column,
          costs: isThere || column.seconds === own ? FIGURES.map(([id]) => cost[id]) : undefined,
        }))}
        spanS={spanS}
      />
    </section>
  );
}
