/** Reads the replicas and the trainer for checkers, the summary and the page. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { primaryOf } from "#mabeam/pbft/index.ts";
import { REPLICA, replicaName, TRAINER } from "./model/names.ts";
import { isModelVersion } from "./model/registry.ts";
import type { ReplicaServer } from "./model/replica-server.ts";
import { trainerNode } from "./model/setup.ts";
import { outstandingOf, type Trainer } from "./model/trainer.ts";

function stateOf<S>(node: Node | undefined, name: string): S | undefined {
  const process = node && processAt(node, name);
  return process && (serverStateOf(process)?.state as S | undefined);
}

export function readReplica(node: Node): ReplicaServer | undefined {
  return stateOf(node, REPLICA);
}

export function readReplicas(nodes: readonly Node[]): readonly ReplicaServer[] {
  return nodes.flatMap((node) => readReplica(node) ?? []);
}

export function readTrainer(nodes: readonly Node[]): Trainer | undefined {
  return stateOf(nodes[trainerNode(nodes.length)], TRAINER);
}

/** Pre-prepare, prepare and commit messages by sequence number, for the newest ones. */
export function messagesBySequence(servers: readonly ReplicaServer[]): ReadonlyMap<number, number> {
  const totals = new Map<number, number>();
  for (const { sent } of servers)
    for (const [sequence, count] of sent) totals.set(sequence, (totals.get(sequence) ?? 0) + count);
  return totals;
}

export type PbftSummary = ReturnType<typeof summarize>;

export function summarize(nodes: readonly Node[]) {
  const servers = readReplicas(nodes);
  const correct = servers.filter(({ fault }) => fault === null).map(({ replica }) => replica);
  const highest = (values: readonly number[]): number => Math.max(0, ...values);
  const trainer = readTrainer(nodes);
  const group = trainer?.group ?? servers[0]?.replica.group;
  const view = highest(correct.filter(({ isChangingView }) => !isChangingView).map((one) => one.view));
  const answers = trainer?.submissions.flatMap(({ answer }) => answer ?? []) ?? [];
  const promoted = answers.at(-1)?.promoted;
  const open = trainer && outstandingOf(trainer);
  return {
    replicas: nodes.length,
    tolerated: group?.tolerated ?? null,
    quorum: group?.quorum ?? null,
    byzantine: servers.flatMap(({ fault, replica }) => (fault === null ? [] : [replicaName(replica.self)])),
    view,
    primary: group === undefined ? null : replicaName(primaryOf(group, view)),
    decisions: highest(correct.map(({ current }) => current.sequence)),
    stableCheckpoint: highest(correct.map(({ stable }) => stable.snapshot.sequence)),
    // Not of the newest decision, whose slowest messages may be still to come.
    messagesPerDecision: messagesBySequence(servers).get(answers.at(-2)?.sequence ?? 0) ?? null,
    rejectedMessages: correct.reduce((sum, { rejected }) => sum + rejected, 0),
    waitingSinceUs: open?.sentUs ?? null,
    promoted: isModelVersion(promoted) ? promoted : null,
  };
}
