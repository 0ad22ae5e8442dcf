/** Selects a run's cluster-wide metrics for the printable summary. */

export interface KeyFigure {
  readonly name: string;
  readonly value: string;
}

/** The number that fits on the sheet. */
const FIGURES_MAX = 14;

/** Returns the current value of counters and the median of distributions. */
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
