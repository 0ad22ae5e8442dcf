/** The four primitives as the Event store, the samples and `--summary` show them. Reading never changes a run. */

import { type Node, readObservations } from "#beam/kernel/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import {
  countOf,
  GROWING_COUNTER,
  mergeClocks,
  NO_CLOCK,
  readSharedData,
  SHARED_DATA,
  type VectorClock,
} from "#foundation/shared-data/index.ts";
import { readServerState, readTeam } from "#mabeam/platform/index.ts";
import type { Budget } from "./model/budget-machine.ts";
import { TASKS_SPENT } from "./model/budget-server.ts";
import type { ModelEvent } from "./model/causality.ts";
import { FACTS, type Fact } from "./model/facts.ts";
import type { ModelStore } from "./model/model-store.ts";
import { BUDGET, MODEL_STORE, ROUNDS } from "./model/names.ts";
import { BARRIER_TIMEOUT_US, ROUND_US } from "./model/protocol.ts";
import type { Rounds } from "./model/rounds-machine.ts";

export interface Machines {
  readonly [MODEL_STORE]: ModelStore;
  readonly [ROUNDS]: Rounds;
  readonly [BUDGET]: Budget;
}

/** Undefined in a run without this feature, and while no Raft server is running. */
export function readMachines(nodes: readonly Node[]): Machines | undefined {
  const team = readTeam(nodes);
  return ROUNDS in team ? (team as unknown as Machines) : undefined;
}

function budgetAtGate(node: Node): Budget | undefined {
  return readServerState<{ readonly budget: Budget | null }>(node, BUDGET)?.budget ?? undefined;
}

/** The highest limit that a replica or a gate knows. */
export function readLimit(nodes: readonly Node[]): number {
  const copies = [readMachines(nodes)?.[BUDGET], ...nodes.map(budgetAtGate)];
  return Math.max(...copies.map((budget) => budget?.limit ?? 0));
}

export interface PartyReading {
  readonly agent: string;
  /** From the opening of the round. Null until it has happened. */
  readonly arrivedMs: number | null;
  readonly releasedMs: number | null;
  /** The round of its weights in the average; null if that has none. */
  readonly inputRound: number | null;
}

export interface RoundReading {
  readonly round: number;
  /** A round whose host has gone counts as abandoned. */
  readonly state: "open" | "averaged" | "mixed" | "abandoned";
  readonly parties: readonly PartyReading[];
}

export interface History {
  readonly rounds: readonly RoundReading[];
  readonly events: readonly ModelEvent[];
}

/** Of the last rounds, oldest first. */
export function readHistory(nodes: readonly Node[], machines: Machines): History {
  const newest = machines[ROUNDS].round;
  const all = Array.from({ length: FACTS.keysKept }, (_, i) => newest - FACTS.keysKept + 1 + i).map(
    (round) => ({
      round,
      facts: readObservations<Fact>(nodes, FACTS, round),
    }),
  );
  return {
    rounds: all.flatMap(({ round, facts }) => roundOf(round, facts, round === newest) ?? []),
    events: all.flatMap(({ facts }) => facts.flatMap((fact) => (fact.kind === "event" ? [fact.event] : []))),
  };
}

function roundOf(round: number, facts: readonly Fact[], isNewest: boolean): RoundReading | undefined {
  const opened = facts.find((fact) => fact.kind === "opened");
  if (opened === undefined) return undefined;
  const inputs = facts.find((fact) => fact.kind === "averaged")?.inputs;
  const msOf = (kind: "arrived" | "released", agent: string): number | null => {
    const found = facts.find((fact) => fact.kind === kind && fact.agent === agent);
    const us = found !== undefined && "atUs" in found ? found.atUs - opened.atUs : Number.POSITIVE_INFINITY;
    // A paused agent still arrives when it resumes, long after the round is over.
    return us > ROUND_US + BARRIER_TIMEOUT_US ? null : Math.max(0, us) / 1_000;
  };
  const parties = opened.members.map((agent) => ({
    agent,
    arrivedMs: msOf("arrived", agent),
    releasedMs: msOf("released", agent),
    inputRound: inputs?.find((input) => input.agent === agent)?.round ?? null,
  }));
  const isOpen = isNewest && facts.every(({ kind }) => kind !== "abandoned");
  const isWhole = parties.every(({ inputRound }) => inputRound === round);
  const state = inputs ? (isWhole ? "averaged" : "mixed") : isOpen ? "open" : "abandoned";
  return { round, state, parties };
}

export interface Waits {
  /** From each arrival to its release, summed. It includes writing the weights and committing the last arrival. */
  readonly waitedMs: number;
  /** The part of it from each arrival to the last one. */
  readonly forSlowestMs: number;
}

/** Undefined until every party has been released. */
export function waitsOf({ parties }: RoundReading): Waits | undefined {
  if (parties.some(({ releasedMs }) => releasedMs === null)) return undefined;
  const lastMs = Math.max(...parties.map(({ arrivedMs }) => arrivedMs ?? 0));
  const sumUntil = (endOf: (releasedMs: number) => number): number =>
    Math.round(parties.reduce((sum, one) => sum + endOf(one.releasedMs ?? 0) - (one.arrivedMs ?? 0), 0));
  return { waitedMs: sumUntil((ms) => ms), forSlowestMs: sumUntil((ms) => Math.min(ms, lastMs)) };
}

export interface NodeBudget {
  readonly node: string;
  /** Its copy of the counter; null while it has none. */
  readonly seen: number | null;
  /** What it may still spend, as far as it knows. */
  readonly shareLeft: number;
}

export interface BudgetReading {
  readonly limit: number;
  /** The counter, with all running replicas merged. */
  readonly spent: number;
  readonly nodes: readonly NodeBudget[];
}

export function readBudget(nodes: readonly Node[]): BudgetReading {
  const replicas = nodes.map((node) => {
    const process = node.up ? processAt(node, SHARED_DATA) : undefined;
    const data = process && readSharedData(process);
    const counts = (data?.items.find(({ name }) => name === TASKS_SPENT)?.state ?? NO_CLOCK) as VectorClock;
    const upTo = budgetAtGate(node)?.shares.find((share) => share.node === node.index)?.upTo ?? 0;
    const shareLeft = data ? Math.max(0, upTo - countOf(counts, data.actor)) : 0;
    return {
      node: node.name,
      seen: data ? Number(GROWING_COUNTER.valueOf(counts)) : null,
      shareLeft,
      counts,
    };
  });
  const merged = replicas.reduce((all, { counts }) => mergeClocks(all, counts), NO_CLOCK);
  return {
    limit: readLimit(nodes),
    spent: Number(GROWING_COUNTER.valueOf(merged)),
    nodes: replicas.map(({ counts: _counts, ...replica }) => replica),
  };
}
