/**
 * Signal delivery (Erlang reference manual, "Processes": signals, links, monitors).
 *
 * A message goes to the receiver's handler or mailbox; the node handles every other signal on the receiver's behalf. The
 * EXIT and DOWN notifications of links and monitors are ordinary messages to a process that asked for them.
 */

import { deliverNotice } from "./activation.ts";
import { noteExitSignal } from "./console-effects.ts";
import { terminate } from "./lifecycle.ts";
import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import { readTagRef } from "./reply-tag.ts";
import { CAST_TAG, type RemoteSignal, SIGNAL, type SignalKind } from "./signal.ts";
import { type Address, Pid, Ref, type Term } from "./term.ts";
import { sendTimed } from "./timing.ts";
import { EVENT_KIND, type EventKind } from "./trace.ts";
import { isElsewhere, type Watch, watch } from "./watch.ts";

/** Handles a signal on behalf of its receiver. */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no signal object
export function actOn(
  node: Node,
  process: Process,
  kind: SignalKind,
  to: Address,
  from: Pid | undefined,
  body: Term,
  causeNode: number,
  causeSeq: number,
): void {
  if (kind === SIGNAL.broken_link && (from === undefined || !process.unlinkFrom(from))) return;
  if ((kind === SIGNAL.broken_link || kind === SIGNAL.unlink) && from === process.parent)
    node.dirtyProcesses.note(process.pid.slot);
  const event = EVENT_OF[kind] as EventKind;
  const seq = node.record(event, process, from, causeNode, causeSeq, body);
  node.currentSeq = seq;
  if (kind === SIGNAL.exit || kind === SIGNAL.broken_link) {
    if (node.hasConsole === true) noteExitSignal(node, process, body);
    if (kind === SIGNAL.broken_link) node.signalObserver?.notified(process, body);
    receiveExit(node, process, kind === SIGNAL.broken_link, body, seq);
  } else if (kind === SIGNAL.monitor) {
    if (from !== undefined) startWatching(node, process, from, to, body as Ref);
  } else if (kind === SIGNAL.demonitor) stopForeign(node, body as Ref);
  else if (from === undefined) return;
  else if (kind === SIGNAL.link) process.linkTo(from);
  else if (kind === SIGNAL.unlink) process.unlinkFrom(from);
}

/** The event that a signal leaves in the trace. */
const EVENT_OF: Partial<Record<SignalKind, EventKind>> = {
  [SIGNAL.exit]: EVENT_KIND.exit_signal,
  [SIGNAL.broken_link]: EVENT_KIND.exit_signal,
  [SIGNAL.link]: EVENT_KIND.link,
  [SIGNAL.unlink]: EVENT_KIND.unlink,
  [SIGNAL.monitor]: EVENT_KIND.monitor,
  [SIGNAL.demonitor]: EVENT_KIND.demonitor,
};

/** Resolves an address to a process. Using a one-reply alias deactivates it. */
export function resolve(node: Node, kind: SignalKind, to: Exclude<Address, Pid>): Process | undefined {
  if (to instanceof Ref) return resolveAlias(node, kind, to);
  const pid = node.names.get(typeof to === "string" ? to : to.name);
  return pid === undefined ? undefined : node.find(pid);
}

function resolveAlias(node: Node, kind: SignalKind, alias: Ref): Process | undefined {
  const entry = node.watches.get(alias);
  if (entry?.alias === undefined) return undefined;
  const process = node.find(entry.owner);
  if (process === undefined) return undefined;
  if (kind === SIGNAL.message) {
    if (entry.alias === "reply_demonitor") dropWatch(node, process, entry);
    else if (entry.alias === "reply") dropAlias(node, process, entry);
  }
  return process;
}

/** Ends an alias; the monitor of the same reference, if there is one, goes on. */
export function dropAlias(node: Node, owner: Process, entry: Watch): void {
  entry.alias = undefined;
  if (entry.target === undefined) node.watches.disown(owner, entry);
}

/** Ends a monitor and its alias, and tells the watched side. */
export function dropWatch(node: Node, owner: Process, entry: Watch): void {
  const { target } = entry;
  node.watches.disown(owner, entry);
  if (isElsewhere(node, target))
    node.dispatch(SIGNAL.demonitor, target, owner.pid, entry.ref, node.currentSeq);
}

