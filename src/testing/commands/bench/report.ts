/** The answer of `bench`, as JSON or as text. */

import type { Spread } from "../measuring/statistics.ts";
import { renderTable } from "../measuring/table.ts";
import { BEAM_SHAPES } from "./beam-cases.ts";
import type { BeamRuns, ClockName } from "./beam-metrics.ts";
import { differingShapes, type EngineFigures, figureOf } from "./figures.ts";
import type { Level, Reading } from "./goals.ts";
import type { Order, Sample } from "./measure.ts";
import type { BenchOptions } from "./options.ts";
import { POPULATIONS } from "./orders.ts";
import { meanRatio, payloadCost, type Row, rowsOf, type Session } from "./rows.ts";
import type { SessionOutcome } from "./session.ts";

/**
 * Version of the JSON format: 2 = {version, method, beam, engines, rows, differing} or, for slopes, {version, method,
 * slopes}. `engines` are the figures as measured, `rows` the same beside the BEAM and the goals.
 */
const FORMAT_VERSION = 2;

export interface Report {
  readonly json: object;
  readonly text: string;
  /** Cases whose hashes differ between rounds or engines. */
  readonly differing: readonly string[];
}

export function reportOf(
  options: BenchOptions,
  outcome: SessionOutcome,
  beamTitle: string | undefined,
): Report {
  const method = {
    isolates: options.isFresh ? "fresh" : "mixed",
    quick: options.isQuick,
    runs: outcome.runs,
    clock: options.clock,
  };
  if (options.isSlopes) return slopeReport(outcome, method);
  const engines = Array.from(outcome.samples, ([name, samples]) => ({
    engine: outcome.titles.get(name) ?? name,
    figures: Array.from(samples.values()).filter(isMeasured).map(figureOf),
  }));
  const units = new Map(options.shapes.map(({ id, unit }) => [id, unit]));
  const session: Session = { engines, units, beam: outcome.beam, clock: options.clock };
  const rows = rowsOf(session);
  const differing = differingShapes(engines);
  const beam: { title: string | undefined; runs: BeamRuns } = { title: beamTitle, runs: outcome.beam };
  const table = renderTable(tableRows(rows, engines, options.clock));
  const notes = [...remarks(rows, engines, beam), hashSentence(engines.length, differing)];
  return {
    json: { version: FORMAT_VERSION, method, beam, engines, rows, differing },
    text: `${table}\n\n${notes.join("\n")}`,
    differing,
  };
}

const isMeasured = (samples: readonly Sample[]): boolean => samples.length > 0;

function hashSentence(engines: number, differing: readonly string[]): string {
  if (differing.length > 0) return `The hashes of these cases differ: ${differing.join(", ")}.`;
  return engines > 1
    ? "Every case has the same hash in all passes of all engines."
    : "Every case has the same hash in all passes.";
}

function slopeReport({ samples, titles }: SessionOutcome, method: object): Report {
  const slopes = Array.from(samples).flatMap(([name, taken]) => slopesOf(titles.get(name) ?? name, taken));
  const json = { version: FORMAT_VERSION, method, slopes };
  return { json, text: renderTable(slopeRows(slopes)), differing: [] };
}

// Formats the benchmark results as a text table with notes.

/** 12.3 M, 456 k, 78.0: three digits of any figure. */
export function figureText(figure: number): string {
  const rounded = Number(figure.toPrecision(3));
  if (rounded >= 1e6) return `${(rounded / 1e6).toPrecision(3)} M`;
  if (rounded >= 1e3) return `${(rounded / 1e3).toPrecision(3)} k`;
  return rounded.toPrecision(3);
}

/** The median, and how far the slowest and the fastest are from it. */
function spreadText({ median, low, high }: Spread): string {
  const text = figureText(median);
  if (low === high) return text;
  const percent = (value: number): string => `${Math.round((value / median - 1) * 100)}`;
  return `${text} (${percent(low)} +${percent(high)} %)`;
}

const timesText = (ratio: number | undefined): string => (ratio === undefined ? "" : `${ratio.toFixed(2)}x`);

/** Formats a threshold: `2x`, `40 ms`, or `2x or 10.0 M`, where the second applies without a BEAM. */
function levelText(level: Level | undefined): string {
  if (level === undefined) return "";
  const parts = [
    ...(level.timesBeam === undefined ? [] : [`${level.timesBeam}x`]),
    ...(level.value === undefined ? [] : [figureText(level.value)]),
  ];
  return parts.join(" or ");
}

const READING_NAMES: Readonly<Record<Reading, string>> = {
  rate: "per second",
  bytes: "bytes each",
  p99_ms: "ms, p99",
  worst_ms: "ms, worst",
};

