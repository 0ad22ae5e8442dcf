/**
 * Facts that processes leave for observers with `ctx.observe`. They outlive the process and its node, and are rewound with
 * the run. Simulated code cannot read them, so they are neither traced nor hashed.
 *
 * Invariant: immutable, so a snapshot is one reference.
 */

import type { Term } from "./term.ts";

/** A kind of fact. Facts are filed under a number, and those of the newest `keysKept` numbers are kept. */
export interface ObservationLog {
  readonly name: string;
  readonly keysKept: number;
}

export type Observations = Readonly<Record<string, ReadonlyMap<number, readonly Term[]>>>;

export function withObservation(
  all: Observations,
  log: ObservationLog,
  key: number,
  fact: Term,
): Observations {
  const facts = new Map(all[log.name]);
  facts.set(key, [...(facts.get(key) ?? []), fact]);
  if (facts.size > log.keysKept) facts.delete(Math.min(...facts.keys()));
  return { ...all, [log.name]: facts };
}

/** What all nodes have observed under a key, node by node and oldest first. */
export function readObservations<Fact>(
  nodes: readonly { readonly observations: Observations }[],
  log: ObservationLog,
  key: number,
): readonly Fact[] {
  return nodes.flatMap(({ observations }) => (observations[log.name]?.get(key) ?? []) as readonly Fact[]);
}
