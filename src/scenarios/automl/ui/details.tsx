/** Below the family tree: the report, what each round proposed, and the best error beside that of the previous search. */

import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { defineTable, formatCell, type PanelList, type Sections } from "#dashboard/parts/panel-types.ts";
import type { TimeSeriesData } from "#dashboard/parts/time-series.tsx";
import type { Metric } from "#ml/learning/index.ts";
import type { SearchSummary } from "../readings.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";

type Page = Pick<PageProps<"pipelines">, "params" | "setParams">;

const Report = lazyComponent(
  async () => (await import("#dashboard/parts/report/model-report.tsx")).ModelReportView,
  { subject: "The report" },
);

export function formatScore(score: number, metric: Metric): string {
  return metric === "r2" ? score.toFixed(3) : percentText(score, 1);
}

export function declareDetails(
  data: PipelinesData,
  page: Page,
  baselines: TimeSeriesData["lines"],
): Sections {
  const { search, report, timeS, error } = data;
  const [title, unit] =
    search.metric === "r2" ? ["Best validation 1 − R²", ""] : ["Best validation error", "%"];
  return {
    ...(report && { "Report on the exported pipeline": () => [<Report key="report" report={report} />] }),
    "Rounds and their proposals": () => [
      ...declareRounds(search, page),
      { title, unit, timeS, lines: { [`By ${search.settings.selection}`]: error }, baselines },
    ],
  };
}

function declareRounds(search: SearchSummary, { params, setParams }: Page): PanelList {
  const { metric, rounds, coordinator, best } = search;
  const wanted = params["round"] ?? (search.phase === "done" ? best?.round : undefined);
  const shown = rounds.find(({ round }) => round === wanted) ?? rounds.at(-1);
  const isAuction = shown?.selection === "auction";
  const format = (score: number): string => formatScore(score, metric);
  return [
    {
      title: "Rounds",
      hint: `A percentage after PCA or best features is the share of dimensions kept. ${coordinator === null ? "Waiting for a Raft leader" : `The coordinator runs on ${coordinator}`}`,
      table: defineTable({
        rows: rounds,
        id: (row) => row.round,
        selected: shown?.round,
        onSelect: ({ round }) => setParams({ ...params, round }),
        columns: {
          Round: ({ round }) => (round === best?.round ? `${round} (best)` : `${round}`),
          "Selected pipeline": (row) => row.candidates.find((one) => one.isSelected)?.pipeline ?? "voting…",
          Validation: (row) => formatCell(row.validationScore, format),
        },
        empty: "The first proposals are being measured.",
      }),
    },
    {
      title: `Proposals of round ${shown?.round ?? 1}`,
      hint: isAuction
        ? `Second-price auction, sold for ${shown.price}`
        : "Every agent refits the three best estimates, and gives each a point for every rival that it beats (Borda count)",
      table: defineTable({
        rows: shown?.candidates ?? [],
        id: (row) => row.agent,
        columns: {
          Agent: (row) => row.agent,
          Pipeline: (row) => row.pipeline,
          Origin: ({ parentRound }) =>
            parentRound === null ? "new" : `variant of round ${parentRound}'s pick`,
          Estimate: (row) => formatCell(row.estimate, format),
          [isAuction ? "Bid" : "Ranking points"]: (row) => row.support,
          Outcome: (row) => (row.isSelected ? "selected" : ""),
        },
        empty: "None yet.",
      }),
    },
  ];
}
