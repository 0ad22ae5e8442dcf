/** The picture of a Check: a row for each stage with a square for each seed, and its safety, progress and message budget. */

import type { ReactNode } from "react";
import type { LabFailure, LabInfo, LabProgress, StageResult } from "#analysis/labs/results.ts";
import { pluralize } from "#beam/base/index.ts";
import { type PlainColumn, PlainTable } from "#dashboard/parts/plain-table.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";

/** Beyond so many seeds, a square stands for several. */
const SQUARES_MAX = 20;

interface StageTableProps {
  readonly info: LabInfo;
  readonly results: readonly StageResult[];
  readonly progress: LabProgress | undefined;
  /** The failed stage whose cause is shown. */
  readonly selected: string | undefined;
  readonly onSelect: (stage: string) => void;
}

function Seeds(props: {
  readonly seeds: number;
  readonly passed: number;
  readonly next: "failed" | "running" | "open";
}): ReactNode {
  const { seeds, passed, next } = props;
  const squares = Math.min(seeds, SQUARES_MAX);
  const full = Math.floor((passed * squares) / seeds);
  const label = `${passed} of ${pluralize(seeds, "seed")} passed${next === "failed" ? ", then one failed" : ""}`;
  return (
    <span className="lab-seeds" role="img" aria-label={label} title={label}>
      {Array.from({ length: squares }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a square is its position
        <i key={index} data-state={index < full ? "passed" : index === full ? next : "open"} />
      ))}
    </span>
  );
}

/** A stage stops at its first failure, so its other checks are undecided. */
function Verdict({
  result,
  kind,
}: {
  readonly result: StageResult | undefined;
  readonly kind: LabFailure["kind"];
}): ReactNode {
  const state = result?.passed ? "passed" : result?.failure?.kind === kind ? "failed" : "undecided";
  const budget = kind === "budget" ? result?.budget : null;
  return (
    <span className="lab-verdict" data-state={state}>
      {state !== "undecided" && <Icon name={state === "passed" ? "check" : "close"} />}
      <span className="visually-hidden">{state} </span>
      {budget ? (
        <span className="number">
          {budget.used.toLocaleString("en")} / {budget.allowed.toLocaleString("en")}
        </span>
      ) : (
        state === "undecided" && <span aria-hidden="true">–</span>
      )}
    </span>
  );
}

type Row = LabInfo["stages"][number] & { readonly result: StageResult | undefined };

function verdictColumn(title: string, kind: LabFailure["kind"]): PlainColumn<Row> {
  return { title, cell: ({ result }) => <Verdict result={result} kind={kind} /> };
}

const BUDGET: PlainColumn<Row> = {
  ...verdictColumn("Messages", "budget"),
  hint: "Used and allowed, on the seed that came closest to its budget",
};

export function StageTable({ info, results, progress, selected, onSelect }: StageTableProps): ReactNode {
  const stageCell = ({ id, title, seeds, result }: Row): ReactNode => {
    const running = result === undefined && progress?.stage === id ? progress : undefined;
    const hasFailed = result?.passed === false || running?.phase === "shrinking";
    return (
      <>
        {result?.failure && progress === undefined ? (
          <button
            type="button"
            className="link-button link-quiet"
            aria-pressed={id === selected}
            onClick={() => onSelect(id)}
          >
            {title}
          </button>
        ) : (
          title
        )}
        <Seeds
          seeds={seeds}
          passed={(result ?? running)?.seedsPassed ?? 0}
          next={hasFailed ? "failed" : running ? "running" : "open"}
        />
      </>
    );
  };
  // A stored Check may have failed a stage that the lab no longer has, and its row is the way to that failure.
  const gone = results.filter(
    ({ id, failure }) => failure !== null && !info.stages.some((stage) => stage.id === id),
  );
  return (
    <PlainTable<Row>
      className="ruled lab-stages"
      label="Stages"
      columns={[
        { title: "Stage and seeds", cell: stageCell },
        verdictColumn("Safety", "safety"),
        verdictColumn("Progress", "progress"),
        ...(info.checks.some(({ kind }) => kind === "budget") ? [BUDGET] : []),
        {
          title: "Points",
          cellClassName: "number",
          cell: ({ result, points }) => (result === undefined ? points : `${result.earned} / ${points}`),
        },
      ]}
      rows={[...info.stages, ...gone].map((stage) => ({
        ...stage,
        result: results.find(({ id }) => id === stage.id),
      }))}
      rowId={({ id }) => id}
      rowData={({ id }) => ({ "data-selected": id === selected })}
    />
  );
}
