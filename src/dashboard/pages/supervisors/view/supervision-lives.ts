/**
 * The incarnations ("lives") of supervised processes: which process was started as which child, and how it ended.
 *
 * They are read from the run's domain events, of which only the newest few thousand are retained, so a row may show fewer
 * incarnations than there were. A life is stored under its row, so that the children of a restarted supervisor keep their
 * history. A dynamic child has only the lives that its supervisor has restarted.
 *
 * Invariants: reading changes nothing in the run; each row keeps its newest `LIVES_MAX` lives and counts all of them.
 */

import type { Family } from "#analysis/application/family.ts";
import { isDynamicSupervisor } from "#analysis/application/process-contents.ts";
import { isOwnExit } from "#analysis/crash/own-exit.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import { EVENT_KIND, formatTerm, Pid, type Term } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { TreeRow } from "#beam/world/read-tree.ts";

export interface Life {
  readonly pid: Pid;
  readonly supervisor: Pid;
  /** The child's id, with a number where many children share one. */
  name: string;
  /** Its supervisor finds children by pid. */
  readonly isOfMany: boolean;
  /** It is such a child, and replaces no other. */
  isNew: boolean;
  readonly incarnation: number;
  readonly bornUs: number;
  readonly bornEvent: string;
  row: string | undefined;
  diedUs: number | undefined;
  reason: Term;
  ended: "itself" | "stopped" | "supervisor" | "node" | undefined;
  endEvent: string | undefined;
}

export interface RowLives {
  count: number;
  /** Oldest first. */
  readonly kept: Life[];
}

const LIVES_MAX = 40;
/** Each dynamic child has a row of its own, so only this many of those that have ended are remembered. */
const ENDED_MAX = 2_000;

export class Lives {
  readonly #byPid = new Map<string, Life>();
  readonly #byRow = new Map<string, RowLives>();
  readonly #roots = new Map<string, string>();
  readonly #numbered = new Map<string, number>();
  readonly #ofMany = new Set<string>();
  #read = 0;
  #unplaced: Life[] = [];
  #living = new Set<Life>();
  readonly #ended = new Set<Life>();
  /** A supervisor looks like a root while its parent is still starting. The rows below such a one are wrong. */
  hasFalseRoot = false;

  of(row: string): RowLives | undefined {
    return this.#byRow.get(row);
  }

  byPid(pid: Pid): Life | undefined {
    return this.#byPid.get(pid.toString());
  }

  /** The row of a live or dead process. */
  rowOf(pid: Pid): string | undefined {
    const key = pid.toString();
    const root = this.#roots.get(key);
    if (root !== undefined) return root;
    const life = this.#byPid.get(key);
    if (life === undefined) return undefined;
    if (life.row !== undefined) return life.row;
    const above = this.rowOf(life.supervisor);
    return above === undefined ? undefined : `${above}/${life.name}`;
  }

  /** Whether this supervisor finds its children by pid. */
  isOfMany(supervisor: Pid): boolean {
    return this.#ofMany.has(supervisor.toString());
  }

  /** Notes the roots and the dynamic supervisors of a tree. Call it before `read`. */
  learn(rows: readonly TreeRow[], family: Family): void {
    for (const row of rows) {
      const { process, path } = row;
      if (process === undefined) continue;
      if (family.parentOf(row) === undefined) this.#roots.set(process.pid.toString(), path);
      if (isDynamicSupervisor(row)) this.#ofMany.add(process.pid.toString());
    }
  }

