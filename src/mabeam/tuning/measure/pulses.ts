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
const RISE = { latency: 1.2, load: 1.2 } as const;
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
  return (
    load > RISE.load * usual.load &&
    arrived * (1 - usual.load / load) > 3 * Math.sqrt((arrived * usual.load) / load)
  );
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

/** Whether some node answers far more slowly than usual, and queues requests or misses an SLO. Failures alone are more often a fault. */
export function isAnyNodeLate(slos: readonly Slo[], pulses: readonly AgedPulse[], usual: Usual): boolean {
  const nodes = byNode(newestPulses(pulses, 5));
  const noise = 4 * Math.sqrt(Math.max(2, usual.swing / nodes.length));
  return nodes.some((own) => {
    const [flow, last] = [poolPulses(own), newestPulses(own, 3)];
    const slowdown = poolPulses(last).latencyUs / usual.latencyUs;
    const isQueueing = slowdown > 4 && flow.growth > noise && !hasRisen(flow, usual);
    return isQueueing || (slowdown > 2 && slos.some((slo) => isClearlyMissed(slo, outcomesIn(slo, last))));
  });
}

/** Moving averages over calm times. `share` is the answers for each arrival, and `swing` the variance of the growth in half a second. */
export type Usual = Pick<Flow, "load" | "latencyUs"> & { readonly share: number; readonly swing: number };

/** Whether the answers have all but stopped, although requests keep coming. */
export function isStalled({ load, answered }: Flow, usual: Usual): boolean {
  return 4 * answered < Math.min(load, usual.load);
}

/** Answers follow a surge one latency late, so its first ticks show only a part of the capacity. */
function withoutLag(flow: Flow, usual: Usual, ticks: number): Flow {
  const share = Math.max(1 / 2, 1 - usual.latencyUs / (ticks * PULSE_US));
  const extra = Math.max(0, flow.answered - usual.load) * (1 / share - 1);
  return { ...flow, answered: Math.min(flow.answered + extra, (flow.answered + flow.load) / 2) };
}

/**
 * The shortest stretch of these pulses over which a backlog has grown beyond noise on most nodes. A step in the latency or the load
 * adds to the requests in flight once, and only an overload goes on adding. So the growth counts if the answers have stalled, if they
 * have had time to follow a surge, or if both halves of the stretch show it while answers get slower or are lost.
 */
export function findBacklog(pulses: readonly AgedPulse[], usual: Usual, isLosing: boolean): Flow | undefined {
  if (usual.load === 0 || Math.abs(usual.share - 1) > RATES_ALIKE) return undefined;
  const isSlower = isLosing || poolPulses(newestPulses(pulses, 1)).latencyUs > RISE.latency * usual.latencyUs;
  for (const ticks of HORIZONS.backlog.filter((one) => pulses.some(({ age }) => age >= one - 1))) {
    const own = newestPulses(pulses, ticks);
    const flow = poolPulses(own);
    const isSurge = hasRisen(flow, usual);
    const latencyUs = Math.max(usual.latencyUs, Math.min(flow.latencyUs, 3 * usual.latencyUs));
    const inFlight = ((flow.answered * own.length) / ticks) * (latencyUs / SECOND_US);
    const variance = Math.max(8, 2 * inFlight, isSurge || isLosing ? 0 : 2 * usual.swing);
    if (flow.growth <= 3 * Math.sqrt(variance) + flow.arrived / 50) continue;
    const nodes = byNode(own);
    if (2 * nodes.filter((one) => poolPulses(one).growth > 0).length <= nodes.length) continue;
    const newer = poolPulses(newestPulses(pulses, ticks / 2)).growth;
    const isSteady = isSlower && ticks >= 4 && 4 * Math.min(newer, flow.growth - newer) > flow.growth;
    const hasHadTime = ticks * PULSE_US > usual.latencyUs && 3 * flow.growth > flow.arrived;
    if (isSurge && (isSlower || hasHadTime)) return ticks <= 2 ? withoutLag(flow, usual, ticks) : flow;
    if (isSteady || isStalled(flow, usual)) return flow;
  }
  return undefined;
}
