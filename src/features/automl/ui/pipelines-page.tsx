/** The Pipelines page: the family tree of the search, what each round proposed, and the test score. */

import { type ReactNode, useMemo, useState } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { Action } from "../../../host/protocol.ts";
import type { Metric } from "../../../platform/mabeam/learning/index.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { type Rerun, useRerun } from "../../../web/parts/use-rerun.ts";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { useBaselines } from "../../../web/report/use-baselines.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { manifest } from "../manifest.ts";
import { ROUNDS_MAX, SELECTIONS } from "../model/names.ts";
import type { CandidateReading, RoundReading, SearchSummary } from "../readings.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";
import { exportedText, outcomeOf } from "./outcome.ts";
import { TreePicture } from "./tree-picture.tsx";
import "../../../web/parts/form.css";

const Report = lazyComponent(
  async () => (await import("../../../web/report/model-report.tsx")).ModelReportView,
  {
    subject: "The report",
  },
);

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
    { title: isAuction ? "Bid" : "Ranking points", value: (row) => row.support, numeric: true, widthPx: 120 },
    { title: "Outcome", value: (row) => (row.isSelected ? "selected" : ""), widthPx: 96 },
  ];
}

export function topicOf(input: TopicInput<"pipelines">): TopicParts | null {
  const {
    assigns: { data },
    act,
    rerun,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const { search } = data;
  const { phase, settings } = search;
  const isOpen =
    phase !== "test" &&
    phase !== "done" &&
    settings.test !== "requested" &&
    search.rounds.length < ROUNDS_MAX;
  const vary = (round: number): void => act({ kind: "vary_pipeline", target: "network", round });
  return {
    outcome: outcomeOf(data),
    action: primaryActionOf(data, act, rerun),
    picture: <TreePicture {...{ data, playing, drawTimeUs }} onVary={isOpen ? vary : undefined} />,
  };
}

export function PageComponent(props: PageProps<"pipelines">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Pipelines {...props} data={data} />;
  return (
    <EmptyState
      title="No search is running"
      reason="It needs the scenario “AutoML pipeline search” and a running node."
    />
  );
}

const MORE_ROUNDS = 5;

function primaryActionOf(
  { search }: PipelinesData,
  act: (action: Action) => void,
  rerun: Rerun["rerun"],
): TopicAction {
  const { phase, settings, randomSearch } = search;
  const target = "network";
  if (phase === "done") {
    const selection = settings.selection === "vote" ? "auction" : "vote";
    return randomSearch === undefined
      ? {
          label: "Evolve a weak pipeline",
          onPress: () => rerun({ ...manifest.scenarios[0].preset, rounds: 1 + MORE_ROUNDS }),
        }
      : {
          label: `Search again by ${selection}`,
          onPress: () => rerun({ selection, rounds: settings.rounds }),
        };
  }
  const isEnding = phase === "test" || settings.test === "requested";
  const rounds = Math.min(ROUNDS_MAX, Math.max(settings.rounds, search.rounds.length) + MORE_ROUNDS);
  if (!isEnding && settings.rounds < ROUNDS_MAX && (settings.rounds === 1 || settings.test === undefined))
    return {
      label: `Evolve it for ${MORE_ROUNDS} more rounds`,
      onPress: () => act({ kind: "set_search_rounds", target, rounds }),
    };
  return {
    label: "Score on the test rows",
    onPress: isEnding ? undefined : () => act({ kind: "test_pipeline", target }),
  };
}

function Pipelines({ data, ...page }: PageProps<"pipelines"> & { readonly data: PipelinesData }): ReactNode {
  const { search, timeS, error } = data;
  const { metric, testScore, settings } = search;
  const label = `${settings.selection}${testScore === null ? "" : `, test ${formatScore(testScore, metric)}`}`;
  const { rerun, baseline } = useRerun({ label, timeS, curves: { error } });
  const exported = exportedText(data, useBaselines());
  return (
    <Page label="Pipelines">
      <PageTopic
        of={topicOf}
        {...{ page, rerun }}
        controls={exported && <p className="part-hint">{exported}</p>}
      />
      {data.report === null ? null : (
        <Details title="Report on the exported pipeline">
          <Report report={data.report} />
        </Details>
      )}
      <Details title="Rounds and their proposals">
        <Rounds search={search} />
      </Details>
      <Details title="Vote or auction">
        <div className="control-row part-form-buttons">
          {SELECTIONS.map((selection) => (
            <Button
              key={selection}
              onPress={() => rerun({ selection, rounds: settings.rounds })}
              hint="Same seed; this run stays in the chart"
            >
              Restart with {selection === "vote" ? "a vote" : "an auction"}
            </Button>
          ))}
        </div>
        <TimeSeries
          title={metric === "r2" ? "Best validation 1 − R²" : "Best validation error"}
          unit={metric === "r2" ? "" : "%"}
          timeS={timeS}
          lines={{ [`By ${settings.selection}`]: error }}
          baselines={baseline("error")}
        />
      </Details>
    </Page>
  );
}

function Rounds({ search }: { readonly search: SearchSummary }): ReactNode {
  const { metric, rounds, coordinator } = search;
  const [chosen, setChosen] = useState<number | null>(null);
  const bestRound = search.best?.round;
  const wanted = chosen ?? (search.phase === "done" ? bestRound : undefined);
  const shown = rounds.find(({ round }) => round === wanted) ?? rounds.at(-1);
  const roundsPx = widthPxOf(rounds.flatMap((round) => selectedIn(round) ?? []));
  const ofRounds = useMemo(() => roundColumns(metric, bestRound, roundsPx), [metric, bestRound, roundsPx]);
  return (
    <>
      <Card
        title="Rounds"
        hint={`Select one to see its proposals. ${coordinator === null ? "Waiting for a Raft leader" : `The coordinator runs on ${coordinator}`}`}
      >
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
        <p className="part-hint">A percentage after PCA or best features is the share of dimensions kept.</p>
      </Card>
      <Proposals shown={shown} metric={metric} />
    </>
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
          : "Every agent refits the three best estimates, and gives each a point for every rival that it beats (Borda count)"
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
