/** The open run beside the same run without tuning, with what tuning has gained and cost. */

import { memo, type ReactNode, useEffect } from "react";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { differenceStore, type Untuned } from "../../../../web/compare/untuned-store.ts";
import type { OverviewChart } from "../../view/overview-chart.ts";
import { CurveChart, curvesOf } from "./curve-chart.tsx";
import { type Difference, differencesText, subjectDifferences, trafficDifferences } from "./differences.ts";
import { TrafficChart } from "./traffic-chart.tsx";
import "./comparison.css";

interface ComparisonProps {
  readonly chart: OverviewChart;
  readonly untuned: Untuned;
  readonly playing: boolean;
  /** The button that closes it. */
  readonly toggle: ReactNode;
}

/** While the run plays, the copy is often a step or two behind. A paused moment has one result, so it waits for the copy. */
const LAG_MAX_S = 3;
const VERDICTS = { gain: "Gain", cost: "Cost", same: "Similar" } as const;

export const Comparison = memo(function Comparison({
  chart,
  untuned: { curves: other, problem },
  playing,
  toggle,
}: ComparisonProps): ReactNode {
  const { subject, traffic, spanS, hasOwnChange } = chart;
  const reachedS = Math.floor((other?.atUs ?? 0) / 1_000_000);
  const isBehind =
    other === null || spanS[1] - reachedS > (playing ? LAG_MAX_S : 1) || (!playing && !other.isThere);
  const curves = curvesOf(subject, { untuned: other });
  const [own, others] = [traffic?.seconds ?? [], other?.clients ?? []];
  const differences = subjectDifferences(curves, trafficDifferences(own, others, traffic?.objectiveMs ?? 0));
  const sentence = isBehind ? null : differencesText(differences);
  useEffect(() => {
    differenceStore.setState(sentence, true);
    return () => differenceStore.setState(null, true);
  }, [sentence]);
  const note = isBehind
    ? `Replaying the same run without tuning: at ${reachedS} s…`
    : "Nothing has been measured yet.";
  return (
    <section className="part-card comparison" aria-label="Comparison">
      <header>
        <h3>{curves?.title ?? "What tuning changed"}</h3>
        <span className="part-hint">{hasOwnChange ? "Your own changes are in both runs." : ""}</span>
        {toggle}
      </header>
      {isBehind || differences.length === 0 ? (
        <p className="comparison-note">
          {problem === null ? note : `The run without tuning has failed: ${problem}`}
        </p>
      ) : (
        <Differences differences={differences} />
      )}
      <div className="comparison-charts">
        {curves ? (
          <CurveChart {...{ curves, spanS }} />
        ) : (
          <TrafficPair runs={{ "With tuning": own, "Without tuning": others }} spanS={spanS} />
        )}
      </div>
    </section>
  );
});

function Differences({ differences }: { readonly differences: readonly Difference[] }): ReactNode {
  return (
    <ul className="comparison-differences" aria-label="Gain and cost of tuning">
      {differences.map(({ name, verdict, tuned, untuned }) => (
        <li key={name} data-verdict={verdict}>
          <p>
            <b>{VERDICTS[verdict]}</b> <span>{name}</span>
          </p>{" "}
          <p>
            <strong>{tuned}</strong> <span>{tuned === untuned ? "in both" : `instead of ${untuned}`}</span>
          </p>
        </li>
      ))}
    </ul>
  );
}

function TrafficPair({
  runs,
  spanS,
}: Pick<OverviewChart, "spanS"> & {
  readonly runs: Readonly<Record<string, readonly TrafficSecond[]>>;
}): ReactNode {
  const topMin = Math.max(
    1,
    ...Object.values(runs)
      .flat()
      .map(({ sent, succeeded, failed, capacity }) => Math.max(sent, failed, capacity ?? succeeded)),
  );
  return Object.entries(runs).map(([label, seconds]) => (
    <div key={label}>
      <h3>
        {label} <small>requests a second</small>
      </h3>
      <TrafficChart {...{ label, seconds, spanS, topMin }} />
    </div>
  ));
}
