/**
 * Monitors and aliases. A reference from `monitor`, `spawn_monitor` or `alias` names a *watch*: its owner, the monitored
 * process (none for a bare alias), and its alias mode.
 *
 * Every call creates and drops a watch, so no hash table is used: the reference holds the watch's slot. A watch is in its
 * owner's linked list and, once the monitor signal has arrived, in its target's. In each list the head's `previous` is the
 * tail, or undefined when the head is alone.
 *
 * Invariants
 * - `watches[placeOf(ref)]` is the watch of `ref`, or belongs to another reference.
 * - A watch with neither target nor alias has ended. Its object is reused for that slot, so nothing may retain it.
 * - A watch owned by a remote process is only in `foreign` and in its target's list.
 */

import type { Node } from "./node.ts";
import type { AliasMode, Process } from "./process.ts";
import { Pid, Ref, type RemoteName, type Term } from "./term.ts";

const NOBODY = new Pid(0, 0, 0);

/** -1 for a reference that names nothing. */
const placeOf = ({ slot }: Ref): number => (slot < 0 ? -2 - slot : slot);

export class Watch {
  ref: Ref;
  owner: Pid;
  /** The monitor's target as the owner gave it; undefined when this is only an alias. */
  target: Pid | string | RemoteName | undefined = undefined;
  alias: AliasMode | undefined = undefined;
  /** The process on this node that is being watched, and what its DOWN names unless that is its pid. */
  watched: Process | undefined = undefined;
  object: Term = undefined;
  nextOwned: Watch | undefined = undefined;
  previousOwned: Watch | undefined = undefined;
  nextWatcher: Watch | undefined = undefined;
  previousWatcher: Watch | undefined = undefined;

  constructor(ref: Ref, owner: Pid) {
    this.ref = ref;
    this.owner = owner;
  }
}

export class Watches {
  private slots: (Watch | undefined)[] = [];
  /** The free list of ended watches, linked through `nextOwned`. */
  private free: Watch | undefined = undefined;
  /** Monitors that remote processes hold on local ones. */
  private readonly fromElsewhere = new Map<Ref, Watch>();

  /** The place the next watch will have; its reference carries it. */
  nextSlot(isAlias: boolean): number {
    const place = this.free === undefined ? this.slots.length : placeOf(this.free.ref);
    return isAlias ? place : -2 - place;
  }

  get(ref: Ref): Watch | undefined {
    if (ref.slot === -1) return undefined;
    const watch = this.slots[placeOf(ref)];
    if (watch === undefined || watch.ref !== ref) return undefined;
    return watch.target === undefined && watch.alias === undefined ? undefined : watch;
  }

  /** Opens a watch in its reference's slot (`nextSlot`, or any before `collectFree`), and appends it to its owner's list. */
  open(owner: Process, ref: Ref, target: Watch["target"], alias: AliasMode | undefined): Watch {
    const watch = this.free ?? this.add(new Watch(ref, owner.pid));
    this.free = watch.nextOwned;
    watch.nextOwned = undefined;
    watch.ref = ref;
    watch.owner = owner.pid;
    watch.target = target;
    watch.alias = alias;
    const first = owner.firstOwned;
    if (first === undefined) owner.firstOwned = watch;
    else {
      const last = first.previousOwned ?? first;
      last.nextOwned = watch;
      watch.previousOwned = last;
      first.previousOwned = watch;
    }
    return watch;
  }

  private add(watch: Watch): Watch {
    while (this.slots.length < placeOf(watch.ref)) this.slots.push(undefined);
    this.slots[placeOf(watch.ref)] = watch;
    return watch;
  }

  /** Ends a watch: removes it from its owner's list, its slot and the watched process's list. */
  disown(owner: Process, watch: Watch): void {
    const { nextOwned: next, previousOwned: previous } = watch;
    const first = owner.firstOwned as Watch;
    if (first === watch) {
      owner.firstOwned = next;
      // The new head inherits the pointer to the tail, unless it is the tail.
      if (next !== undefined) next.previousOwned = previous === next ? undefined : previous;
    } else {
      const before = previous as Watch;
      before.nextOwned = next;
      if (next !== undefined) next.previousOwned = before;
      else first.previousOwned = before === first ? undefined : before;
    }
    watch.target = watch.alias = watch.previousOwned = undefined;
    this.release(watch);
    unwatch(watch);
  }

  /** Starts a watch held on another node. */
  addForeign(ref: Ref, owner: Pid): Watch {
    const watch = new Watch(ref, owner);
    this.fromElsewhere.set(ref, watch);
    return watch;
  }

  foreign(ref: Ref): Watch | undefined {
    return this.fromElsewhere.get(ref);
  }

  dropForeign(watch: Watch): void {
    this.fromElsewhere.delete(watch.ref);
    unwatch(watch);
  }

  clear(): void {
    this.slots = [];
    this.free = undefined;
    this.fromElsewhere.clear();
  }

  /** Rebuilds the free list after restored watches have been opened in their original slots. */
  collectFree(): void {
    for (let slot = this.slots.length - 1; slot >= 0; slot--) {
      if (this.slots[slot] === undefined) this.release(this.add(new Watch(new Ref(0, 0, slot), NOBODY)));
    }
  }

  private release(watch: Watch): void {
    watch.nextOwned = this.free;
    this.free = watch;
  }
}

/** The monitor signal has arrived: the process is being watched. */
export function watch(process: Process, entry: Watch, object: Term): void {
  const first = process.firstWatcher;
  entry.watched = process;
  entry.object = object;
  if (first === undefined) process.firstWatcher = entry;
  else {
    const last = first.previousWatcher ?? first;
    last.nextWatcher = entry;
    entry.previousWatcher = last;
    first.previousWatcher = entry;
  }
}

/** Takes a watch out of the list of the process it watches. */
export function unwatch(entry: Watch): void {
  const { watched, nextWatcher: next, previousWatcher: previous } = entry;
  if (watched === undefined) return;
  const first = watched.firstWatcher as Watch;
  if (first === entry) {
    watched.firstWatcher = next;
    if (next !== undefined) next.previousWatcher = previous === next ? undefined : previous;
  } else {
    const before = previous as Watch;
    before.nextWatcher = next;
    if (next !== undefined) next.previousWatcher = before;
    else first.previousWatcher = before === first ? undefined : before;
  }
  leaveList(entry);
}

/** Clears its list pointers; the caller relinks or discards the list. */
export function leaveList(entry: Watch): void {
  entry.watched = undefined;
  entry.nextWatcher = undefined;
  entry.previousWatcher = undefined;
}

/** Whether a monitor's target lives on another node, so that it has to be told by a signal. */
export function isElsewhere(node: Node, target: Watch["target"]): target is Pid | RemoteName {
  return target !== undefined && typeof target !== "string" && target.node !== node.index;
}
