/** The Pipelines page: what each round proposed and selected, and the test score. */

import { type ReactNode, useMemo, useState } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { Metric } from "../../../platform/mabeam/learning/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { useRerun } from "../../../web/parts/use-rerun.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { SELECTIONS } from "../model/names.ts";
import type { CandidateReading, RoundReading, SearchSummary } from "../readings.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";
import "../../../web/parts/form.css";

const PHASES: Readonly<Record<SearchSummary["phase"], string>> = {
  propose: "agents are proposing",
  vote: "agents are voting",
  train: "training the selected pipeline",
  test: "scoring the best pipeline",
  done: "finished",
};

function formatScore(score: number | null | undefined, metric: Metric): string {
  if (score == null) return "–";
  return metric === "r2" ? score.toFixed(3) : percentText(score, 1);
}

function scoreColumn<R>(title: string, value: (row: R) => number | null, metric: Metric): Column<R> {
  return { title, value, render: (row) => formatScore(value(row), metric), numeric: true, widthPx: 104 };
}

/** Wide enough for the longest name: on a narrow screen the table scrolls, and no name is cut. */
function widthPxOf(candidates: readonly CandidateReading[]): number {
  return 32 + 7 * Math.max(18, ...candidates.map(({ pipeline }) => pipeline.length));
}

function selectedIn({ candidates }: RoundReading): CandidateReading | undefined {
  return candidates.find((one) => one.isSelected);
}

function roundColumns(
  metric: Metric,
  bestRound: number | undefined,
  widthPx: number,
): readonly Column<RoundReading>[] {
  return [
    {
      title: "Round",
      value: (row) => row.round,
      render: ({ round }) => (round === bestRound ? `${round} (best)` : round),
      widthPx: 84,
    },
    scoreColumn("Validation", (row) => row.validationScore, metric),
    { title: "Selected pipeline", value: (row) => selectedIn(row)?.pipeline ?? "voting…", widthPx },
  ];
}

function candidateColumns(
  metric: Metric,
  isAuction: boolean,
  widthPx: number,
): readonly Column<CandidateReading>[] {
  return [
    { title: "Agent", value: (row) => row.agent, widthPx: 100 },
    { title: "Pipeline", value: (row) => row.pipeline, widthPx },
    {
      title: "Origin",
      value: ({ parentRound }) => (parentRound === null ? "new" : `variant of round ${parentRound}'s pick`),
      widthPx: 180,
    },
    scoreColumn("Estimate", (row) => row.estimate, metric),
    { title: isAuction ? "Bid" : "Borda points", value: (row) => row.support, numeric: true, widthPx: 120 },
    { title: "Outcome", value: (row) => (row.isSelected ? "selected" : ""), widthPx: 96 },
  ];
}

function statsOf(search: SearchSummary): readonly Stat[] {
  const { metric, best, rows, phase, isStalled, coordinator } = search;
  const name = metric === "r2" ? "R²" : "accuracy";
  const round = search.rounds.length + (phase === "propose" ? 1 : 0);
  return [
    {
      label: `Test ${name}`,
      value: formatScore(search.testScore, metric),
      detail: `${rows.test} held-out rows, ${phase === "done" ? "never seen in the search" : "scored after the last round"}`,
    },
    {
      label: `Best validation ${name}`,
      value: formatScore(best?.validationScore, metric),
      detail: `${rows.validation} rows${best === null ? "" : `, round ${best.round}`}`,
    },
    {
      label: "Round",
      value: `${round} of ${phase === "done" ? round : Math.max(round, search.settings.rounds)}`,
      detail: isStalled ? "stalled: no phase is being committed" : PHASES[phase],
      tone: isStalled ? "bad" : undefined,
    },
    {
      label: "Coordinator",
      value: coordinator ?? "none",
      detail: coordinator === null ? "waiting for a Raft leader" : "follows the Raft leader",
      tone: coordinator === null ? "warning" : undefined,
    },
  ];
}

export function Lens({ assigns: { data } }: LensProps<"pipelines">): ReactNode {
  if (data !== null) return <Pipelines data={data} />;
  return (
    <EmptyState
      title="No search is running"
      reason="It needs the scenario “AutoML pipeline search” and a running node."
    />
  );
}

function Pipelines({ data: { search, timeS, error } }: { readonly data: PipelinesData }): ReactNode {
  const { metric, rounds, testScore } = search;
  const [chosen, setChosen] = useState<number | null>(null);
  const bestRound = search.best?.round;
  const wanted = chosen ?? (search.phase === "done" ? bestRound : undefined);
  const shown = rounds.find(({ round }) => round === wanted) ?? rounds.at(-1);
  const selected = shown && selectedIn(shown);
  const roundsPx = widthPxOf(rounds.flatMap((round) => selectedIn(round) ?? []));
  const ofRounds = useMemo(() => roundColumns(metric, bestRound, roundsPx), [metric, bestRound, roundsPx]);
  const label = `${search.settings.selection}${testScore === null ? "" : `, test ${formatScore(testScore, metric)}`}`;
  const { rerun, baseline } = useRerun({ label, timeS, curves: { error } });
  return (
    <Page label="Pipelines">
      <StatCards label="Summary" stats={statsOf(search)} />
      <Card
        title={`Best pipeline: ${search.best?.pipeline ?? "none yet"}`}
        hint="A percentage after PCA or best features is the share of dimensions kept"
      >
        <div className="part-form-buttons">
          {SELECTIONS.map((selection) => (
            <Button
              key={selection}
              onPress={() => rerun({ selection })}
              hint="Same seed; this run stays in the chart"
            >
              Restart with {selection === "vote" ? "a vote" : "an auction"}
            </Button>
          ))}
        </div>
      </Card>
      <Grid>
        <Card title="Rounds" hint="Select one to see its proposals">
          <Table
            label="Rounds"
            columns={ofRounds}
            rows={rounds}
            rowId={({ round }) => String(round)}
            selected={String(shown?.round)}
            onSelect={({ round }) => setChosen(round)}
            visibleRowsMax={6}
            empty="The first proposals are being measured."
          />
          {selected && <p className="part-hint">{`Round ${shown.round}: ${selected.pipeline}`}</p>}
        </Card>
        <TimeSeries
          title={metric === "r2" ? "Best validation 1 − R²" : "Best validation error"}
          unit={metric === "r2" ? "" : "%"}
          timeS={timeS}
          lines={{ [`By ${search.settings.selection}`]: error }}
          baselines={baseline("error")}
        />
      </Grid>
      <Proposals shown={shown} metric={metric} />
    </Page>
  );
}

function Proposals({
  shown,
  metric,
}: {
  readonly shown: RoundReading | undefined;
  readonly metric: Metric;
}): ReactNode {
  const candidatesPx = widthPxOf(shown?.candidates ?? []);
  const isAuction = shown?.selection === "auction";
  const ofCandidates = useMemo(
    () => candidateColumns(metric, isAuction, candidatesPx),
    [metric, isAuction, candidatesPx],
  );
  return (
    <Card
      title={`Proposals of round ${shown?.round ?? 1}`}
      hint={
        isAuction
          ? `Second-price auction, sold for ${shown.price}`
          : "Every agent refits and ranks the three best estimates"
      }
    >
      <Table
        label="Proposals"
        columns={ofCandidates}
        rows={shown?.candidates ?? []}
        rowId={(row) => row.agent}
        empty="None yet."
      />
    </Card>
  );
}
