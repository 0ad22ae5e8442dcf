/**
 * Each node's state over time: down, paused, follower, candidate or leader.
 *
 * Put together from the faults, the nodes' downtimes (a node whose first process ends goes down by itself) and the domain
 * events of the replicated log. Where the beginning of the run is no longer kept, the first phase is what the later events imply.
 */

import type { ByEvent, DomainEvent } from "#beam/world/domain-log.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import type { Run } from "../run/run.ts";

export type Phase = "up" | "leader" | "candidate" | "paused" | "down";

export interface PhaseStart {
  readonly fromUs: number;
  readonly phase: Phase;
}

interface Change {
  readonly atUs: number;
  readonly node: number;
  /** What happened; "resumed" and "unchosen" end a phase without naming the next. */
  readonly what: "down" | "up" | "paused" | "resumed" | "leader" | "candidate" | "unchosen";
}

/** The phases of every node, oldest first. Consecutive phases differ, and the first begins at 0. */
export function nodePhases(run: Run): PhaseStart[][] {
  const changes = [...faultChanges(run), ...consensusChanges(run)];
  changes.sort((a, b) => a.atUs - b.atUs);
  const phases = run.world.nodes.map(({ index }): PhaseStart[] => [
    { fromUs: 0, phase: firstPhase(run, index, changes) },
  ]);
  const before = new Map<number, Phase>();
  for (const { atUs, node, what } of changes) {
    const list = phases[node];
    const now = list?.at(-1)?.phase;
    if (list === undefined || now === undefined) continue;
    const next = phaseAfter(now, what, before.get(node) ?? "up");
    if (what === "paused" && now !== "paused") before.set(node, now);
    if (next !== now) list.push({ fromUs: atUs, phase: next });
    if (next === "leader") endOtherLeaders(phases, node, atUs);
  }
  return phases;
}

function phaseAfter(now: Phase, what: Change["what"], before: Phase): Phase {
  if (what === "down" || what === "paused") return what;
  if (now === "down") return what === "up" ? "up" : "down";
  if (now === "paused") return what === "resumed" ? before : "paused";
  if (what === "leader" || what === "candidate") return what;
  return what === "resumed" ? now : "up";
}

/** Ends the phase of the losing candidates, which emit no event when they learn of the winner. */
function endOtherLeaders(phases: readonly PhaseStart[][], winner: number, atUs: number): void {
  phases.forEach((list, node) => {
    if (node !== winner && list.at(-1)?.phase === "candidate") list.push({ fromUs: atUs, phase: "up" });
  });
}

function firstPhase(run: Run, node: number, changes: readonly Change[]): Phase {
  const first = changes.find(({ what }) => what === "leader" || what === "unchosen");
  if (first?.what === "unchosen" && first.node === node) return "leader";
  const isQuiet = first === undefined && readLeader(run.world.nodes)?.node === node;
  return isQuiet ? "leader" : "up";
}

function faultChanges({ world, faults }: Run): Change[] {
  const downtimes = world.outages.items.filter(({ peer }) => peer === null);
  return [
    ...downtimes.map(({ atUs, node, isOver }): Change => ({ atUs, node, what: isOver ? "up" : "down" })),
    ...faults.flatMap(({ effect, nodes, fromUs, toUs }): Change[] => {
      if (effect !== "pause") return [];
      const node = world.nodes.findIndex(({ name }) => name === nodes[0]);
      return [
        { atUs: fromUs, node, what: "paused" },
        ...(toUs === null ? [] : [{ atUs: toUs, node, what: "resumed" as const }]),
      ];
    }),
  ];
}

const CONSENSUS_CHANGES: ByEvent<Change["what"]> = {
  "raft.election_started": "candidate",
  "raft.leader_elected": "leader",
  "raft.stepped_down": "unchosen",
};

export function isPhaseEvent({ name }: DomainEvent): boolean {
  return Object.hasOwn(CONSENSUS_CHANGES, name);
}

function consensusChanges({ domain, archive }: Run): Change[] {
  return (archive?.events ?? domain.since(0)).flatMap(({ atUs, node, name }: DomainEvent) => {
    const what = CONSENSUS_CHANGES[name];
    return what === undefined ? [] : [{ atUs, node, what }];
  });
}