/** Rows of cells: the heading, then one row per reading. */
function tableRows(
  rows: readonly Row[],
  engines: readonly EngineFigures[],
  clock: ClockName,
): readonly (readonly string[])[] {
  const heading = ["shape", "", "BEAM", "floor", "target"];
  for (const { engine } of engines)
    heading.push(`${engine}${clock === "cpu" ? ", by CPU" : ""}`, "x wall", "x CPU", "reaches");
  const cells = rows.map(({ shape, reading, unit, beam, goal, entries }) => [
    shape,
    reading === "rate" ? `${unit}/s` : READING_NAMES[reading],
    beam === undefined ? "" : `${figureText(beam.value)}${beam.isMeasured ? "" : " *"}`,
    levelText(goal?.floor),
    levelText(goal?.target),
    ...engines.flatMap(({ engine }) => {
      const entry = entries.find((candidate) => candidate.engine === engine);
      if (entry === undefined) return ["-", "", "", ""];
      const { value, ratioWall, ratioCpu, verdict } = entry;
      return [spreadText(value), timesText(ratioWall), timesText(ratioCpu), verdict];
    }),
  ]);
  return [heading, ...cells];
}

/** The notes below the table: the source of the BEAM's figures, the means and remarks on cases. */
function remarks(
  rows: readonly Row[],
  engines: readonly EngineFigures[],
  { title, runs }: { readonly title: string | undefined; readonly runs: BeamRuns },
): readonly string[] {
  const lines =
    title === undefined
      ? ["BEAM: published figures (*), not measured here; ratios below 2 are not meaningful."]
      : [
          `BEAM: ${title}, one scheduler, measured in this session${runs.length === 0 ? "" : "; * published"}.`,
        ];
  for (const figures of engines) {
    const { engine } = figures;
    const reached = rows.flatMap(({ entries }) => entries.filter((entry) => entry.engine === engine));
    const count = (verdict: string): number => reached.filter((entry) => entry.verdict === verdict).length;
    const asked = engine.startsWith("Firefox") ? ", with each floor halved" : "";
    lines.push(
      `${engine}: ${count("target")} at the target, ${count("floor")} at the floor, ${count("below")} below${asked}.`,
    );
    for (const clock of ["wall", "cpu"] as const) {
      const { mean, shapes } = meanRatio(rows, engine, clock);
      const by = clock === "wall" ? "wall time" : "CPU time";
      if (shapes > 0)
        lines.push(`${engine}: geometric mean over ${shapes} cases, by ${by}: ${mean.toFixed(2)}x the BEAM.`);
    }
    for (const [shape, ns] of payloadCost(figures))
      lines.push(`${engine}: keeping payloads costs ${ns.toFixed(1)} ns a record in ${shape}.`);
  }
  const noted = rows.filter(({ reading, shape }) => reading === "rate" && BEAM_SHAPES[shape]?.note);
  return [...lines, ...noted.map(({ shape }) => `${shape}: ${BEAM_SHAPES[shape]?.note}.`)];
}

// How the cost of an operation grows with the number of processes, timers or rows that are there.

/** The scaling of one case in one engine. */
interface Slope {
  readonly shape: string;
  readonly engine: string;
  /** ns per operation, by population. */
  readonly ns: readonly (readonly [population: number, ns: number])[];
  /** The cost at the largest population divided by the cost at the smallest. */
  readonly growth: number;
}

/** The slopes of one engine, with the cases in request order. */
function slopesOf(engine: string, samples: ReadonlyMap<Order, readonly Sample[]>): readonly Slope[] {
  const byShape = new Map<string, (readonly [number, number])[]>();
  for (const [{ id, size }, taken] of samples) {
    const ns = byShape.get(id) ?? [];
    byShape.set(id, ns);
    if (taken.length > 0) ns.push([size, 1e9 / figureOf(taken).wall.median]);
  }
  return Array.from(byShape, ([shape, ns]) => {
    const [first, last] = [ns[0]?.[1] ?? Number.NaN, ns.at(-1)?.[1] ?? Number.NaN];
    return { shape, engine, ns, growth: last / first };
  });
}

function slopeRows(slopes: readonly Slope[]): readonly (readonly string[])[] {
  const heading = ["shape", "engine", ...POPULATIONS.map((size) => `ns at ${size}`), "last / first"];
  const rows = slopes.map(({ shape, engine, ns, growth }) => {
    const cells = POPULATIONS.map((size) => ns.find(([population]) => population === size)?.[1]);
    const texts = cells.map((value) => (value === undefined ? "-" : value.toFixed(0)));
    return [shape, engine, ...texts, `${growth.toFixed(1)}x`];
  });
  return [heading, ...rows];
}
