/**
 * A benchmark session: several rounds, interleaved so that a slow period affects all engines alike. In each round, with fresh
 * isolates, every case is measured on the BEAM and then on each engine before the next case starts.
 */

import type { Beam } from "./beam.ts";
import { type BeamMetric, nameFor } from "./beam-metrics.ts";
import type { Engine } from "./engine.ts";
import type { Order, Sample } from "./measure.ts";

export interface SessionPlan {
  readonly orders: readonly Order[];
  readonly engines: readonly Engine[];
  readonly beam: Beam | undefined;
  readonly runs: number;
  readonly isFresh: boolean;
  /** Time limit. No round starts that would probably exceed it, and no case starts after it. */
  readonly limitMs: number;
  readonly say: (line: string) => void;
}

export interface SessionOutcome {
  /** Samples by engine name and order; none for an order that timed out. */
  readonly samples: ReadonlyMap<string, ReadonlyMap<Order, readonly Sample[]>>;
  /** Each engine's own title, by name. */
  readonly titles: ReadonlyMap<string, string>;
  readonly beam: readonly BeamMetric[];
  readonly runs: number;
}

type Samples = Map<string, Map<Order, Sample[]>>;

/** Cases that take seconds on the BEAM run once per round, and the others three times. */
const SLOW_ON_BEAM = new Set(["spawn1m", "bigring", "supstart", "timers"]);
const BEAM_RUNS = 3;

export async function runSession(plan: SessionPlan, nowMs: () => number): Promise<SessionOutcome> {
  const samples: Samples = new Map();
  const beam: BeamMetric[] = [];
  const startMs = nowMs();
  let runs = 0;
  while (runs < plan.runs) {
    const elapsedMs = nowMs() - startMs;
    if (runs > 0 && elapsedMs + elapsedMs / runs > plan.limitMs) {
      plan.say(`stopped after ${runs} of ${plan.runs} runs: another would take too long`);
      break;
    }
    const isOver = (): boolean => nowMs() - startMs > plan.limitMs;
    beam.push(...(await wholeRun(plan, samples, isOver)));
    runs++;
  }
  const titles = new Map(plan.engines.map((engine) => [engine.name, engine.title()]));
  return { samples, titles, beam, runs };
}

async function wholeRun(
  plan: SessionPlan,
  samples: Samples,
  isOver: () => boolean,
): Promise<readonly BeamMetric[]> {
  const beam: BeamMetric[] = [];
  const asked = new Set<string>();
  if (!plan.isFresh) for (const engine of plan.engines) await openWarm(engine);
  for (const order of plan.orders) {
    if (isOver()) {
      plan.say(`stopped before ${order.id}: out of time; use --shape to measure fewer cases`);
      break;
    }
    const name = nameFor(order.id);
    if (plan.beam !== undefined && name !== undefined && !asked.has(name)) {
      asked.add(name);
      beam.push(...(await measureBeam(plan.beam, name)));
    }
    for (const engine of plan.engines) await measureWith(engine, order, plan, samples);
  }
  return beam;
}

/** Measures an order, unless it timed out before. */
async function measureWith(engine: Engine, order: Order, plan: SessionPlan, samples: Samples): Promise<void> {
  const own = samples.get(engine.name) ?? new Map<Order, Sample[]>();
  samples.set(engine.name, own);
  const before = own.get(order);
  if (before?.length === 0) return;
  if (plan.isFresh) await engine.openIsolate();
  const sample = await engine.measure(order);
  const what = `${engine.title()} ${order.id}${order.ofPopulation ? ` of ${order.size}` : ""}`;
  own.set(order, sample === undefined ? [] : [...(before ?? []), sample]);
  plan.say(sample === undefined ? `${what}: timed out after ${order.timeoutMs / 1_000} s` : what);
  if (sample === undefined && !plan.isFresh) await openWarm(engine);
}

async function openWarm(engine: Engine): Promise<void> {
  await engine.openIsolate();
  await engine.warmUp();
}

function measureBeam(beam: Beam, name: string): Promise<readonly BeamMetric[]> {
  if (name === "registry" && !beam.hasElixir) return Promise.resolve([]);
  return beam.measure(name, SLOW_ON_BEAM.has(name) ? 1 : BEAM_RUNS);
}
