/** System calls about links, monitors, exit signals, names and aliases; semantics of Erlang's BIFs of those names. */

import { noteChangeOf } from "./console-effects.ts";
import type { RegisteredName } from "./context.ts";
import type { Mailbox } from "./mailbox.ts";
import type { Node } from "./node.ts";
import { type AliasMode, type Process, STATUS } from "./process.ts";
import { SelfExit } from "./raise.ts";
import { createAliasTag, type TagForm } from "./reply-tag.ts";
import { SIGNAL, type SignalKind } from "./signal.ts";
import { SIGNAL_STRIDE } from "./signal-queue.ts";
import { dropAlias, dropWatch } from "./signals.ts";
import { refuse, refuseName } from "./syscall-results.ts";
import { isTagged, Pid, Ref, type RemoteName, type Term } from "./term.ts";
import { isElsewhere, unwatch, type Watch, watch } from "./watch.ts";

/** exit/2. A signal to oneself acts at once; `kill` cannot be trapped. */
export function exitTo(node: Node, process: Process, to: Pid, reason: Term): void {
  if (to !== process.pid) {
    node.exitSentInSeq = node.currentSeq;
    node.emit(SIGNAL.exit, to, ["EXIT", process.pid, reason]);
    return;
  }
  if (reason === "kill") throw new SelfExit("killed");
  if (!process.trapExit) throw new SelfExit(reason);
  keepNotice(node, process, ["EXIT", process.pid, reason]);
}

/** process_flag(trap_exit, …): what it was before. */
export function trapExit(process: Process, value: boolean): boolean {
  const before = process.trapExit;
  if (value !== before) process.status ^= STATUS.trapping;
  return before;
}

/** Puts a notice straight into the mailbox, ahead of any signals in flight. */
function keepNotice(node: Node, process: Process, notice: Term): void {
  process.keep(undefined, notice, node.index, node.currentSeq, node.nowUs);
}

/** is_process_alive/1: signals the caller has sent to the process before are taken into account. */
export function isAlive(node: Node, process: Process, pid: Pid): boolean {
  const target = pid.node === node.index ? node.find(pid) : refuse(node, "badarg");
  if (target === undefined) return false;
  return (
    (!node.arrivals.mayHoldExit && node.exitSentInSeq !== node.currentSeq) || !isDoomed(node, process, target)
  );
}

/** Whether an exit signal from the caller, in flight or in its outbox, is going to kill the target. */
function isDoomed(node: Node, process: Process, target: Process): boolean {
  const notices = node.arrivals.mayHoldExit ? node.arrivals.exitsBetween(target.pid, process.pid) : [];
  const outbox = (node.exitSentInSeq === node.currentSeq && process.rare?.outbox) || [];
  for (let at = 0; at < outbox.length; at += SIGNAL_STRIDE)
    if (outbox[at] === SIGNAL.exit && outbox[at + 1] === target.pid) notices.push(outbox[at + 3] as Term);
  return notices.some((notice) => {
    const reason = (notice as readonly Term[])[2];
    return reason === "kill" || (reason !== "normal" && !target.trapExit && !target.isHung);
  });
}

/**
 * link/1: to a dead local process it raises `noproc`, or gives a trapping caller an EXIT message. To a node without a
 * connection it breaks at once with `noconnection`.
 */
export function link(node: Node, process: Process, to: Pid): void {
  if (to === process.pid || process.isLinkedTo(to)) return;
  if (to.node === node.index && node.find(to) === undefined) {
    if (!process.trapExit) refuse(node, "noproc");
    keepNotice(node, process, ["EXIT", to, "noproc"]);
    return;
  }
  process.linkTo(to);
  if (isCutOff(node, to)) tell(node, process, SIGNAL.broken_link, to, ["EXIT", to, NO_CONNECTION]);
  else node.emit(SIGNAL.link, to, undefined);
}

export function unlink(node: Node, process: Process, to: Pid): void {
  if (!process.unlinkFrom(to)) return;
  node.dirtyProcesses.note(process.pid.slot);
  node.emit(SIGNAL.unlink, to, undefined);
}

export function monitor(node: Node, process: Process, to: Pid | string | RemoteName, alias?: AliasMode): Ref {
  const holder = typeof to === "string" ? node.names.get(to) : to;
  if (holder === process.pid) return node.newRef();
  if (holder === undefined) {
    // The monitor is over at once, but this kind of alias outlives it.
    const ref = alias === "explicit_unalias" ? openAlias(node, process, false) : node.newRef();
    keepNotice(node, process, ["DOWN", ref, "process", [to as string, node.localName], "noproc"]);
    return ref;
  }
  const { ref } = openWatch(node, process, to, alias);
  if (typeof to === "object" && isCutOff(node, to)) tellCutOff(node, process, to, ref);
  else node.emit(SIGNAL.monitor, to, ref);
  return ref;
}

/**
 * Sends `[tag, [self, ref], request]` and watches the receiver with `ref`, which is also where one reply may be sent.
 * Without a connection to its node nothing is sent.
 */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
