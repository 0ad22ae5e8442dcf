/** The advice beside no tuning and the agents alone, on seeds that the search has not seen. A bar is a mean, and a dot is a run. */

import type { ReactNode } from "react";
import type { ComparisonRow, SearchAnswer } from "../../../analysis/experiments/search-types.ts";
import { pluralize } from "../../../engine/base/index.ts";
import { type PlainColumn, PlainTable } from "../../parts/plain-table.tsx";
import { useRunPicker } from "../use-run-picker.ts";
import {
  describeTrial,
  type Figure,
  figureText,
  figureTitle,
  listFigures,
  type PlottedTrial,
} from "./plot-data.ts";

interface PolicyTableProps {
  readonly answer: SearchAnswer;
  readonly seeds: number;
  readonly onOpen: (trial: PlottedTrial) => void;
}

export function PolicyTable({ answer, seeds, onOpen }: PolicyTableProps): ReactNode {
  const { comparison, text } = answer;
  const trials = comparison.flatMap((row) => row.trials);
  const [figure = "bad", other] = listFigures({ ...answer, trials });
  const figures = trials.flatMap((trial) => trial[figure] ?? []);
  const [low, high] = [Math.min(0, ...figures), Math.max(0, ...figures)];
  const percentOf = (value: number | null): string =>
    `${(100 * ((value ?? low) - low)) / (high - low || 1)}%`;
  const columnOf = (one: Figure, className: string): PlainColumn<ComparisonRow> => ({
    title: figureTitle(answer, one),
    className,
    cell: (row) => figureText(answer, one, row[one]),
  });
  return (
    <section className="part-card advice-policies" aria-label="Comparison">
      {text.verdict !== "" && <h3>{text.verdict}</h3>}
      <PlainTable
        label="The advice on unused seeds"
        rows={comparison}
        rowId={({ policy }) => policy}
        rowData={({ policy }) => ({ "data-policy": policy })}
        columns={[
          { title: `Mean of ${pluralize(seeds, "unused seed")}`, cell: ({ title }) => title },
          {
            title: <span className="visually-hidden">Runs</span>,
            className: "advice-bar-cell",
            cell: (row) => <PolicyBar {...{ answer, row, figure, percentOf, onOpen }} />,
          },
          columnOf(figure, "advice-figure"),
          ...(other === undefined ? [] : [columnOf(other, "advice-other")]),
        ]}
      />
    </section>
  );
}

interface PolicyBarProps extends Pick<PolicyTableProps, "answer" | "onOpen"> {
  readonly row: ComparisonRow;
  readonly figure: Figure;
  readonly percentOf: (value: number | null) => string;
}

function PolicyBar({ answer, row, figure, percentOf, onOpen }: PolicyBarProps): ReactNode {
  const trials = row.trials.map((trial) => describeTrial(answer, trial, row.title));
  const { selected, props } = useRunPicker(`Runs of “${row.title}”`, trials, onOpen);
  const caption = trials[selected ?? -1]?.caption;
  return (
    <div className="advice-bar" {...props}>
      <span style={{ width: percentOf(row[figure]) }} />
      {trials.map((trial, at) => (
        // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/noNoninteractiveElementInteractions lint/a11y/useKeyWithClickEvents: the bar around the dots takes the keys.
        <i
          key={trial.run.seed}
          title={trial.caption}
          data-mark={trial.mark}
          data-selected={at === selected}
          style={{ left: percentOf(trial[figure]) }}
          onClick={() => onOpen(trial)}
        />
      ))}
      {caption !== undefined && <p className="floating chart-tooltip advice-caption">{caption}</p>}
    </div>
  );
}
