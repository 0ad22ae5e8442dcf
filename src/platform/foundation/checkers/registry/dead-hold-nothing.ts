/**
 * N2: when a registered process dies, its entry is removed before its node's clock advances.
 *
 * The DOWN message queues like any other, so the entry need only be gone when the node is idle at that instant. A busy, suspended
 * or dead server is checked again later. Remote holders are left to the failure detector.
 */

import type { Node, Pid, Process } from "../../../../engine/kernel/index.ts";
import { censusReaders, NOT_YET } from "../../../../engine/world/checkers/census-reader.ts";
import type { Checker } from "../../../../engine/world/checkers/checker.ts";
import { type Finding, findings, slotsOf } from "../../../../engine/world/checkers/findings.ts";
import { watch } from "../../../../engine/world/checkers/watch.ts";
import { HOLDERS_TABLE, PROCESS_REGISTRY, readRegistry } from "../../process-registry/index.ts";

const joinDeadHolders = censusReaders({ after: "rest", hasBirths: false }, () => {
  const deadHolder = findings(findDeadHolder);
  return (node) => (hasServerHeard(node) ? deadHolder(node) : NOT_YET);
});

export const deadHoldNothing: Checker = {
  id: "dead_hold_nothing",
  title: "No stale registrations: a dead process holds no name.",
  source: "Naming invariant N2",
  create(world) {
    const dead = joinDeadHolders(world);
    return watch({
      memory: [dead],
      subscriptions: [dead.subscription],
      comparer: dead,
      look: () => dead.change,
    });
  },
};

/** Of a node at rest: the registry server is free. */
function hasServerHeard(node: Node): boolean {
  if (node.paused) return false;
  const server = serverOf(node);
  if (server === undefined || server.loop === undefined || server.frame !== undefined) return false;
  return !server.busy && server.suspensions === 0 && server.mailboxLength === 0;
}

function serverOf(node: Node): Process | undefined {
  const pid = node.names.get(PROCESS_REGISTRY);
  return pid === undefined ? undefined : node.find(pid);
}

/** The server counts its registrations: while its state is the same, there is no new entry. */
function findDeadHolder(node: Node): Finding<string | undefined> {
  const server = serverOf(node) as Process;
  const { state } = server;
  const view = readRegistry(node);
  // A caller that inserts its own entry can die before it asks for a monitor. The next sweep removes that entry.
  const isMonitored = (pid: Pid) =>
    view?.backend !== "switchable" || node.tables.get(HOLDERS_TABLE)?.rows.has(pid);
  const entries = (view?.entries ?? []).filter(({ pid }) => pid.node === node.index && isMonitored(pid));
  const dead = entries.find(({ pid }) => node.find(pid) === undefined);
  return {
    value:
      dead &&
      `${dead.namespace}/${dead.key} on ${node.name} is still held by ${dead.pid.toString()}, which is dead`,
    slots: slotsOf([server, ...entries].map(({ pid }) => pid)),
    isChangedBy: () => false,
    holds: () => server.state === state,
  };
}
