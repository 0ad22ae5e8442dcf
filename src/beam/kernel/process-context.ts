/**
 * The `Context` implementation: system calls of the running process, executed by its node.
 *
 * While a frame is recorded, each call's result is appended to it. During a replay, results come from the frame and calls
 * that only have an effect do nothing (see `syscall-results.ts`).
 */

import { writeToDisk } from "./barrier.ts";
import type { Code, Mfa } from "./code.ts";
import { compute, readLeadUs } from "./computing.ts";
import type { Context, SpawnOptions } from "./context.ts";
import { spawnProcess } from "./lifecycle.ts";
import * as links from "./link-calls.ts";
import type { Node } from "./node.ts";
import { peersOf } from "./node-control.ts";
import type { ObservationLog } from "./observations.ts";
import type { AliasMode } from "./process.ts";
import { type ProcessInfoItem, processInfo } from "./process-info.ts";
import { error } from "./raise.ts";
import type { TagForm } from "./reply-tag.ts";
import { SIGNAL } from "./signal.ts";
import { answer, isReplaying, refuseName, replay } from "./syscall-results.ts";
import { TableContext } from "./table-context.ts";
import type { Address, Pid, Ref, RemoteName, Term } from "./term.ts";
import * as timers from "./timer-calls.ts";
import { EVENT_KIND } from "./trace.ts";

export class NodeContext extends TableContext implements Context {
  get self(): Pid {
    return this.home.running.pid;
  }
  get node(): number {
    return this.home.index;
  }
  get nodeName(): string {
    return this.home.localName;
  }
  get clusterNames(): readonly string[] | undefined {
    return this.home.clusterNames;
  }
  get nodeIncarnation(): number {
    return this.home.incarnation;
  }
  get seed(): number {
    return this.home.seed;
  }
  get schedulers(): number {
    return this.home.schedulers;
  }
  get code(): Code {
    return this.home.code;
  }

