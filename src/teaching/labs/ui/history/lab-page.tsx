/** The history of a lab's run as a picture and a table, zoomed to what its violation refers to. */

import type { ReactNode } from "react";
import type { LabObservation } from "../../../../host/assigns/lab.ts";
import { useWidth } from "../../../../web/charts/use-width.ts";
import type { PageProps } from "../../../../web/page.ts";
import { type PlainColumn, PlainTable } from "../../../../web/parts/plain-table.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { HistoryPicture } from "./history-picture.tsx";
import { isIn, rangeOf } from "./layout.ts";
import "./lab.css";

const ROWS_MAX = 100;

const ms = (us: number): number => Math.round(us / 1_000);

function timeOf({ fromUs, toUs }: LabObservation): string {
  if (toUs === null) return `from ${ms(fromUs)} ms`;
  return fromUs === toUs ? `${ms(toUs)} ms` : `${ms(fromUs)}–${ms(toUs)} ms`;
}

const COLUMNS: readonly PlainColumn<LabObservation>[] = [
  { title: "Time", cell: timeOf, cellClassName: "number" },
  { title: "Node", cell: ({ node }) => node },
  {
    title: "Observation",
    cellClassName: "data",
    cell: ({ text, toUs, isCited }) => (
      <>
        {text}
        {toUs === null && " → no result"}
        {isCited && <span className="visually-hidden"> (part of the violation)</span>}
      </>
    ),
  },
];

function Table({ observations }: { readonly observations: readonly LabObservation[] }): ReactNode {
  const rows = observations
    .toSorted((a, b) => (b.toUs ?? b.fromUs) - (a.toUs ?? a.fromUs))
    .filter(({ isCited }, index) => isCited || index < ROWS_MAX);
  if (rows.length === 0) return <p>The lab has observed no request or reply in this time.</p>;
  const part = rows.length < observations.length ? ` (${rows.length} of ${observations.length})` : "";
  return (
    <PlainTable
      className="history-table"
      caption={`Observations, newest first${part}`}
      hasRowHeaders={false}
      columns={COLUMNS}
      rows={rows}
      rowId={({ id }) => id}
      rowData={({ isCited }) => ({ "data-cited": isCited })}
    />
  );
}

export function PageComponent({ assigns, params, setParams }: PageProps<"lab">): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const isWhole = params["whole"] === true;
  const range = rangeOf(assigns, isWhole);
  const zoomed = rangeOf(assigns, false);
  const hasBegun = assigns.lanes.length > 0;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keys
    <section className="history" aria-label="Lab history" tabIndex={0}>
      {hasBegun ? (
        <div className="history-bar">
          <p>
            What the lab observed: a bar is an operation from call to return, a dot an event.
            {assigns.observations.some(({ isCited }) => isCited) && " The violation refers to the red ones."}
          </p>
          {(zoomed.fromUs > 0 || zoomed.toUs < assigns.nowUs) && (
            <Button pressed={isWhole} onPress={() => setParams({ ...params, whole: !isWhole })}>
              Whole run
            </Button>
          )}
        </div>
      ) : (
        <EmptyState
          title="No lab history"
          reason="This page shows a lab’s run once its stage has begun. A failed Check under Course → Labs opens one."
        />
      )}
      <div ref={ref}>{hasBegun && width > 0 && <HistoryPicture {...{ assigns, range, width }} />}</div>
      {hasBegun && <Table observations={assigns.observations.filter((one) => isIn(range, one))} />}
    </section>
  );
}