/** The receiver is dead or has no such name: links and monitors are answered with `noproc`, the rest vanishes. */
export function answerForNobody(node: Node, signal: RemoteSignal): void {
  const { from, kind, body } = signal;
  const what = kind === SIGNAL.cast ? [CAST_TAG, body] : body;
  const seq = node.record(EVENT_KIND.dropped, undefined, from, signal.causeNode, signal.causeSeq, what);
  node.signalObserver?.dropped(signal);
  if (from === undefined) return;
  if (kind === SIGNAL.link) {
    const to = signal.to as Pid;
    sendTimed(node, {
      kind: SIGNAL.broken_link,
      to: from,
      from: to,
      body: ["EXIT", to, "noproc"],
      causeSeq: seq,
    });
  } else if (kind === SIGNAL.monitor || kind === SIGNAL.request) {
    const ref = kind === SIGNAL.monitor ? body : requestRef(body);
    const down = ["DOWN", ref, "process", objectOf(node, signal.to), "noproc"];
    sendTimed(node, { kind: SIGNAL.down, to: from, from: undefined, body: down, causeSeq: seq });
  }
}

/** The reference in `[tag, [from, ref], request]`. */
function requestRef(body: Term): Ref {
  return readTagRef(((body as readonly Term[])[1] as readonly Term[])[1]) as Ref;
}

/** What a DOWN message names: the pid, or {name, node} for a monitor by name. */
function objectOf(node: Node, to: Address): Term {
  if (to instanceof Pid || to instanceof Ref) return to;
  return [typeof to === "string" ? to : to.name, node.localName];
}

/** Sets the caller's monitor that arrives with a request. */
export function watchRequested(node: Node, process: Process, to: Address, request: Term): void {
  const asker = (request as readonly Term[])[1] as readonly [Pid, Term];
  startWatching(node, process, asker[0], to, readTagRef(asker[1]) as Ref);
}

/** A monitor has arrived. One that its local owner has dropped meanwhile does nothing. */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no signal object
function startWatching(node: Node, process: Process, from: Pid, to: Address, ref: Ref): void {
  const entry = from.node === node.index ? node.watches.get(ref) : node.watches.addForeign(ref, from);
  if (entry !== undefined) watch(process, entry, to instanceof Pid ? undefined : objectOf(node, to));
}

function stopForeign(node: Node, ref: Ref): void {
  const entry = node.watches.foreign(ref);
  if (entry !== undefined) node.watches.dropForeign(entry);
}

// biome-ignore lint/complexity/useMaxParams: the hot path allocates no signal object
export function receiveDown(
  node: Node,
  process: Process,
  notice: Term,
  causeNode: number,
  causeSeq: number,
): void {
  const entry = node.watches.get((notice as readonly Term[])[1] as Ref);
  if (entry?.target === undefined || entry.owner !== process.pid) return;
  endByDown(node, process, entry);
  const seq = node.record(EVENT_KIND.down, process, undefined, causeNode, causeSeq, notice);
  node.currentSeq = seq;
  node.signalObserver?.notified(process, notice);
  deliverNotice(node, process, notice, seq);
}

/** The monitor is over; an alias goes with it unless it was opened to outlive it. */
function endByDown(node: Node, owner: Process, entry: Watch): void {
  if (entry.alias === undefined || entry.alias === "demonitor" || entry.alias === "reply_demonitor") {
    node.watches.disown(owner, entry);
    return;
  }
  entry.target = undefined;
}

/** Handles an exit signal (reference manual, "Receiving Exit Signals"): it kills the process, becomes a message, or is ignored. */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no signal object
function receiveExit(node: Node, process: Process, isLink: boolean, notice: Term, seq: number): void {
  const reason = (notice as readonly Term[])[2] as Term;
  if (reason === "kill" && !isLink) terminate(node, process, "killed");
  else if (process.trapExit || process.rare?.isHung === true) deliverNotice(node, process, notice, seq);
  else if (reason !== "normal") terminate(node, process, reason);
}
