/**
 * Interns pids and references within a shard, so that `===` still compares identities after serialisation.
 *
 * A shard remembers every pid and reference that it has sent or received. A weak table drops unreachable ones, which is
 * unobservable; a strong one grows with every reference. The host supplies the weak table, because the engine uses no API
 * that depends on the garbage collector.
 */

import { type Node, Pid, Ref } from "../../kernel/index.ts";

/** A reference that may be weak, like `WeakRef`. */
export interface Hold<T> {
  deref(): T | undefined;
}

/** Creates a weak or strong reference. */
export type Holding = <T extends object>(value: T) => Hold<T>;

export const holdStrongly: Holding = (value) => ({ deref: () => value });

/** Smaller tables are never swept for collected entries. */
const SWEEP_MIN = 1 << 12;

/** Objects by (node, serial). */
class IdentityTable<T extends object> {
  readonly #holding: Holding;
  readonly #byNode: (Map<number, Hold<T>> | undefined)[] = [];
  #size = 0;
  #sweepAt = SWEEP_MIN;

  constructor(holding: Holding) {
    this.#holding = holding;
  }

  get size(): number {
    return this.#size;
  }

  get(node: number, serial: number): T | undefined {
    return this.#byNode[node]?.get(serial)?.deref();
  }

  put(node: number, serial: number, value: T): void {
    let map = this.#byNode[node];
    if (map === undefined) {
      map = new Map();
      this.#byNode[node] = map;
    }
    const before = map.size;
    map.set(serial, this.#holding(value));
    this.#size += map.size - before;
    if (this.#size >= this.#sweepAt) this.#sweep();
  }

  /** Drops collected entries. The next sweep runs when the table has doubled, so a put takes amortised constant time. */
  #sweep(): void {
    this.#size = 0;
    for (const map of this.#byNode) {
      if (map === undefined) continue;
      for (const [serial, hold] of map) if (hold.deref() === undefined) map.delete(serial);
      this.#size += map.size;
    }
    this.#sweepAt = Math.max(SWEEP_MIN, 2 * this.#size);
  }
}

export class Identities {
  readonly #nodes: readonly Node[];
  readonly #pids: IdentityTable<Pid>;
  readonly #refs: IdentityTable<Ref>;

  /** `nodes` are all nodes of the world; those in other shards have no processes here. */
  constructor(nodes: readonly Node[], holding: Holding) {
    this.#nodes = nodes;
    this.#pids = new IdentityTable(holding);
    this.#refs = new IdentityTable(holding);
  }

  /** The number of entries, including those collected since the last sweep. */
  get size(): number {
    return this.#pids.size + this.#refs.size;
  }

  /** Interns an outgoing pid, so that it decodes to the same object if it comes back. */
  rememberPid(pid: Pid): void {
    if (this.#pids.get(pid.node, pid.serial) === undefined) this.#pids.put(pid.node, pid.serial, pid);
  }

  rememberRef(ref: Ref): void {
    if (this.#refs.get(ref.node, ref.serial) === undefined) this.#refs.put(ref.node, ref.serial, ref);
  }

  pidOf(node: number, serial: number, slot: number): Pid {
    const living = this.#nodes[node]?.slots[slot]?.pid;
    if (living !== undefined && living.serial === serial) return living;
    const known = this.#pids.get(node, serial);
    if (known !== undefined) return known;
    const pid = new Pid(node, serial, slot);
    this.#pids.put(node, serial, pid);
    return pid;
  }

  refOf(node: number, serial: number, slot: number): Ref {
    const known = this.#refs.get(node, serial);
    if (known !== undefined) return known;
    const ref = new Ref(node, serial, slot);
    this.#refs.put(node, serial, ref);
    return ref;
  }
}