export function request(
  node: Node,
  process: Process,
  to: Pid | RemoteName,
  tag: string,
  body: Term,
  form?: TagForm,
): Ref {
  const { ref } = openWatch(node, process, to, form === "monitor" ? undefined : "reply_demonitor");
  const replyTag: Term = form === "alias" ? createAliasTag(ref) : ref;
  if (isCutOff(node, to)) tellCutOff(node, process, to, ref);
  else node.emit(SIGNAL.request, to, [tag, [process.pid, replyTag], body]);
  return ref;
}

const NO_CONNECTION = "noconnection";

/** Whether the destination is on another node to which there is no connection, and none is made on demand. */
function isCutOff(node: Node, to: Pid | RemoteName): boolean {
  return to.node !== node.index && !node.connected.has(to.node) && node.clusterNames === undefined;
}

/** The DOWN of a monitor on a node that cannot be reached. */
function tellCutOff(node: Node, process: Process, to: Pid | RemoteName, ref: Ref): void {
  const object: Term = to instanceof Pid ? to : [to.name, node.peerName(to.node)];
  tell(node, process, SIGNAL.down, undefined, ["DOWN", ref, "process", object, NO_CONNECTION]);
}

/** Sends the running process a signal from its own node: at once, or after the virtual time that it has spent. */
// biome-ignore lint/complexity/useMaxParams: the parts of a signal
function tell(node: Node, process: Process, kind: SignalKind, from: Pid | undefined, notice: Term): void {
  if (node.spentUs === 0) node.arrivals.push(kind, process.pid, from, notice, node.currentSeq);
  else process.sendLater(kind, process.pid, from, notice, node.currentSeq);
}

/** Sets a monitor atomically with the spawn. */
export function watchDirectly(node: Node, watcher: Process, watched: Process): readonly [Pid, Ref] {
  const entry = openWatch(node, watcher, watched.pid, undefined);
  watch(watched, entry, undefined);
  return [watched.pid, entry.ref];
}

/** demonitor/2: whether the monitor was still there. `flush` takes a DOWN that has already come. */
export function demonitor(node: Node, process: Process, ref: Ref, flush: boolean): boolean {
  const entry = node.watches.get(ref);
  const found = entry?.target !== undefined && entry.owner === process.pid;
  if (found) endMonitor(node, process, entry);
  else if (flush && process.mailbox !== undefined) flushDown(process.mailbox, ref);
  return found;
}

function flushDown(mailbox: Mailbox, ref: Ref): void {
  const index = mailbox.find((message) => isTagged(message, "DOWN") && message[1] === ref);
  if (index >= 0) mailbox.removeAt(index);
}

/** An alias opened to be explicitly closed, or for one reply, outlives the monitor. */
function endMonitor(node: Node, process: Process, entry: Watch): void {
  const { alias, target } = entry;
  if (alias !== "explicit_unalias" && alias !== "reply") {
    dropWatch(node, process, entry);
    return;
  }
  unwatch(entry);
  entry.target = undefined;
  if (isElsewhere(node, target)) node.emit(SIGNAL.demonitor, target, entry.ref);
}

/** A fresh alias that is not a monitor. */
export function openAlias(node: Node, process: Process, isForOneReply: boolean): Ref {
  return openWatch(node, process, undefined, isForOneReply ? "reply" : "explicit_unalias").ref;
}

function openWatch(
  node: Node,
  process: Process,
  target: Watch["target"],
  alias: AliasMode | undefined,
): Watch {
  const ref = new Ref(node.index, ++node.refSerial, node.watches.nextSlot(alias !== undefined));
  return node.watches.open(process, ref, target, alias);
}

export function unalias(node: Node, process: Process, ref: Ref): boolean {
  const entry = node.watches.get(ref);
  if (entry?.alias === undefined || entry.owner !== process.pid) return false;
  dropAlias(node, process, entry);
  return true;
}

export function register(node: Node, name: string, pid: Pid): void {
  const process = pid.node === node.index ? node.find(pid) : undefined;
  if (process === undefined || process.name !== undefined || node.names.has(name) || name === "undefined") {
    refuse(node, "badarg");
  }
  process.parts().name = name;
  node.names.set(name, pid);
  node.nameObserver?.changed({ kind: "local", registry: "", key: name, pid, isHeld: true });
  node.dirtyProcesses.note(pid.slot);
}

export function unregister(node: Node, name: string): void {
  if (node.consoleActor !== undefined) noteChangeOf(node, name);
  const pid = node.names.get(name) ?? refuseName(node, name);
  const process = node.find(pid);
  node.names.delete(name);
  node.nameObserver?.changed({ kind: "local", registry: "", key: name, pid, isHeld: false });
  node.dirtyProcesses.note(pid.slot);
  if (process !== undefined) process.parts().name = undefined;
}

export function livePids(node: Node): readonly Pid[] {
  return node.processes().map(({ pid }) => pid);
}

/** Sorted by name, so that the order does not depend on how the node was restored. */
export function registered(node: Node): readonly RegisteredName[] {
  const names = Array.from(node.names, ([name, pid]) => {
    const loop = node.find(pid)?.loop;
    return { name, pid, loop: loop?.name ?? null, module: loop?.module ?? null };
  });
  return names.sort((a, b) => (a.name < b.name ? -1 : 1));
}
