/**
 * Process spawn and exit.
 *
 * Exit order, as observed on OTP 25: the process leaves the process table and its name is released, then linked processes
 * get exit signals, then monitors get DOWN in the order in which they were set. Tables that it owned go to their heirs first, or are deleted.
 */

import type { Mfa } from "./code.ts";
import { findConsoleOrigin, markConsoleProcess } from "./console-effects.ts";
import type { SpawnOptions } from "./context.ts";
import { startEffectTrace } from "./effect-trace.ts";
import { Frame } from "./frame.ts";
import type { Node } from "./node.ts";
import { Process, STATUS } from "./process.ts";
import { SIGNAL } from "./signal.ts";
import { passToHeirs } from "./table-calls.ts";
import { Pid, type Term } from "./term.ts";
import { sendNotice } from "./timing.ts";
import { EVENT_KIND } from "./trace.ts";
import { isElsewhere, leaveList } from "./watch.ts";

export function spawnProcess(node: Node, mfa: Mfa, options: SpawnOptions | undefined): Process {
  const entry = node.entries.get(mfa[0], mfa[1]);
  const slot = node.freeSlots.pop() ?? node.slots.length;
  const { current } = node;
  const parent = current?.pid;
  const own = options?.label === undefined ? entry : node.entries.labelled(entry, options.label);
  const process = new Process(new Pid(node.index, ++node.serial, slot), parent, own, node.nowUs);
  process.frame = new Frame(entry, mfa[2]);
  if (node.consoleActor !== undefined && current !== undefined)
    markConsoleProcess(process.pid, findConsoleOrigin(node.consoleActor, node.nowUs));
  if (options?.isTraced === true && parent !== undefined) startEffectTrace(node, parent, process.pid);
  node.slots[slot] = process;
  node.processCount++;
  node.dirtyProcesses.note(slot);
  if (options !== undefined) applyOptions(process, options, current);
  const seq = node.record(EVENT_KIND.spawned, process, parent, node.index, node.currentSeq, own.label);
  node.arrivals.push(SIGNAL.start, process.pid, parent, undefined, seq);
  node.onSpawn?.(process);
  node.signalObserver?.spawned(process);
  return process;
}

function applyOptions(process: Process, options: SpawnOptions, parent: Process | undefined): void {
  const { limits, costUs } = options;
  if (limits !== undefined) {
    process.parts().limits = limits;
    process.status |= STATUS.limited;
  }
  if (costUs !== undefined) process.parts().costUs = costUs;
  if (options.link === true && parent !== undefined) {
    process.linkTo(parent.pid);
    parent.linkTo(process.pid);
  }
}

/** Ends a live process with `reason` and tells its links and monitors. */
export function terminate(node: Node, process: Process, reason: Term): void {
  const seq = node.record(EVENT_KIND.exited, process, undefined, node.index, node.currentSeq, reason);
  node.currentSeq = seq;
  const { pid, rare } = process;
  if (pid === node.initPid) node.halting = true;
  node.onExit?.(process, reason);
  node.signalObserver?.exited(process, reason);
  if (rare?.tables !== undefined) passToHeirs(node, process, rare.tables);
  bury(node, process);
  node.nameObserver?.exited(process, reason);
  if (process.links !== undefined) tellLinks(node, process, reason);
  if (process.firstWatcher !== undefined) tellWatchers(node, process, reason);
  if (process.firstOwned !== undefined) dropOwned(node, process);
  if (rare?.heldSenders !== undefined) releaseSenders(node, rare.heldSenders);
}

function tellLinks(node: Node, process: Process, reason: Term): void {
  const { pid, links } = process;
  const notice = ["EXIT", pid, reason];
  if (links instanceof Pid) sendNotice(node, SIGNAL.broken_link, links, pid, notice);
  else for (const peer of process.linkedPids()) sendNotice(node, SIGNAL.broken_link, peer, pid, notice);
}

/** Sends DOWN to the monitors of a dead process, in the order in which they were set. */
function tellWatchers(node: Node, process: Process, reason: Term): void {
  const local = node.index;
  let entry = process.firstWatcher;
  process.firstWatcher = undefined;
  while (entry !== undefined) {
    const { nextWatcher, owner } = entry;
    const notice = ["DOWN", entry.ref, "process", entry.object ?? process.pid, reason];
    sendNotice(node, SIGNAL.down, owner, process.pid, notice);
    leaveList(entry);
    if (owner.node !== local) node.watches.dropForeign(entry);
    entry = nextWatcher;
  }
}

/** Ends the monitors and aliases that the dead process owned. */
function dropOwned(node: Node, process: Process): void {
  for (let entry = process.firstOwned; entry !== undefined; entry = process.firstOwned) {
    const { target } = entry;
    node.watches.disown(process, entry);
    if (isElsewhere(node, target))
      node.dispatch(SIGNAL.demonitor, target, process.pid, entry.ref, node.currentSeq);
  }
}

/** Resumes the senders that back-pressure had suspended. */
function releaseSenders(node: Node, pids: readonly Pid[]): void {
  for (const pid of pids) {
    const sender = node.find(pid);
    if (sender !== undefined) release(node, sender);
  }
}

/** Releases one suspension of a process, and resumes it if that was the last. */
export function release(node: Node, process: Process): void {
  const parts = process.parts();
  if (parts.suspensions === 0) return;
  parts.suspensions--;
  if (parts.suspensions > 0 || parts.isHung) return;
  process.status &= ~STATUS.suspended;
  if ((process.status & STATUS.busy) === 0) node.makeReady(process);
}

/** Removes a process from its node without notifying links or monitors. */
export function bury(node: Node, process: Process): void {
  process.status |= STATUS.dead;
  node.slots[process.pid.slot] = undefined;
  node.freeSlots.push(process.pid.slot);
  node.processCount--;
  node.dirtyProcesses.note(process.pid.slot);
  if ((process.status & STATUS.busy) !== 0) {
    process.status &= ~STATUS.busy;
    node.freeSchedulers++;
  }
  if (node.nodeWatchers.size > 0) node.nodeWatchers.delete(process.pid);
  const { rare } = process;
  if (rare === undefined) return;
  if (rare.name !== undefined) node.names.delete(rare.name);
  if (rare.tables !== undefined) node.tables.delete(rare.tables);
}
