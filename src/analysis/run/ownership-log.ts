/**
 * Which processes have held each name on each node. It is written at the event that changes a name, so it has a gap of any length.
 *
 * Invariants: records are immutable, so captures share them. They are in the order of their last change, from which `restore`
 * rebuilds the order of eviction.
 */

import type { NameChange, Node, Pid, ProcessName } from "#beam/kernel/index.ts";
import { termKey } from "#beam/otp/index.ts";
import type { World } from "#beam/world/world.ts";

/**
 * Names whose holders the Registry page records. A name counts once on each node that has held it.
 * @limit Size of a world
 */
export const NAMES_MAX = 20_000;
/**
 * Latest holders that the Registry page keeps for a name on one node. The failed restarts of one crash can be dozens.
 * @limit Size of a world
 */
const HOLDERS_MAX = 32;
/** Jobs and sessions give up names all the time. Those must not evict a name that was lost in a fault. */
const RELEASED_MAX = 200;

export interface Moment {
  readonly atUs: number;
  /** Orders the events of one instant. */
  readonly step: number;
  /** The trace record. */
  readonly node: number;
  readonly seq: number;
}

export type EndCause = "unregistered" | "stopped" | "crashed" | "node_down" | "table_lost" | "conflict";

export interface Holding {
  readonly pid: Pid;
  readonly tableOwner: Pid | undefined;
  readonly start: Moment;
  readonly end: (Moment & { readonly cause: EndCause }) | undefined;
}

export interface NameRecord extends ProcessName {
  readonly id: string;
  /** The node whose registry has the entry. */
  readonly node: number;
  /** Oldest first. */
  readonly holdings: readonly Holding[];
  /** The step up to which holdings have been dropped. */
  readonly droppedStep: number;
}

export function isVoluntary(cause: EndCause | undefined): boolean {
  return cause === "unregistered" || cause === "stopped";
}

/** A duplicate key may have any number of holders at once, so each gets a record. */
function idOf(node: Node, { kind, registry, key, pid }: NameChange): string {
  return `${node.index} ${kind} ${registry} ${termKey(key)}${kind === "duplicate" ? pid : ""}`;
}

export class OwnershipLog {
  readonly #world: World;
  readonly #records = new Map<string, NameRecord>();
  /** The ids of the records that end with a process, as their holder or as the owner of their table. */
  readonly #dependent = new Map<Pid, Set<string>>();
  /** The ids of the records without a holder, oldest first. */
  readonly #released = new Set<string>();
  readonly #lost = new Set<string>();
  #captured: readonly NameRecord[] | undefined = undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** The same array until a name changes. */
  capture(): readonly NameRecord[] {
    this.#captured ??= [...this.#records.values()];
    return this.#captured;
  }

  restore(records: readonly NameRecord[]): void {
    for (const index of [this.#records, this.#dependent, this.#released, this.#lost]) index.clear();
    for (const record of records) this.#put(record);
    this.#captured = records;
  }

  /** The names that a process holds now. */
  namesOf(pid: Pid): readonly NameRecord[] {
    return this.#dependingOn(pid).filter(({ holdings }) =>
      holdings.some((one) => one.pid === pid && !one.end),
    );
  }

  /** A change that is already known is ignored. */
  change(node: Node, change: NameChange, cause: EndCause = "unregistered"): void {
    const { kind, registry, key, pid, tableOwner } = change;
    const id = idOf(node, change);
    const known = this.#records.get(id);
    if (!change.isHeld) {
      if (known !== undefined) this.end(node, [known], (one) => one.pid === pid && cause);
      return;
    }
    if (this.#world.nodes[pid.node]?.find(pid) === undefined) return;
    if (known === undefined ? !this.#makeRoom() : known.holdings.some((one) => one.pid === pid && !one.end))
      return;
    const holdings = [...(known?.holdings ?? [])];
    const [start, last] = [this.#momentOn(node), holdings.at(-1)];
    // A row that is rewritten, for example with a new value, is reported as removed and added.
    if (last?.pid === pid && last.end?.step === start.step)
      holdings.splice(-1, 1, { ...last, end: undefined });
    else holdings.push({ pid, tableOwner, start, end: undefined });
    const oldest = Math.max(
      0,
      holdings.findIndex(({ end }) => end),
    );
    const [dropped] = holdings.length > HOLDERS_MAX ? holdings.splice(oldest, 1) : [];
    const droppedStep = dropped?.end?.step ?? known?.droppedStep ?? -1;
    this.#put({ id, node: node.index, kind, registry, key, holdings, droppedStep });
  }

  exited(node: Node, pid: Pid, cause: EndCause): void {
    if (!this.#dependent.has(pid)) return;
    this.end(node, this.#dependingOn(pid), (one) =>
      one.pid === pid ? cause : one.tableOwner === pid && "table_lost",
    );
  }

  /** Ends the holdings for which there is a cause, at the present event of `node`. */
  end(
    node: Node,
    records: readonly NameRecord[],
    causeOf: (holding: Holding, record: NameRecord) => EndCause | false,
  ): void {
    for (const record of records) {
      const holdings = record.holdings.map((one) => {
        const cause = one.end === undefined && causeOf(one, record);
        return cause ? { ...one, end: { ...this.#momentOn(node), cause } } : one;
      });
      if (holdings.some((one, index) => one !== record.holdings[index])) this.#put({ ...record, holdings });
    }
    while (this.#released.size > RELEASED_MAX) this.#evictFrom(this.#released);
  }

  #dependingOn(pid: Pid): NameRecord[] {
    return Array.from(this.#dependent.get(pid) ?? [], (id) => this.#records.get(id) as NameRecord);
  }

  #momentOn({ index, trace }: Node): Moment {
    return { atUs: this.#world.nowUs, step: this.#world.steps, node: index, seq: trace.seq };
  }

  #makeRoom(): boolean {
    return this.#records.size < NAMES_MAX || this.#evictFrom(this.#released) || this.#evictFrom(this.#lost);
  }

  #evictFrom([oldest]: ReadonlySet<string>): boolean {
    if (oldest !== undefined) this.#remove(oldest);
    return oldest !== undefined;
  }

  #remove(id: string): void {
    for (const pid of processesOf(this.#records.get(id))) {
      const ids = this.#dependent.get(pid);
      if (ids?.delete(id) && ids.size === 0) this.#dependent.delete(pid);
    }
    this.#records.delete(id);
    this.#released.delete(id);
    this.#lost.delete(id);
    this.#captured = undefined;
  }

  #put(record: NameRecord): void {
    const { id, holdings } = record;
    this.#remove(id);
    this.#records.set(id, record);
    const pids = processesOf(record);
    for (const pid of pids) this.#dependent.set(pid, (this.#dependent.get(pid) ?? new Set<string>()).add(id));
    if (pids.length === 0) (isVoluntary(holdings.at(-1)?.end?.cause) ? this.#released : this.#lost).add(id);
  }
}

/** Those whose exit changes a record. */
function processesOf(record: NameRecord | undefined): readonly Pid[] {
  const pids: Pid[] = [];
  for (const { pid, tableOwner = pid, end } of record?.holdings ?? []) if (!end) pids.push(pid, tableOwner);
  return pids;
}
