/** Latency, availability and cost as measured so far: for the page, the comparison and `--summary`. */

import type { Node } from "#beam/kernel/index.ts";
import { type Histogram, quantileOfHistogram } from "#beam/numeric/index.ts";
import type { Network } from "#beam/world/network.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { extraNodeOf, memberNodes } from "#mabeam/platform/index.ts";
import type { Layout } from "./layout.ts";
import { billedTotalUs, type Dispatch, NO_DISPATCH } from "./model/dispatcher.ts";
import { DISPATCHER, MULTI_REGION, WRITE_CLIENT } from "./model/names.ts";
import { readStored } from "./model/stored-server.ts";
import { NO_WRITES, type Writes } from "./model/write-client.ts";

const HOUR_US = 3_600_000_000;
const GB = 1_000_000_000;

export function clientNode(nodes: readonly Node[]): Node | undefined {
  return extraNodeOf(nodes, MULTI_REGION);
}

export function readWrites(nodes: readonly Node[]): Writes {
  return readStored<Writes>(clientNode(nodes), WRITE_CLIENT) ?? NO_WRITES;
}

export function readDispatch(nodes: readonly Node[]): Dispatch {
  return readStored<Dispatch>(clientNode(nodes), DISPATCHER) ?? NO_DISPATCH;
}

export interface Figures {
  /** From the client's send to its acknowledgement; null before the first. */
  readonly commitP50Us: number | null;
  readonly commitP99Us: number | null;
  /** The share of writes that were acknowledged in time. */
  readonly availability: number | null;
  readonly acknowledged: number;
  readonly failed: number;
  readonly leaderZone: string | null;
  /** In the price table's currency: the use so far, extrapolated to an hour. */
  readonly costPerHour: {
    readonly nodes: number;
    readonly transfer: number;
    readonly onDemand: number;
    readonly total: number;
  };
  readonly onDemand: {
    readonly coldStarts: number;
    readonly served: number;
    readonly queued: number;
    readonly billedUs: number;
    readonly coldP50Us: number | null;
    readonly warmP50Us: number | null;
  };
}

function quantile(histogram: Histogram, p: number): number | null {
  return histogram.count === 0 ? null : Math.round(quantileOfHistogram(histogram, p));
}

/** The sender pays. The client's traffic and traffic within a zone are free. */
function transferCost({ sites, prices }: Layout, network: Network): number {
  let cost = 0;
  for (const [from, a] of sites.entries()) {
    for (const [to, b] of sites.entries()) {
      const price = prices.get(a.region)?.[a.region === b.region ? "zoneGb" : "regionGb"] ?? 0;
      if (a.zone !== b.zone) cost += (price * network.peek(from, to).bytes) / GB;
    }
  }
  return cost;
}

function costOf(nodes: readonly Node[], layout: Layout, network: Network): Figures["costPerHour"] {
  const { billedUs } = readDispatch(nodes);
  const elapsedUs = Math.max(1, ...nodes.map(({ nowUs }) => nowUs));
  const prices = layout.sites.flatMap(({ region }) => layout.prices.get(region) ?? []);
  const reserved = prices.reduce((sum, { nodeHour }) => sum + nodeHour, 0);
  const onDemand = prices.reduce(
    (sum, { agentHour }, node) => sum + (agentHour * (billedUs[node] ?? 0)) / elapsedUs,
    0,
  );
  const transfer = (transferCost(layout, network) * HOUR_US) / elapsedUs;
  return { nodes: reserved, transfer, onDemand, total: reserved + transfer + onDemand };
}

export function readFigures(nodes: readonly Node[], layout: Layout, network: Network): Figures {
  const { latencyUs, failed } = readWrites(nodes);
  const dispatch = readDispatch(nodes);
  const acknowledged = latencyUs.count;
  return {
    commitP50Us: quantile(latencyUs, 0.5),
    commitP99Us: quantile(latencyUs, 0.99),
    availability: acknowledged + failed === 0 ? null : acknowledged / (acknowledged + failed),
    acknowledged,
    failed,
    leaderZone: layout.sites[readLeader(nodes)?.node ?? -1]?.zone ?? null,
    costPerHour: costOf(nodes, layout, network),
    onDemand: {
      coldStarts: dispatch.coldStarts,
      served: dispatch.coldUs.count + dispatch.warmUs.count,
      queued: dispatch.queue.length,
      billedUs: billedTotalUs(dispatch),
      coldP50Us: quantile(dispatch.coldUs, 0.5),
      warmP50Us: quantile(dispatch.warmUs, 0.5),
    },
  };
}

/** Totals so far, apart from `nodesDown`. */
export interface RegionSample {
  readonly acknowledged: number;
  readonly failed: number;
  readonly latencyUs: number;
  readonly billedUs: number;
  readonly nodesDown: number;
}

export function takeRegionSample(nodes: readonly Node[]): RegionSample {
  const { latencyUs, failed } = readWrites(nodes);
  const billedUs = billedTotalUs(readDispatch(nodes));
  const nodesDown = memberNodes(nodes).filter(({ up }) => !up).length;
  return { acknowledged: latencyUs.count, failed, latencyUs: latencyUs.sum, billedUs, nodesDown };
}
