/** Every single run of a measurement, each with the button that opens it: the keyboard's way to the dots. */

import { summarise } from "../../analysis/experiments/summary.ts";
import { marksOf, markText } from "../../analysis/experiments/sweep-runs.ts";
import { resultText } from "../../analysis/experiments/sweep-text.ts";
import { PlainTable } from "../parts/plain-table.tsx";
import type { RunsProps } from "./metrics-table.tsx";

export function RunsTable({ runs, onOpen }: RunsProps) {
  const [first] = summarise(runs);
  const textAt = (seed: number): string =>
    first ? resultText(first.spec, first.values.find((one) => one.seed === seed)?.value ?? null) : "–";
  return (
    <details className="measure-runs">
      <summary>All runs ({runs.length})</summary>
      <PlainTable
        className="ruled measure-table"
        caption="All runs of this experiment"
        hidesCaption
        rows={runs}
        rowId={({ seed }) => seed}
        columns={[
          {
            title: "Run",
            cell: ({ seed, outcome }) => (
              <button
                type="button"
                className="button"
                disabled={outcome === null}
                onClick={() => onOpen(seed)}
              >
                Open seed {seed}
              </button>
            ),
          },
          {
            title: first?.spec.title ?? "Result",
            className: "measure-number",
            cellClassName: "number",
            cell: ({ seed }) => textAt(seed),
          },
          { title: "Problems", cell: (run) => marksOf(run).map(markText).join("; ") || "none" },
        ]}
      />
    </details>
  );
}
