/** The Export menu of a sweep: its plot as an image, and its runs as CSV. */

import type { SweepAnswer } from "../../../analysis/experiments/sweep-answer.ts";
import { sweepCsv } from "../../../analysis/experiments/sweep-table.ts";
import type { MenuEntry } from "../../aria/menu.tsx";
import { withCode } from "../../loading/retry.ts";
import { saveFile } from "../../shell/save-file.ts";
import type { StartedSweep } from "./sweep-store.ts";

const IMAGES = [
  ["svg", "The plot, to scale or edit"],
  ["png", "The plot, for any document"],
] as const;

export function exportEntries(
  page: Element | null,
  { plan, runs }: StartedSweep,
  answer: SweepAnswer,
): readonly MenuEntry[] {
  const { scenario, seeds, untilUs } = plan.sweep;
  const figure = page?.querySelector("figure:has(.sweep-plot)");
  const images = IMAGES.map(([kind, description]) => ({
    title: kind.toUpperCase(),
    description,
    isDisabled: !figure,
    run: () =>
      withCode(
        "The export",
        () => import("../../figure-export/save-figure.ts"),
        ({ saveImage }) =>
          saveImage(kind, figure ? [figure] : [], { scenario, seed: seeds[0] ?? 0, nowUs: untilUs }),
      ),
  }));
  const saveCsv = (): void =>
    saveFile(`mabeam-${scenario}-sweep.csv`, new Blob([sweepCsv(answer, runs)], { type: "text/csv" }));
  return [
    ...images,
    { title: "CSV", description: "One row for each run, with all its results", run: saveCsv },
  ];
}
