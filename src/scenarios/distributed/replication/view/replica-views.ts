/** The views of the two pages that look inside one protocol: two-phase commit, and the counters that gossip. */

import type { World } from "../../../../engine/world/world.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { readSales } from "../readings/box-offices.ts";
import { type CommitReading, readCommit, readCounters } from "../readings/replicas.ts";
import { rowOf } from "./sales.ts";
import type { SaleRow } from "./sales-assigns.ts";

interface Offices {
  readonly names: readonly string[];
  /** By node: the nodes whose messages do not reach it. */
  readonly cuts: readonly (readonly number[])[];
  readonly protocols: Readonly<Record<string, SaleRow>>;
}

export interface CommitAssigns extends Offices {
  readonly replicas: readonly Pick<CommitReading, "phase" | "coordinator">[];
}

export interface CounterAssigns extends Offices {
  readonly stock: number;
  readonly counters: ReturnType<typeof readCounters>;
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "two-phase-commit": CommitAssigns;
    readonly counters: CounterAssigns;
  }
}

function officesOf({ nodes, network }: World): Offices & { readonly stock: number } {
  const sales = readSales(nodes);
  const indices = nodes.map(({ index }) => index);
  return {
    names: nodes.map(({ name }) => name),
    cuts: indices.map((a) => indices.filter((b) => network.isCut(b, a))),
    protocols: Object.fromEntries(sales.map((sale) => [sale.protocol, rowOf(sale)])),
    stock: sales[0]?.stock ?? 0,
  };
}

export function createCommitView(): LiveView<"two-phase-commit"> {
  return {
    name: "two-phase-commit",
    render: ({ world }) => ({
      ...officesOf(world),
      replicas: world.nodes.map(readCommit).map(({ phase, coordinator }) => ({ phase, coordinator })),
    }),
  };
}

export function createCountersView(): LiveView<"counters"> {
  return {
    name: "counters",
    render: ({ world }) => ({ ...officesOf(world), counters: readCounters(world.nodes) }),
  };
}
