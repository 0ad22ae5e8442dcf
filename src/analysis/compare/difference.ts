/**
 * Compares the metrics of two runs at the same virtual time, from kernel counters, agents' reports and telemetry.
 *
 * Invariant: a row exists if at least one run has a value; a missing value is null, never zero.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { quantilesOf } from "#foundation/telemetry/index.ts";
import { readTrafficSeconds } from "../cluster/traffic.ts";
import { countCost } from "../incident/impact.ts";
import type { Run } from "../run/run.ts";
import { takeSample } from "../run/samples.ts";

export interface DifferenceRow {
  readonly id: string;
  readonly title: string;
  /** Unit of both figures; empty for counts. */
  readonly unit: string;
  readonly a: number | null;
  readonly b: number | null;
  /** b − a; null when one of them is missing. */
  readonly absolute: number | null;
  /** (b − a) / |a|; null when one is missing or a is zero. */
  readonly relative: number | null;
}

interface Figure {
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  readonly value: number | null;
}

/** The rows of both runs: first the run's own figures, then its metrics in the order of `a`, then those only `b` has. */
export function differenceOf(a: Run, b: Run): readonly DifferenceRow[] {
  const left = figuresOf(a);
  const right = new Map(figuresOf(b).map((figure) => [figure.id, figure]));
  const known = new Set(left.map(({ id }) => id));
  const all = [...left, ...Array.from(right.values()).filter(({ id }) => !known.has(id))];
  const leftById = new Map(left.map((figure) => [figure.id, figure]));
  return all
    .map(({ id, title, unit }) =>
      rowOf({ id, title, unit }, leftById.get(id)?.value ?? null, right.get(id)?.value ?? null),
    )
    .filter((row) => row.a !== null || row.b !== null);
}

/** One row from its two figures. */
export function rowOf(
  name: { readonly id: string; readonly title: string; readonly unit: string },
  a: number | null,
  b: number | null,
): DifferenceRow {
  const absolute = a === null || b === null ? null : b - a;
  const relative = absolute === null || a === null || a === 0 ? null : absolute / Math.abs(a);
  return { ...name, a, b, absolute, relative };
}

const PERCENT = 100;

function figuresOf(run: Run): readonly Figure[] {
  const { world, scoreboard, checks } = run;
  const sample = takeSample(world, scoreboard.accuracy());
  const { accuracy } = sample;
  const violation = checks.firstViolation;
  const figure = (id: string, title: string, value: number | null, unit = ""): Figure => ({
    id,
    title,
    unit,
    value,
  });
  const percent = (share: number | undefined): number | null =>
    share === undefined ? null : share * PERCENT;
  const baselines = world.scenario.baselines?.(world.nodes);
  const score = `Validation ${baselines?.metric === "r2" ? "R²" : "accuracy"}`;
  return [
    ...clientFigures(run),
    figure("agents.accuracy", `${score}, mean of the agents`, percent(accuracy?.mean), "%"),
    figure("agents.accuracy.low", `${score}, lowest agent`, percent(accuracy?.low), "%"),
    figure("agents.accuracy.high", `${score}, highest agent`, percent(accuracy?.high), "%"),
    figure("baselines.linear", `${score}, linear baseline`, percent(baselines?.linear.value), "%"),
    figure("baselines.dummy", `${score}, dummy baseline`, percent(baselines?.dummy.value), "%"),
    figure("log.committed", "Log entries committed", sample.committed),
    figure("variables.versions", "Versions activated", scoreboard.activations.at(-1)?.number ?? 0),
    figure("network.sent", "Messages sent between nodes", sample.messagesSent),
    figure("network.lost", "Messages lost", sample.messagesLost),
    figure("kernel.events", "Events handled", sample.events),
    figure("kernel.processes", "Processes alive", sample.processes),
    figure("kernel.mailboxes", "Queued messages", sample.mailboxTotal),
    figure(
      "checks.first",
      "First invariant violation",
      violation === undefined ? null : violation.atUs / SECOND_US,
      "s",
    ),
    ...metricFigures(run),
  ];
}

/** What the clients lost in the whole seconds that the run has kept. It comes first, because it shows what a fault has cost. */
function clientFigures(run: Run): readonly Figure[] {
  const seconds = readTrafficSeconds(run);
  if (seconds[0] === undefined) return [];
  const { failed, late } = countCost(seconds);
  const since = `since ${Math.max(0, seconds[0].atS - 1)} s`;
  return [
    { id: "clients.failed", title: `Failed requests ${since}`, unit: "", value: failed },
    { id: "clients.late", title: `Late answers ${since}`, unit: "", value: late },
  ];
}

/** Platform-wide metrics only. Those of single agents or nodes are not compared. */
function metricFigures(run: Run): readonly Figure[] {
  const figures: Figure[] = [];
  for (const reading of run.metrics()) {
    const { id, title, unit, value, labels } = reading;
    if (Object.keys(labels).length > 0) continue;
    const quantiles = quantilesOf(reading);
    if (quantiles === undefined) figures.push({ id, title, unit, value });
    else
      figures.push(
        { id: `${id}.p50`, title: `${title}, p50`, unit, value: quantiles.p50 },
        { id: `${id}.p99`, title: `${title}, p99`, unit, value: quantiles.p99 },
      );
  }
  return figures;
}
