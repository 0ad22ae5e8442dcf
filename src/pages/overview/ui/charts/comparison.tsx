/** The open run beside the same run without tuning, with what tuning has gained and cost. */

import { memo, type ReactNode, useEffect } from "react";
import type { CounterSeries } from "../../../../analysis/cluster/counters.ts";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { missesText, type ObjectiveCost } from "../../../../analysis/tuning/objective-costs.ts";
import { WITHOUT_BUILT_IN_TUNER } from "../../../../analysis/tuning/team-verdict.ts";
import { isTuningUnhelpful } from "../../../../analysis/tuning/tuning-verdict.ts";
import { sumBy } from "../../../../engine/numeric/index.ts";
import { differenceStore, type Untuned } from "../../../../web/compare/untuned-store.ts";
import { findGoodValues, startSweepOf, useCanSearch } from "../../../../web/measure/open-sweep.ts";
import { type PlainColumn, PlainTable } from "../../../../web/parts/plain-table.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import type { ChartSubject, OverviewChart } from "../../view/overview-chart.ts";
import { CounterChart } from "./counter-chart.tsx";
import { CurveChart, curvesOf } from "./curve-chart.tsx";
import {
  counterDifferences,
  type Difference,
  differencesText,
  lostUntil,
  sharedCosts,
  subjectDifferences,
  trafficDifferences,
  withGoals,
  withObjectives,
} from "./differences.ts";
import { RunColumns } from "./run-columns.tsx";
import { compareThreeRuns, ROWS } from "./three-runs.ts";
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
const VERDICTS = {
  gain: "Gain",
  cost: "Cost",
  same: "Similar",
  equal: "Same",
  kept: "Kept",
  broken: "Broken",
  more: "More",
  fewer: "Fewer",
} as const;

export const Comparison = memo(function Comparison(props: ComparisonProps): ReactNode {
  const { chart, untuned, playing } = props;
  const reachedS = Math.floor((untuned.curves?.atUs ?? 0) / 1_000_000);
  const isBehind =
    untuned.curves === null ||
    chart.spanS[1] - reachedS > (playing ? LAG_MAX_S : 1) ||
    (!playing && !untuned.curves.isThere);
  const Runs =
    chart.hasBuiltInTuner && (untuned.curves === null || untuned.curves.builtInClients) ? ThreeRuns : TwoRuns;
  return <Runs {...props} {...{ reachedS, isBehind }} />;
});

type RunsProps = ComparisonProps & { readonly reachedS: number; readonly isBehind: boolean };

function useQuotedSentence(sentence: string | null): void {
  useEffect(() => {
    differenceStore.setState(sentence, true);
    return () => differenceStore.setState(null, true);
  }, [sentence]);
}

/** A user's own team beside the built-in tuner and no tuning. */
function ThreeRuns({
  chart,
  untuned: { curves, problem },
  toggle,
  reachedS,
  isBehind,
}: RunsProps): ReactNode {
  const { columns, verdict } = compareThreeRuns(chart.traffic?.seconds ?? [], isBehind ? null : curves);
  useQuotedSentence(verdict);
  const note =
    problem === null
      ? `Replaying with the same seed and actions: at ${reachedS} s…`
      : `The other runs have failed: ${problem}`;
  return (
    <section className="three-runs" aria-label="Comparison" aria-busy={isBehind && problem === null}>
      <header>
        <h3 className="three-runs-verdict">{verdict ?? note}</h3>
        {verdict !== null && <SearchOffer chart={chart} other={curves} />}
        {toggle}
      </header>
      <div className="baselines">
        <RunColumns rows={ROWS} columns={columns} spanS={chart.spanS} showsLate />
      </div>
    </section>
  );
}

function TwoRuns({
  chart,
  untuned: { curves: other, problem },
  toggle,
  reachedS,
  isBehind,
}: RunsProps): ReactNode {
  const { subject, traffic, spanS, hasOwnChange } = chart;
  const counters = subject.kind === "counters" ? subject.counters : [];
  const otherCounters = counters.map((one) => ({ ...one, points: other?.objectives[one.id] ?? [] }));
  const curves = curvesOf(subject, { untuned: other });
  const [own, others] = [traffic?.seconds ?? [], other?.clients ?? []];
  const costs = sharedCosts(chart.objectives, other?.outcomes ?? []);
  const ofRequests = withObjectives(
    costs.own,
    [
      ...subjectDifferences(curves, trafficDifferences(own, others, traffic?.objectiveMs ?? 0)),
      ...counterDifferences(counters, otherCounters),
    ],
    traffic ? lostUntil(own, costs.atS) : undefined,
  );
  const charted = subject.kind === "objective" ? subject.objective.id : undefined;
  const differences = withGoals(ofRequests, [chart.goals, other?.goals ?? []], charted);
  useQuotedSentence(isBehind ? null : differencesText(differences));
  const note = isBehind
    ? `Replaying the same run without tuning: at ${reachedS} s…`
    : "Nothing has been measured yet.";
  return (
    <section className="part-card comparison" aria-label="Comparison">
      <header>
        <h3>{curves?.title ?? "What tuning changed"}</h3>
        <span className="part-hint">
          {chart.hasBuiltInTuner
            ? WITHOUT_BUILT_IN_TUNER
            : hasOwnChange
              ? "Your own changes are in both runs."
              : curves?.window}
        </span>
        {!isBehind && <SearchOffer {...{ chart, other }} />}
        <Button onPress={() => startSweepOf(variableOf(subject))}>Try fixed values</Button>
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
        ) : subject.kind === "counters" ? (
          <CounterPair tuned={counters} untuned={otherCounters} spanS={spanS} />
        ) : (
          <TrafficPair
            runs={{ "With tuning": own, "Without tuning": others }}
            spanS={spanS}
            showsLate={traffic?.isOwnService === true}
          />
        )}
      </div>
      {chart.objectives?.builtIn.length !== 0 && (
        <ObjectiveTable costs={isBehind ? [] : [...costs.own, ...costs.builtIn]} />
      )}
    </section>
  );
}

