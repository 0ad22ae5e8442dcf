/** What the nodes' pulses of the last two seconds show: the load, a growing backlog, and lost requests. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { type Loop, PULSE_US, type Pulse, type Slo } from "../model/index.ts";
import { byNode, isClearlyMissed, isOverBudget, missesOnMostNodes, outcomesIn } from "./outcomes.ts";

/** A pulse with the number of the coordinator's tick in which it came, counted back from 0 for the newest. */
export type AgedPulse = Pulse & { readonly age: number };

/** Pulses pooled. The rates are per second and node. `growth` is the number of requests that arrived and were not answered. */
export type Flow = {
  readonly load: number;
  readonly answered: number;
  readonly latencyUs: number;
  readonly arrived: number;
  readonly growth: number;
};

/** The numbers of newest ticks in which a backlog and a loss are looked for. A steep one shows in few, and a slight one in many. */
const HORIZONS = { backlog: [1, 2, 4, 8, 16], loss: [1, 3, 10] } as const;
/** The factors by which the latency and the load must have risen to count as higher. */
const RISE = { latency: 1.2, load: 1.3 } as const;
/** The answers may differ from the arrivals by this share in calm times. Beyond that, they count something else, such as batches. */
const RATES_ALIKE = 0.15;

/** The SLOs that count requests, unlike the platform's own on training. */
export function listRequestSlos({ slos }: Pick<Loop, "slos">): readonly Slo[] {
  return slos.filter(({ id, judgesModel }) => !judgesModel && id !== "training_progress");
}

export function newestPulses(pulses: readonly AgedPulse[], ticks: number): readonly AgedPulse[] {
  return pulses.filter(({ age }) => age < ticks);
}

export function poolPulses(pulses: readonly Pulse[]): Flow {
  const [arrived, answered] = [sumBy(pulses, (one) => one.arrived), sumBy(pulses, (one) => one.answered)];
  const seconds = (Math.max(1, pulses.length) * PULSE_US) / SECOND_US;
  const latencyUs = sumBy(pulses, (one) => one.waitedUs) / Math.max(1, answered);
  return {
    load: arrived / seconds,
    answered: answered / seconds,
    latencyUs,
    arrived,
    growth: arrived - answered,
  };
}

/** The bad events of all these SLOs. */
export function countBad(slos: readonly Slo[], pulses: readonly Pulse[]): number {
  return sumBy(slos, (slo) => outcomesIn(slo, pulses).bad);
}

/** Whether the load is clearly above the usual one, by more than Poisson arrivals vary. */
export function hasRisen({ load, arrived }: Flow, usual: Pick<Flow, "load">): boolean {
  return load > RISE.load * usual.load && arrived * (1 - usual.load / load) > 2 * Math.sqrt(arrived);
}

/** Whether most nodes miss an SLO beyond doubt, and still do in the newest ticks. */
export function isLosing(slos: readonly Slo[], pulses: readonly AgedPulse[]): boolean {
  return slos.some(
    (slo) =>
      isOverBudget(slo, outcomesIn(slo, newestPulses(pulses, 2))) &&
      HORIZONS.loss.some((ticks) => {
        const own = newestPulses(pulses, ticks);
        return isClearlyMissed(slo, outcomesIn(slo, own)) && missesOnMostNodes(slo, own);
      }),
  );
}

interface Past {
  /** In calm times. */
  readonly usual: Pick<Flow, "load" | "answered" | "latencyUs">;
  /** How many of the newest ticks show the present values alone. */
  readonly settledTicks: number;
  readonly isLosing: boolean;
}

/**
 * The shortest stretch over which a backlog has grown beyond noise, while the latency has risen. A step in the latency adds to the
 * requests in flight once, and only an overload goes on adding. So unless the load has risen, both halves must show the growth.
 */
export function findBacklog(
  pulses: readonly AgedPulse[],
  { usual, settledTicks, isLosing }: Past,
): Flow | undefined {
  if (usual.load === 0 || Math.abs(usual.answered - usual.load) > RATES_ALIKE * usual.load) return undefined;
  const last = poolPulses(newestPulses(pulses, 1));
  if (!isLosing && last.latencyUs <= RISE.latency * usual.latencyUs) return undefined;
  for (const ticks of HORIZONS.backlog.filter((one) => one <= settledTicks)) {
    const own = newestPulses(pulses, ticks);
    const flow = poolPulses(own);
    const inFlight = Math.max(4, (flow.answered * (own.length / ticks) * usual.latencyUs) / SECOND_US);
    const noise = 3 * Math.sqrt(2 * inFlight) + inFlight / 4 + flow.arrived / 50;
    const newer = poolPulses(newestPulses(pulses, ticks / 2)).growth;
    const isSteady = ticks >= 4 && 4 * Math.min(newer, flow.growth - newer) > flow.growth;
    const onMostNodes =
      2 * byNode(own).filter((one) => poolPulses(one).growth > 0).length > byNode(own).length;
    if (flow.growth > noise && onMostNodes && (isSteady || hasRisen(flow, usual))) return flow;
  }
  return undefined;
}
