/** What an observer records of the two-phase commit protocol: how far each of the latest sales has got on each node. */

import type { World } from "#beam/world/world.ts";
import type { TwoPhaseState } from "../model/two-phase-commit.ts";
import { coreAt } from "./replicas.ts";

export interface Sale {
  readonly coordinator: number;
  readonly number: number;
  /** The participants whose yes has reached the coordinator. */
  readonly votes: readonly number[];
  readonly decision: "commit" | "abort" | null;
  /** By node: when it locked the seats for this sale, and when it unlocked them. */
  readonly lockedUs: readonly (number | null)[];
  readonly unlockedUs: readonly (number | null)[];
}

export interface SaleRecord {
  /** Oldest first. */
  readonly sales: readonly Sale[];
  /** The latest moment at which all participants of a sale had voted yes, and its coordinator had not decided. */
  readonly inDoubt: { readonly atUs: number; readonly coordinator: number } | null;
}

const KEPT = 12;
const EMPTY: SaleRecord = { sales: [], inDoubt: null };

/** Empty in other scenarios, whose measurement is something else. */
export function saleRecordIn({ scenario, measured }: World): SaleRecord {
  return scenario.measure === recordSales && measured !== undefined ? (measured as SaleRecord) : EMPTY;
}

function isLocked({ lockedUs, unlockedUs }: Sale, node: number): boolean {
  return lockedUs[node] !== null && unlockedUs[node] === null;
}

export function isOpen(sale: Sale): boolean {
  return sale.lockedUs.some((_, node) => isLocked(sale, node));
}

type Ticket = { readonly seller: number; readonly number: number } | null | undefined;

const isOf = (sale: Sale, ticket: Ticket): boolean =>
  ticket?.seller === sale.coordinator && ticket.number === sale.number;

/** The scenario's `measure`. */
export function recordSales(world: World): SaleRecord {
  const { nodes, nowUs } = world;
  let record = saleRecordIn(world);
  for (const node of nodes) {
    const core = coreAt<TwoPhaseState>(node, "two_phase_commit");
    if (core === undefined) continue;
    const { bound } = core.ledger;
    if (bound?.seller === node.index && !record.sales.some((sale) => isOf(sale, bound))) {
      const never = nodes.map(() => null);
      const sale = {
        coordinator: node.index,
        number: bound.number,
        votes: [],
        decision: null,
        lockedUs: never,
        unlockedUs: never,
      };
      const kept = record.sales.filter((one, i) => isOpen(one) || i > record.sales.length - KEPT);
      record = { ...record, sales: [...kept, sale] };
    }
    for (const [i, sale] of record.sales.entries()) {
      const next = advanced(sale, node.index, core, nowUs);
      if (next === sale) continue;
      const isInDoubt =
        next.decision === null && next.lockedUs.every((us) => us !== null) && next.lockedUs !== sale.lockedUs;
      const inDoubt = isInDoubt ? { atUs: nowUs, coordinator: next.coordinator } : record.inDoubt;
      record = { sales: record.sales.with(i, next), inDoubt };
    }
  }
  return record;
}

/** The same sale if this node has no news of it. */
function advanced(sale: Sale, node: number, { ledger, yes }: TwoPhaseState, nowUs: number): Sale {
  const isCoordinator = node === sale.coordinator;
  if (isOf(sale, ledger.bound)) {
    if (sale.lockedUs[node] === null) return { ...sale, lockedUs: sale.lockedUs.with(node, nowUs) };
    const hasNewVote = isCoordinator && yes !== null && yes.length - 1 > sale.votes.length;
    return hasNewVote ? { ...sale, votes: yes.filter((voter) => voter !== node) } : sale;
  }
  if (!isLocked(sale, node)) return sale;
  const unlocked = { ...sale, unlockedUs: sale.unlockedUs.with(node, nowUs) };
  if (!isCoordinator) return unlocked;
  const { owed } = ledger;
  return owed !== null && isOf(sale, owed.sale)
    ? { ...unlocked, decision: "commit", votes: owed.to }
    : { ...unlocked, decision: "abort" };
}
