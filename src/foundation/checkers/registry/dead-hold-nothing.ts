/**
 * N2: when a registered process dies, its entry is removed before its node's clock advances.
 *
 * The DOWN message queues like any other, so the entry need only be gone when the node is idle at that instant. A busy, suspended
 * or dead server is checked again later. Remote holders are left to the failure detector.
 *
 * A caller that inserts its own entry can die before its request for a monitor reaches the server. Only such an entry may stay,
 * until the next sweep.
 */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { censusReaders, NOT_YET } from "#beam/world/checkers/census-reader.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { type Finding, findings, slotsOf } from "#beam/world/checkers/findings.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import {
  HOLDERS_TABLE,
  PROCESS_REGISTRY,
  type RegistryEntry,
  type RegistryState,
  readRegistry,
} from "../../registry/index.ts";
import type { ServiceChange } from "../services/service-checker.ts";
import { registryChanges } from "./registry-changes.ts";

const joinDeadHolders = censusReaders({ after: "rest", hasBirths: false }, () => {
  const deadEntries = findings(findDeadEntries);
  return (node) => (hasServerHeard(node) ? deadEntries(node) : NOT_YET);
});

export const deadHoldNothing: Checker = {
  id: "dead_hold_nothing",
  title: "No stale registrations: a dead process holds no name.",
  source: "Naming invariant N2",
  create(world) {
    const dead = joinDeadHolders(world);
    const server = registryChanges(world);
    const overlooked = new SmallMap<Pid, true>();
    const isKnownToServer = (node: Node, { pid }: RegistryEntry): boolean =>
      readRegistry(node)?.backend !== "switchable" || isMonitored(node, pid) || overlooked.get(pid) === true;
    return watch({
      memory: [dead, server, overlooked],
      subscriptions: [dead.subscription, { detector: server, changeBits: 1 }],
      comparer: dead,
      look(node) {
        const holder = server.change && overlookedHolder(server.change);
        if (holder !== undefined) overlooked.set(holder, true);
        const stale = dead.change?.find((entry) => isKnownToServer(node, entry));
        return (
          stale &&
          `${stale.namespace}/${stale.key} on ${node.name} is still held by ${stale.pid.toString()}, which is dead`
        );
      },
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

function isMonitored(node: Node, pid: Pid): boolean {
  return node.tables.get(HOLDERS_TABLE)?.rows.has(pid) === true;
}

/** The holder whose registration the server has just handled without monitoring it. */
function overlookedHolder({
  node,
  before,
  after,
  isSameServer,
}: ServiceChange<RegistryState>): Pid | undefined {
  if (!isSameServer || after?.backend !== "switchable" || after.registrations === before?.registrations)
    return undefined;
  const entries = readRegistry(node)?.entries ?? [];
  const sender = node.trace.read(node.currentSeq)?.peer;
  // The server has either inserted the newest entry, or taken a caller's request for a monitor.
  const entry =
    after.data === before?.data
      ? entries.find(({ pid }) => pid.serial === sender && node.find(pid)?.busy === false)
      : entries.toSorted((a, b) => a.serial - b.serial).at(-1);
  return entry === undefined || isMonitored(node, entry.pid) ? undefined : entry.pid;
}

/** The server counts its registrations: while its state is the same, it knows of no new entry. */
function findDeadEntries(node: Node): Finding<readonly RegistryEntry[] | undefined> {
  const server = serverOf(node) as Process;
  const { state } = server;
  const entries = (readRegistry(node)?.entries ?? []).filter(({ pid }) => pid.node === node.index);
  const dead = entries.filter(({ pid }) => node.find(pid) === undefined);
  return {
    value: dead.length === 0 ? undefined : dead,
    slots: slotsOf([server, ...entries].map(({ pid }) => pid)),
    isChangedBy: () => false,
    holds: () => server.state === state,
  };
}
