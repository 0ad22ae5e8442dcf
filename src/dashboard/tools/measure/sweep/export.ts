/** The Export menu of a sweep or a search: its figure as an image, and its runs as CSV. */

import type { MenuEntry } from "../../../parts/aria/menu.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import { withCode } from "../../../state/retry.ts";

const IMAGES = [
  ["svg", "The plot, to scale or edit"],
  ["png", "The plot, for any document"],
] as const;

/** `run` and `name` go into the files' names. */
export function exportEntries(
  name: "sweep" | "search",
  run: { readonly scenario: string; readonly seed: number; readonly nowUs: number },
  figure: Element | null | undefined,
  writeCsv: () => string,
): readonly MenuEntry[] {
  const images = IMAGES.map(([kind, description]) => ({
    title: kind.toUpperCase(),
    description,
    isDisabled: !figure,
    run: () =>
      withCode(
        "The export",
        () => import("../../../parts/figure-export/save-figure.ts"),
        ({ saveImage }) => saveImage(kind, figure ? [figure] : [], run),
      ),
  }));
  const saveCsv = (): void =>
    saveFile(`mabeam-${run.scenario}-${name}.csv`, new Blob([writeCsv()], { type: "text/csv" }));
  return [
    ...images,
    { title: "CSV", description: "One row for each run, with all its results", run: saveCsv },
  ];
}
