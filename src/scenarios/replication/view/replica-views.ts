/** The views of the box offices: the hall on the two sides of a partition, one two-phase commit, and the counters that gossip. */

import type { Run } from "#analysis/run/run.ts";
import type { World } from "#beam/world/world.ts";
import type { LiveView } from "#worker/live-view.ts";
import { readSales } from "../readings/box-offices.ts";
import { readCounters } from "../readings/replicas.ts";
import { isOpen, type Sale, type SaleRecord, saleRecordIn } from "../readings/sale-record.ts";
import { salesOf } from "./sales.ts";
import type { SalesAssigns } from "./sales-assigns.ts";

interface Offices {
  /** Null in a run without box offices. */
  readonly sales: SalesAssigns | null;
  /** By node: the nodes whose messages do not reach it. */
  readonly cuts: readonly (readonly number[])[];
}

/** The offices on one side of the latest partition, or of the one that the button would make. */
export interface HallSide {
  readonly names: readonly string[];
  /** By protocol: the tickets that they have sold, and their buyers who left without an answer. */
  readonly sold: Readonly<Record<string, number>>;
  readonly refused: Readonly<Record<string, number>>;
}

export interface SeatsAssigns extends Offices {
  readonly majority: HallSide;
  readonly minority: HallSide;
  readonly wasCut: boolean;
}

export interface CommitAssigns extends Offices, Pick<SaleRecord, "inDoubt"> {
  readonly down: readonly boolean[];
  readonly sale: Sale | null;
}

export interface CounterAssigns extends Offices {
  readonly counters: ReturnType<typeof readCounters>;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly seats: SeatsAssigns;
    readonly "two-phase-commit": CommitAssigns;
    readonly counters: CounterAssigns;
  }
}

function officesOf(world: World): Offices {
  const indices = world.nodes.map(({ index }) => index);
  return {
    sales: salesOf(world),
    cuts: indices.map((a) => indices.filter((b) => world.network.isCut(b, a))),
  };
}

function sidesOf({ faults, world: { nodes } }: Run): Omit<SeatsAssigns, keyof Offices> {
  const cut = faults.findLast((one) => one.effect === "partition" && one.nodes.length < nodes.length);
  const group = cut?.nodes ?? nodes.slice(-2).map(({ name }) => name);
  const [minority, majority] = [true, false]
    .map((isInGroup): HallSide => {
      const own = nodes.filter(({ name }) => group.includes(name) === isInGroup);
      const sales = readSales(own);
      return {
        names: own.map(({ name }) => name),
        sold: Object.fromEntries(sales.map(({ protocol, sold, late }) => [protocol, sold + late])),
        refused: Object.fromEntries(sales.map(({ protocol, left, late }) => [protocol, left - late])),
      };
    })
    .sort((a, b) => a.names.length - b.names.length) as [HallSide, HallSide];
  return { majority, minority, wasCut: cut !== undefined };
}

export function createSeatsView(): LiveView<"seats"> {
  return { name: "seats", render: (run) => ({ ...officesOf(run.world), ...sidesOf(run) }) };
}

/** A sale without a fault is over well within this time. */
const STUCK_US = 150_000;
/** How long a sale that was stuck stays in view after its end. */
const LINGER_US = 2_500_000;

/** The stuck sale that locks most nodes, or one that all have voted for, or else the one that ended last. */
function shownSaleOf({ sales }: SaleRecord, nowUs: number): Sale | null {
  const startOf = (sale: Sale): number => sale.lockedUs[sale.coordinator] ?? 0;
  const endOf = (sale: Sale): number =>
    isOpen(sale) ? nowUs : Math.max(...sale.unlockedUs.map((us) => us ?? 0));
  const reachOf = ({ lockedUs }: Sale): number => lockedUs.filter((us) => us !== null).length;
  const lasted = (sale: Sale): number => endOf(sale) - startOf(sale);
  const stuck = sales.filter((sale) =>
    isOpen(sale) ? lasted(sale) > STUCK_US : lasted(sale) > 1_000_000 && nowUs - endOf(sale) < LINGER_US,
  );
  const ended = sales.filter((sale) => !isOpen(sale)).sort((a, b) => endOf(a) - endOf(b));
  const prepared = sales.find((sale) => isOpen(sale) && !sale.lockedUs.includes(null));
  return stuck.sort((a, b) => reachOf(b) - reachOf(a))[0] ?? prepared ?? ended.at(-1) ?? sales[0] ?? null;
}

export function createCommitView(): LiveView<"two-phase-commit"> {
  return {
    name: "two-phase-commit",
    render({ world }) {
      const record = saleRecordIn(world);
      const down = world.nodes.map(({ up }) => !up);
      return { ...officesOf(world), down, sale: shownSaleOf(record, world.nowUs), inDoubt: record.inDoubt };
    },
  };
}

export function createCountersView(): LiveView<"counters"> {
  return {
    name: "counters",
    render: ({ world }) => ({ ...officesOf(world), counters: readCounters(world.nodes) }),
  };
}
