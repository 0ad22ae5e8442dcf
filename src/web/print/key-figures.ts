/** Selects a run's cluster-wide metrics for the printable summary. */

export interface KeyFigure {
  readonly name: string;
  readonly value: string;
}

/** As many as have room beside the rest. */
const FIGURES_MAX = 14;

/** Counters as they stand, and the median of what was measured many times. */
export function keyFigures(csv: string): readonly KeyFigure[] {
  const [header = "", ...lines] = csv.trim().split(/\r?\n/);
  const columns = header.split(",");
  const cell = (cells: readonly string[], name: string): string => cells[columns.indexOf(name)] ?? "";
  return lines
    .map((line) => line.split(","))
    .filter((cells) => cell(cells, "node") === "all" && cell(cells, "labels") === "")
    .slice(0, FIGURES_MAX)
    .map((cells) => {
      const isMeasured = cell(cells, "kind") === "histogram";
      const number = Number(cell(cells, isMeasured ? "p50" : "value"));
      const value = Number.isInteger(number) ? String(number) : String(Number(number.toPrecision(3)));
      const name = cell(cells, "metric").replace(/_ms$/, "").replace(/[._]/g, " ");
      return { name: isMeasured ? `${name}, median` : name, value: `${value} ${cell(cells, "unit")}`.trim() };
    });
}
