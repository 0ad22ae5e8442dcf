/**
 * Facts that processes leave for observers with `ctx.observe`. They outlive the process and its node, and are rewound with
 * the run. Simulated code cannot read them, so they are neither traced nor hashed.
 *
 * Invariant: what a reader or a snapshot has been given never changes, so a snapshot is one reference.
 */

import type { Term } from "./term.ts";

/** A kind of fact. Facts are filed under a number, and those of the newest `keysKept` numbers are kept. */
export interface ObservationLog {
  readonly name: string;
  readonly keysKept: number;
  /** With it, a number has one fact: the summary of all that were filed under it. */
  readonly reduce?: (summary: Term, fact: Term, nowUs: number) => Term;
}

export type Observations = Readonly<Record<string, ReadonlyMap<number, readonly Term[]>>>;

/** Facts are written far more often than read, so a log is copied on the first write after a read and then grows in place. */
export class ObservationStore {
  private all: Observations;
  /** By name, the logs that no reader has seen, each with the list that was last written. */
  private readonly unshared = new Map<
    string,
    { readonly facts: Map<number, readonly Term[]>; last: Term[] }
  >();

  constructor(all: Observations = {}) {
    this.all = all;
  }

  read(): Observations {
    if (this.unshared.size > 0) this.unshared.clear();
    return this.all;
  }

  add({ name, keysKept, reduce }: ObservationLog, key: number, fact: Term, nowUs = 0): void {
    let log = this.unshared.get(name);
    if (log === undefined) {
      log = { facts: new Map(this.all[name]), last: [] };
      this.unshared.set(name, log);
      this.all = { ...this.all, [name]: log.facts };
    }
    const { facts } = log;
    if (facts.get(key) !== log.last) {
      log.last = facts.get(key)?.slice() ?? [];
      facts.set(key, log.last);
    }
    if (reduce === undefined) log.last.push(fact);
    else log.last[0] = reduce(log.last[0], fact, nowUs);
    if (facts.size <= keysKept) return;
    let oldest = key;
    for (const other of facts.keys()) oldest = Math.min(oldest, other);
    facts.delete(oldest);
  }
}

/** What all nodes have observed under a key, node by node and oldest first. */
export function readObservations<Fact>(
  nodes: readonly { readonly observations: ObservationStore }[],
  log: ObservationLog,
  key: number,
): readonly Fact[] {
  return nodes.flatMap(
    ({ observations }) => (observations.read()[log.name]?.get(key) ?? []) as readonly Fact[],
  );
}