/** The button is there only if tuning did harm or did not help. */
function SearchOffer({
  chart,
  other,
}: {
  readonly chart: OverviewChart;
  readonly other: Untuned["curves"];
}): ReactNode {
  const hasRanges = useRun((run) => "ranges" in run.parameters) === true;
  if (!useCanSearch() || other === null) return null;
  const { own, atS } = sharedCosts(chart.objectives, other.outcomes);
  const seconds = { tuned: chart.traffic?.seconds ?? [], untuned: other.clients };
  const untilS = Math.min(...Object.values(seconds).map((all) => all.at(-1)?.atS ?? atS));
  const badOf = (side: "tuned" | "untuned"): number =>
    chart.traffic ? lostUntil(seconds[side], untilS) : sumBy(own, (cost) => cost[side].bad);
  const isNeeded = isTuningUnhelpful(
    { bad: badOf("tuned"), goals: chart.goals },
    { bad: badOf("untuned"), goals: other.goals },
    hasRanges,
  );
  return isNeeded && <Button onPress={findGoodValues}>Find good values</Button>;
}

/** The traffic belongs to the service's leading variable, which a sweep chooses by itself. */
function variableOf(subject: ChartSubject): string | undefined {
  if (subject.kind === "objective") return subject.objective.id;
  return subject.kind === "score" ? "learning_rate" : undefined;
}

function Differences({ differences }: { readonly differences: readonly Difference[] }): ReactNode {
  return (
    <ul className="comparison-differences" aria-label="Gain and cost of tuning">
      {differences.map(({ name, verdict, tuned, untuned, period }) => (
        <li key={name} data-verdict={verdict}>
          <p>
            <b>{period === undefined ? VERDICTS[verdict] : `${VERDICTS[verdict]} ${period}`}</b>{" "}
            <span>{name}</span>
          </p>{" "}
          <p>
            <strong>{tuned}</strong> <span>{tuned === untuned ? "in both" : `instead of ${untuned}`}</span>
          </p>
        </li>
      ))}
    </ul>
  );
}

const COLUMNS: readonly PlainColumn<ObjectiveCost>[] = [
  { title: "Missed in the whole run", cell: ({ title }) => title },
  { title: "Tuned", cell: ({ tuned }) => missesText(tuned) },
  { title: "Untuned", cell: ({ untuned }) => missesText(untuned) },
];

function ObjectiveTable({ costs }: { readonly costs: readonly ObjectiveCost[] }): ReactNode {
  return (
    <details className="comparison-objectives">
      <summary>All objectives</summary>
      <PlainTable label="Objectives" columns={COLUMNS} rows={costs} rowId={({ id }) => id} />
    </details>
  );
}

function CounterPair({
  tuned,
  untuned,
  spanS,
}: Pick<OverviewChart, "spanS"> & Record<"tuned" | "untuned", readonly CounterSeries[]>): ReactNode {
  return Object.entries({ "With tuning": tuned, "Without tuning": untuned }).map(([label, counters]) => (
    <div key={label}>
      <h3>
        {label} <small>counted each second</small>
      </h3>
      <CounterChart {...{ label, counters, spanS }} beside={counters === tuned ? untuned : tuned} />
    </div>
  ));
}

function TrafficPair({
  runs,
  spanS,
  showsLate,
}: Pick<OverviewChart, "spanS"> & {
  readonly showsLate: boolean;
  readonly runs: Readonly<Record<string, readonly TrafficSecond[]>>;
}): ReactNode {
  const topMin = Math.max(
    1,
    ...Object.values(runs)
      .flat()
      .map(({ sent, succeeded, failed, agreedCapacity }) =>
        Math.max(sent, failed, agreedCapacity ?? succeeded),
      ),
  );
  return Object.entries(runs).map(([label, seconds]) => (
    <div key={label}>
      <h3>
        {label} <small>requests a second</small>
      </h3>
      <TrafficChart {...{ label, seconds, spanS, topMin, showsLate }} />
    </div>
  ));
}
