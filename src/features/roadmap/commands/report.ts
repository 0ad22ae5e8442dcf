/** The output of `roadmap`, as JSON and as a table. */

import type { Criterion } from "../criteria/criterion.ts";
import type { Verdict } from "../measure/evaluate.ts";
import { formatTarget, formatValue } from "../measure/format.ts";

export interface Row {
  readonly criterion: Criterion;
  readonly verdict: Verdict;
}

export function reportJson(stage: number, rows: readonly Row[]): string {
  const criteria = rows.map(({ criterion, verdict: { samples, value, met } }) => {
    const { id, title, kind, defects = [], standIn } = criterion;
    return { id, title, kind, samples, value, target: formatTarget(criterion), met, defects, standIn };
  });
  return `${JSON.stringify({ stage, criteria })}\n`;
}

export function reportTable(stage: number, rows: readonly Row[], withDetails: boolean): string {
  const header = ["phase", "criterion", "kind", "samples", "value", "target", "met"];
  const cells = rows.map(({ criterion, verdict }) => [
    String(criterion.phase),
    criterion.id,
    criterion.kind,
    String(verdict.samples),
    formatValue(verdict.value, criterion.unit),
    formatTarget(criterion),
    verdict.met ? "yes" : "NO",
  ]);
  const widths = header.map((title, at) =>
    Math.max(title.length, ...cells.map((row) => row[at]?.length ?? 0)),
  );
  const line = (row: readonly string[]): string =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join("  ")
      .trimEnd();
  const body = rows.flatMap((row, at) => [line(cells[at] ?? []), ...(withDetails ? detailLines(row) : [])]);
  const met = rows.filter(({ verdict }) => verdict.met).length;
  return [line(header), ...body, "", `Stage ${stage}: ${met} of ${rows.length} criteria met.`, ""].join("\n");
}

function detailLines({ criterion, verdict }: Row): string[] {
  const figures = (criterion.details ?? []).map(
    ({ title, unit }, at) => `${title}: ${formatValue(verdict.details[at] ?? null, unit)}`,
  );
  return [`${criterion.title}. ${criterion.method}`, ...figures].map((text) => `        ${text}`);
}
