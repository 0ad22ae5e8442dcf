/**
 * The view of the queues page: each lane's current state, its per-second series, and what queueing theory predicts for a
 * single lane.
 */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { LiveView } from "#worker/live-view.ts";
import { manifest } from "../manifest.ts";
import { expectedLane, type LaneReading, lostIn, readLanes } from "../readings/lanes.ts";
import { readPriceFigures } from "../readings/prices.ts";
import type { QueueLane, QueueSeries, QueuesAssigns } from "./queues-assigns.ts";

const POINTS_MAX = 300;
const US_PER_MS = 1_000;

type Curves = Pick<QueuesAssigns, "timeS" | "series">;

export function createQueuesView(): LiveView<"queues"> {
  let seen: Sample | undefined;
  let curves: Curves = { timeS: [], series: {} };
  return {
    name: "queues",
    render(run) {
      const last = run.samples.at(-1);
      // `Sample.custom` holds lanes only in this folder's scenarios.
      if (last !== seen && manifest.scenarios.some(({ id }) => id === run.world.scenario.id)) {
        seen = last;
        curves = curvesOf(run.samples);
      }
      const lanes = readLanes(run.world.nodes).map((lane) => laneOf(lane, run));
      return {
        order: lanes.map(({ id }) => id),
        lanes: Object.fromEntries(lanes.map((lane) => [lane.id, lane])),
        ...curves,
      };
    },
  };
}

function laneOf(lane: LaneReading, run: Run): QueueLane {
  const { plan, node, waiting, oldestUs, abandoned, sent, timedOut } = lane;
  const prices = readPriceFigures(run.world.nodes).get(plan.name);
  const host = run.world.nodes.find(({ name }) => name === node);
  const server = host && processAt(host, plan.name);
  const [before, last] = run.samples.slice(-2).map((sample) => laneIn(sample, plan.name));
  const inLastSecond = (pick: (lane: LaneReading) => number): number | null =>
    last === undefined ? null : pick(last) - (before === undefined ? 0 : pick(before));
  return {
    id: plan.name,
    pid: lane.pid ?? null,
    isPaused: (server?.suspensions ?? 0) > 0,
    policy: plan.policy,
    waitingMax: plan.policy === "unbounded" ? null : plan.waitingMax,
    waiting,
    oldestMs: Math.round(oldestUs / US_PER_MS),
    abandoned,
    offeredPerSecond: plan.ratePerSecond,
    timeoutMs: plan.timeoutUs === 0 ? null : plan.timeoutUs / US_PER_MS,
    sentPerSecond: inLastSecond((one) => one.sent),
    servedPerSecond: inLastSecond((one) => one.served),
    hasServedSince: lane.served > (last?.served ?? 0),
    lostPerSecond: inLastSecond(lostIn),
    ceilingPerSecond: SECOND_US / plan.serviceUs,
    sent,
    lost: lostIn(lane),
    timedOut,
    reads: prices ? { count: prices.took.count, waited: prices.waited } : null,
    ownWrites: prices ? { count: prices.changers, missed: prices.misled } : null,
  };
}

function laneIn(sample: Sample, name: string): LaneReading | undefined {
  return lanesIn(sample).find(({ plan }) => plan.name === name);
}

function curvesOf(samples: readonly Sample[]): Curves {
  const stride = Math.max(1, Math.ceil(samples.length / POINTS_MAX));
  const shown = samples.filter((_, i) => (samples.length - 1 - i) % stride === 0);
  const last = lanesIn(samples.at(-1));
  const names = last.map(({ plan }) => plan.name);
  const series: Record<string, QueueSeries> = {};
  for (const { id, title, unit, measure, expect, isKnown, isMean = false } of CURVES) {
    if (!last.some(isKnown ?? (() => true))) continue;
    const lines = Object.fromEntries(names.map((name) => [name, lineOf(shown, name, measure)]));
    const [only] = names;
    // The theoretical curve is drawn only for a single lane, because it would clutter a chart with several.
    const isAlone = names.length === 1 && only !== undefined && expect !== undefined && hasOneRate(samples);
    const expected = isAlone ? { expected: expectedLine(shown, only, expect, isMean) } : {};
    series[id] = { id, title, unit, lines, expected };
  }
  return { timeS: shown.map(({ atUs }) => atUs / SECOND_US), series };
}

/** The theory assumes a constant arrival rate. */
function hasOneRate(samples: readonly Sample[]): boolean {
  return (
    new Set(samples.flatMap((sample) => lanesIn(sample).map(({ plan }) => plan.ratePerSecond))).size === 1
  );
}

type Measure = (now: LaneReading, before: LaneReading, seconds: number) => number | null;
type Expect = (lane: ReturnType<typeof expectedLane>) => number;

interface Curve {
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  readonly measure: Measure;
  readonly expect?: Expect;
  /** True if the value is a mean since the last sample, so theory is evaluated at the middle of that interval. */
  readonly isMean?: boolean;
  /** Whether there is anything to draw for a lane. Default: always. */
  readonly isKnown?: (lane: LaneReading) => boolean;
}

const CURVES: readonly Curve[] = [
  {
    id: "waiting",
    title: "Queue length",
    unit: "",
    measure: (now) => now.waiting,
    expect: (lane) => lane.waiting,
  },
  {
    id: "wait",
    title: "Mean waiting time",
    unit: "s",
    measure: meanWaitS,
    expect: (lane) => lane.waitUs / SECOND_US,
    isMean: true,
  },
  { id: "served", title: "Throughput", unit: "per s", measure: perSecond((lane) => lane.served) },
  {
    id: "lost",
    title: "Dropped messages",
    unit: "per s",
    measure: perSecond(lostIn),
    isKnown: (lane) => lostIn(lane) > 0,
  },
  {
    id: "timed_out",
    title: "Timeouts",
    unit: "per s",
    measure: perSecond((lane) => lane.timedOut),
    isKnown: ({ plan }) => plan.timeoutUs > 0,
  },
];

function perSecond(count: (lane: LaneReading) => number): Measure {
  return (now, before, seconds) => (count(now) - count(before)) / seconds;
}

function meanWaitS(now: LaneReading, before: LaneReading): number | null {
  const calls = now.waits.count - before.waits.count;
  return calls === 0 ? null : (now.waits.sum - before.waits.sum) / calls / SECOND_US;
}

function lineOf(samples: readonly Sample[], name: string, measure: Measure): (number | null)[] {
  return samples.map((sample, i) => {
    const previous = samples[i - 1];
    const now = laneIn(sample, name);
    const before = previous === undefined ? undefined : laneIn(previous, name);
    if (now === undefined || before === undefined || previous === undefined) return null;
    return measure(now, before, (sample.atUs - previous.atUs) / SECOND_US);
  });
}

function expectedLine(
  samples: readonly Sample[],
  name: string,
  expect: Expect,
  isMean: boolean,
): (number | null)[] {
  return samples.map((sample, i) => {
    const { atUs } = sample;
    const plan = lanesIn(sample).find((lane) => lane.plan.name === name)?.plan;
    const sinceUs = isMean ? (samples[i - 1]?.atUs ?? atUs) : atUs;
    return plan === undefined ? null : expect(expectedLane(plan, (sinceUs + atUs) / 2));
  });
}

function lanesIn(sample: Sample | undefined): readonly LaneReading[] {
  return (sample?.custom as readonly LaneReading[] | undefined) ?? [];
}