  now(): number {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.localUs(node.spentUs));
  }

  systemTimeUs(): number {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, node.localUs(node.spentUs) + (node.clock?.offsetUs ?? 0));
  }

  hasDefect(name: string): boolean {
    const { defects } = this.home;
    return defects.size > 0 && defects.has(name);
  }

  condition(name: string): Term {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.condition(name));
  }

  tellDistribution(body: Term): void {
    const node = this.home;
    if (isReplaying(node) || node.clusterNames === undefined) return;
    const cause = { causeNode: node.index, causeSeq: node.currentSeq };
    node.transmit(node.index, { kind: SIGNAL.message, to: this.self, from: this.self, body, ...cause });
  }

  send(to: Address, message: Term): void {
    const node = this.home;
    // A user's code can pass a field that is missing. It then raises `badarg`, as for an unknown name.
    if (typeof to === "string" || to === undefined) this.sendToName(to, message);
    else if (!isReplaying(node)) node.emit(SIGNAL.message, to, message);
  }

  private sendToName(name: string, message: Term): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, node.emit(SIGNAL.message, node.names.get(name) ?? refuseName(node, name), message));
  }

  cast(to: Pid | RemoteName, request: Term): void {
    const node = this.home;
    if (!isReplaying(node)) node.emit(SIGNAL.cast, to, request);
  }

  request(to: Pid | RemoteName, tag: string, request: Term, form?: TagForm): Ref {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, links.request(node, node.running, to, tag, request, form));
  }

  exit(to: Pid, reason: Term): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, links.exitTo(node, node.running, to, reason));
  }
  link(to: Pid): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, links.link(node, node.running, to));
  }
  unlink(to: Pid): void {
    if (!isReplaying(this.home)) links.unlink(this.home, this.home.running, to);
  }
  monitor(to: Pid | string | RemoteName, options?: { readonly alias?: AliasMode }): Ref {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, links.monitor(node, node.running, to, options?.alias));
  }
  demonitor(ref: Ref, options?: { readonly flush?: boolean }): boolean {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, links.demonitor(node, node.running, ref, options?.flush === true));
  }
  trapExit(value: boolean): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, links.trapExit(node.running, value));
  }

  spawn(mfa: Mfa, options?: SpawnOptions): Pid {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, spawnProcess(node, mfa, options).pid);
  }
  spawnMonitor(mfa: Mfa, options?: SpawnOptions): readonly [Pid, Ref] {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, links.watchDirectly(node, node.running, spawnProcess(node, mfa, options)));
  }
  isAlive(pid: Pid): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, links.isAlive(node, node.running, pid));
  }
  processes(): readonly Pid[] {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, links.livePids(node));
  }
  processInfo(pid: Pid, item: ProcessInfoItem): Term {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, processInfo(node, pid, item));
  }
  setLabel(label: string): void {
    this.home.running.label = label;
  }
  parent(): Pid | undefined {
    return this.home.running.parent;
  }

  register(name: string, pid: Pid): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, links.register(node, name, pid));
  }
  unregister(name: string): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, links.unregister(node, name));
  }
  whereis(name: string): Pid | undefined {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.names.get(name));
  }
  registered(): ReturnType<Context["registered"]> {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, links.registered(node));
  }

  makeRef(): Ref {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.newRef());
  }
  alias(options?: { readonly reply?: boolean }): Ref {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, links.openAlias(node, node.running, options?.reply === true));
  }
  unalias(ref: Ref): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, links.unalias(node, node.running, ref));
  }

  sendAfter(us: number, to: Pid | string, message: Term): Ref {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, timers.sendAfter(node, us, to, message));
  }
  startTimer(us: number, to: Pid | string, message: Term): Ref {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, timers.startTimer(node, us, to, message));
  }
  cancelTimer(ref: Ref): number | false {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, timers.cancelTimer(node, ref));
  }
  readTimer(ref: Ref): number | false {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, timers.readTimer(node, ref));
  }

  draw(purpose: string): number {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, node.streams.get(purpose, node.incarnation).nextUint32());
  }
  drawBetween(purpose: string, low: number, high: number): number {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, low + node.streams.get(purpose, node.incarnation).nextBelow(high - low + 1));
  }

  spend(us: number): void {
    if (isReplaying(this.home)) return;
    this.home.spentUs += us;
  }
  compute(us: number): void {
    if (!isReplaying(this.home)) compute(this.home, us);
  }
  leadUs(): number {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, readLeadUs(node));
  }

  diskGet(key: string): Term {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.disk.get(key));
  }
  diskIsSynced(key: string): boolean {
    const node = this.home;
    return isReplaying(node)
      ? (replay(node) as boolean)
      : answer(
          node,
          node.disk.pending.every((write) => write.key !== key),
        );
  }
  diskIsDelayed(): boolean {
    const node = this.home;
    return isReplaying(node) ? (replay(node) as boolean) : answer(node, node.disk.isDelayed);
  }
  diskPut(key: string, value: Term): void {
    writeOrRaise(this.home, key, value, false);
  }
  diskDelete(key: string): void {
    writeOrRaise(this.home, key, undefined, true);
  }

  emit(event: string, data: Term): void {
    if (isReplaying(this.home)) return;
    const node = this.home;
    node.record(EVENT_KIND.emitted, this.home.running, undefined, node.index, node.currentSeq, [event, data]);
    node.onEmit?.(event, data, node.trace.seq);
  }
  reportOutcome(inputSeq: number, refusal?: string, isSuperseded?: boolean): void {
    if (isReplaying(this.home)) return;
    this.home.acknowledge?.(inputSeq);
    this.home.onOutcome?.(inputSeq, refusal, isSuperseded);
  }
  observe(log: ObservationLog, key: number | "now", fact: Term): void {
    const node = this.home;
    if (!isReplaying(node)) node.observations.add(log, key === "now" ? node.nowUs : key, fact, node.nowUs);
  }
  connectedNodes(): readonly number[] {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, peersOf(node));
  }
  monitorNodes(on: boolean): void {
    if (isReplaying(this.home)) return;
    if (on) this.home.nodeWatchers.add(this.self);
    else this.home.nodeWatchers.delete(this.self);
  }
}

// System calls that write to a node's disk.
//
// A failed write raises its reason, like Erlang code that matches `ok` from the `file` module. Successful writes record no
// syscall result, so a frame records a failure by the index of the write.

/** Writes or deletes a record. Raises `enospc` or `erofs` if the disk refuses. */
function writeOrRaise(node: Node, key: string, value: Term, isDelete: boolean): void {
  const noted = (node.frame ?? node.replayBuffer).noted();
  noted.writes++;
  if (node.replayCursor >= 0) {
    const refused = noted.refused.find(([write]) => write === noted.writes);
    if (refused !== undefined) error(refused[1]);
    return;
  }
  const refusal = node.disk.refusal(isDelete);
  if (refusal === undefined) {
    if (node.consoleActor !== undefined) node.isChangedByConsole = true;
    writeToDisk(node, key, value, isDelete);
    return;
  }
  noted.refused = [...noted.refused, [noted.writes, refusal]];
  error(refusal);
}
