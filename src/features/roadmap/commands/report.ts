/** The output of `roadmap`, as JSON and as a table. */

import { CRITERIA } from "../criteria/all.ts";
import { CRITERION_BUGS } from "../criteria/bugs.ts";
import type { Configuration, Criterion } from "../criteria/criterion.ts";
import type { Verdict } from "../measure/evaluate.ts";
import { formatResult, formatTarget, formatValue } from "../measure/format.ts";
import { isStandIn, type Tally, tally } from "../measure/tally.ts";

export interface Row {
  readonly criterion: Criterion;
  readonly verdict: Verdict;
}

export function reportJson({ stage, defects = [] }: Configuration, rows: readonly Row[]): string {
  const criteria = rows.map(({ criterion, verdict: { samples, value, met } }) => {
    const { id, title, kind, standIn } = criterion;
    return {
      id,
      title,
      kind,
      samples,
      value,
      target: formatTarget(criterion),
      met,
      defects: criterion.defects ?? [],
      standIn,
    };
  });
  return `${JSON.stringify({ stage, defects, criteria, summary: tallyOf(rows) })}\n`;
}

export function reportTable(
  configuration: Configuration,
  rows: readonly Row[],
  withDetails: boolean,
): string {
  const header = ["phase", "criterion", "kind", "samples", "value", "target", "met"];
  const cells = rows.map(({ criterion, verdict }) => [
    String(criterion.phase),
    criterion.id,
    criterion.kind,
    String(verdict.samples),
    formatResult(verdict.value, criterion),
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
  return [line(header), ...body, "", ...summaryLines(configuration, rows), ""].join("\n");
}

function tallyOf(rows: readonly Row[]): Tally {
  return tally(rows.map(({ criterion: { kind }, verdict: { met } }) => ({ kind, met })));
}

function summaryLines({ stage, defects = [] }: Configuration, rows: readonly Row[]): string[] {
  const { measured, standIns } = tallyOf(rows);
  const apart = rows.filter(({ criterion }) => isStandIn(criterion));
  return [
    `Stage ${stage}: ${measured.met} of ${measured.total} criteria met.`,
    ...(apart.length === 0
      ? []
      : [
          `Counted apart, because only a stand-in can be measured: ${standIns.met} of ${standIns.total} met.`,
        ]),
    ...apart.map(({ criterion }) => `  ${criterion.id}: ${criterion.standIn}`),
    ...defects.map((name) => {
      const catchers = CRITERIA.filter((criterion) => criterion.defects?.includes(name)).map(({ id }) => id);
      return `Seeded bug ${name} is on, which must fail ${catchers.join(", ")}. ${CRITERION_BUGS[name]}`;
    }),
  ];
}

function detailLines({ criterion, verdict }: Row): string[] {
  const figures = (criterion.details ?? []).map(
    ({ title, unit }, at) => `${title}: ${formatValue(verdict.details[at] ?? null, unit)}`,
  );
  const bugs = criterion.defects?.length ? [`Seeded bugs: ${criterion.defects.join(", ")}`] : [];
  return [`${criterion.title}. ${criterion.method}`, ...figures, ...bugs].map((text) => `        ${text}`);
}
