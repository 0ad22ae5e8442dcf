/** Samples a run's metrics once per virtual second, for time series. */

import type { RunResult } from "#beam/world/run-result.ts";
import type { EventTotalsByNode } from "#beam/world/telemetry-totals.ts";
import type { World } from "#beam/world/world.ts";
import { readServer } from "#foundation/consensus/index.ts";
import { METRICS_TABLE, readMetrics, totalsOf } from "#foundation/telemetry/index.ts";
import type { ApplicationStates } from "../application/states.ts";
import type { Scrape } from "../exports/scrape.ts";
import type { Accuracy } from "./scoreboard.ts";

/** Since the start of the run. `events` are those of the objectives, good or bad. */
export interface Losses {
  readonly lost: number;
  readonly events: number;
}

export interface Sample {
  readonly atUs: number;
  readonly events: number;
  readonly processes: number;
  readonly mailboxTotal: number;
  readonly messagesSent: number;
  readonly messagesLost: number;
  /** Highest commit index of the replicated log. */
  readonly committed: number;
  /** Held-out accuracy over the agents; undefined before anybody has measured it. */
  readonly accuracy: Accuracy | undefined;
  /** Counters and the medians of histograms over all nodes, by metric id; undefined where no node has telemetry. */
  readonly metrics: Readonly<Record<string, number>> | undefined;
  /** What `Scenario.sample` returned. */
  readonly custom: unknown;
  /** What `Scenario.sampleTelemetry` returned. */
  readonly telemetry?: unknown;
  /** What `Scenario.scrape` returned. */
  readonly scrape?: Scrape;
  readonly eventTotals?: EventTotalsByNode;
  /** The lines of the scenario's own charts, by chart. */
  readonly charts: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** What `Scenario.results` returned. */
  readonly results?: readonly RunResult[];
  readonly losses?: Losses;
  /** The processes of a user's application. No export holds them. */
  readonly states?: ApplicationStates;
}

export function takeSample(world: World, accuracy: Accuracy | undefined): Sample {
  let processes = 0;
  let mailboxTotal = 0;
  let committed = 0;
  for (const node of world.nodes) {
    committed = Math.max(committed, readServer(node)?.commitIndex ?? 0);
    processes += node.processCount;
    // Iterates the slots directly: listing a million processes would cost more than the sum.
    for (const process of node.slots) if (process !== undefined) mailboxTotal += process.mailboxLength;
  }
  const { sent: messagesSent, lost: messagesLost } = world.network.totals();
  const { nowUs: atUs, events } = world;
  const charts = Object.fromEntries(
    (world.scenario.charts ?? []).map(({ id, read }) => [id, read(world.nodes)]),
  );
  const losses = world.scenario.losses?.(world);
  const states = world.scenario.ownSystem?.application?.sample(world);
  return {
    atUs,
    events,
    processes,
    mailboxTotal,
    messagesSent,
    messagesLost,
    committed,
    accuracy,
    metrics: metricTotals(world),
    custom: world.scenario.sample?.(world.nodes, world),
    charts,
    ...(losses && { losses }),
    ...(states && { states }),
    ...(world.scenario.results && { results: world.scenario.results(world) }),
    ...(world.scenario.sampleTelemetry && { telemetry: world.scenario.sampleTelemetry(world) }),
    ...(world.scenario.eventTotals && { eventTotals: world.scenario.eventTotals(world) }),
    ...(world.scenario.scrape && { scrape: world.scenario.scrape(world) }),
  };
}

function metricTotals({ nodes }: World): Sample["metrics"] {
  const measuring = nodes.filter(({ tables }) => tables.has(METRICS_TABLE));
  if (measuring.length === 0) return undefined;
  return Object.fromEntries(totalsOf(measuring.flatMap(readMetrics)).map(({ id, value }) => [id, value]));
}

export function processesOf(world: World): number {
  let count = 0;
  for (const node of world.nodes) count += node.processCount;
  return count;
}