  /** Reads the domain events since the last call. */
  read(run: Run): void {
    for (const event of run.domain.since(this.#read)) this.#take(run, event);
    this.#read = run.domain.count;
    this.#settle(run);
  }

  #take(run: Run, event: DomainEvent): void {
    if (event.name === "otp.child_started") this.#born(run, event);
    else if (event.name === "otp.child_terminated" && event.data.pid instanceof Pid)
      this.#died(event.data.pid, {
        diedUs: event.atUs,
        reason: event.data.reason,
        ended: isOwnExit(run, event) ? "itself" : "stopped",
        endEvent: eventIdText(event.node, event.seq),
      });
    else if (event.name === "otp.child_restarted") {
      const { pid, previous, supervisor } = event.data;
      if (pid instanceof Pid && previous instanceof Pid && this.isOfMany(supervisor))
        this.#succeeded(previous, pid);
    }
  }

  #born(
    run: Run,
    { data: { pid, supervisor, id }, atUs, node, seq }: DomainEvent<"otp.child_started">,
  ): void {
    if (!(pid instanceof Pid)) return;
    const facts = { pid, supervisor, bornUs: atUs, bornEvent: eventIdText(node, seq) };
    const isOfMany = this.isOfMany(supervisor);
    const incarnation = run.world.nodes[pid.node]?.incarnation ?? 0;
    const name = isOfMany ? this.#number(supervisor, id) : formatChildId(id);
    const end = {
      row: undefined,
      diedUs: undefined,
      reason: undefined,
      ended: undefined,
      endEvent: undefined,
    };
    const life: Life = { ...facts, name, isOfMany, isNew: isOfMany, incarnation, ...end };
    this.#byPid.set(facts.pid.toString(), life);
    if (this.#roots.has(facts.pid.toString())) this.hasFalseRoot = true;
    this.#unplaced.push(life);
    this.#living.add(life);
  }

  /** Records the restart of a child that is identified by pid. It keeps its predecessor's number. */
  #succeeded(previous: Pid, next: Pid): void {
    const before = this.byPid(previous);
    const life = this.byPid(next);
    if (before === undefined || life === undefined || before.name === life.name) return;
    const key = before.supervisor.toString();
    this.#numbered.set(key, (this.#numbered.get(key) ?? 1) - 1);
    life.name = before.name;
    life.isNew = false;
  }

  #died(
    pid: Pid,
    end: { diedUs: number; reason: Term; ended: Life["ended"]; endEvent: string | undefined },
  ): void {
    const life = this.byPid(pid);
    if (life === undefined) return;
    Object.assign(life, end);
    this.#living.delete(life);
    if (life.isOfMany) this.#ended.add(life);
  }

  /** Assigns new lives to rows, and detects those that ended without a supervisor left to report it. */
  #settle(run: Run): void {
    const waiting: Life[] = [];
    for (const life of this.#unplaced) if (!this.#place(life)) waiting.push(life);
    this.#unplaced = waiting;
    for (const life of this.#living) {
      const node = run.world.nodes[life.pid.node];
      if (node === undefined || node.find(life.pid) !== undefined) continue;
      if (!node.up || node.incarnation !== life.incarnation)
        this.#died(life.pid, {
          diedUs: run.world.nowUs,
          reason: undefined,
          ended: "node",
          endEvent: undefined,
        });
      else if (node.find(life.supervisor) === undefined) this.#died(life.pid, foundDead(run, life));
    }
    for (const life of this.#ended) {
      if (this.#ended.size <= ENDED_MAX) break;
      this.#ended.delete(life);
      this.#byPid.delete(life.pid.toString());
      if (life.row !== undefined && this.of(life.row)?.kept.at(-1) === life) this.#byRow.delete(life.row);
    }
  }

  #place(life: Life): boolean {
    const row = this.rowOf(life.pid);
    if (row === undefined) return false;
    life.row = row;
    // A restarted supervisor numbers its children from 1 again, and they are not those of its predecessor.
    if (life.isNew && this.#byRow.delete(row))
      for (const below of this.#byRow.keys()) if (below.startsWith(`${row}/`)) this.#byRow.delete(below);
    const lives = this.#byRow.get(row) ?? { count: 0, kept: [] };
    lives.count++;
    lives.kept.push(life);
    this.#byRow.set(row, lives);
    const gone = lives.kept.length > LIVES_MAX ? lives.kept.shift() : undefined;
    if (gone !== undefined) this.#byPid.delete(gone.pid.toString());
    return true;
  }

  #number(supervisor: Pid, id: Term): string {
    const key = supervisor.toString();
    const number = (this.#numbered.get(key) ?? 0) + 1;
    this.#numbered.set(key, number);
    return `${formatTerm(id, 40)} ${number}`;
  }
}

const SEARCHED = 4_000;

/** The supervisor died before it could report this exit, but the trace may still have the reason. */
function foundDead(run: Run, { pid }: Life) {
  const trace = run.world.nodes[pid.node]?.trace;
  const lost = {
    diedUs: run.world.nowUs,
    reason: undefined,
    ended: "supervisor" as const,
    endEvent: undefined,
  };
  if (trace === undefined) return lost;
  for (let seq = trace.seq; seq > Math.max(0, trace.seq - SEARCHED); seq--) {
    const record = trace.read(seq);
    if (record === undefined) break;
    if (record.kind !== EVENT_KIND.exited || record.actor !== pid.serial) continue;
    return { ...lost, diedUs: record.timeUs, reason: record.payload, endEvent: eventIdText(pid.node, seq) };
  }
  return lost;
}

/** A child's id as the last part of its row's id. It is longer than a label, because the names of modules may differ only at their ends. */
export function formatChildId(id: Term): string {
  return formatTerm(id, 300);
}
