// @module-tag slow
/**
 * Any order of deliveries, losses, duplicates, ticks, proposals and restarts keeps the safety properties of figure 3.
 * They are checked here by brute force over whole logs, as a cross-check of the incremental checkers.
 */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Servers } from "#testing/testkit/raft/servers.ts";
import type { LogEntry } from "./entry.ts";
import { entryAt, lastIndexOf, termAt } from "./log.ts";
import type { RaftBug } from "./raft-config.ts";
import type { RaftState } from "./raft-state.ts";

const SIZE = 3;

class BruteForce {
  readonly #leaders = new Map<number, number>();
  readonly committed: LogEntry[] = [];

  check(servers: Servers, changed: RaftState): void {
    const { role, durable, config } = changed;
    if (role.kind === "leader") {
      const known = this.#leaders.get(durable.term);
      demand(known === undefined || known === config.id, "election safety");
      const { log } = durable;
      const isComplete = this.committed.every(
        (entry) => entry.index < log.baseIndex || termAt(log, entry.index) === entry.term,
      );
      demand(known !== undefined || isComplete, "leader completeness");
      this.#leaders.set(durable.term, config.id);
    }
    for (const other of servers.states) matches(changed, other);
    for (const entry of servers.applied[config.id] ?? []) {
      const known = this.committed[entry.index - 1];
      if (known === undefined) this.committed.push(entry);
      else demand(entry === known, "state machine safety");
    }
  }
}

function demand(holds: boolean, property: string): void {
  if (!holds) throw new Error(`${property} is broken`);
}

function matches(a: RaftState, b: RaftState): void {
  const base = Math.max(a.durable.log.baseIndex, b.durable.log.baseIndex);
  let index = Math.min(lastIndexOf(a.durable.log), lastIndexOf(b.durable.log));
  while (index > base && termAt(a.durable.log, index) !== termAt(b.durable.log, index)) index--;
  for (; index > base; index--) {
    demand(entryAt(a.durable.log, index) === entryAt(b.durable.log, index), "log matching");
  }
}

/** Performs the random action that `choice` encodes. With `compacts`, the actions include taking snapshots. */
function act(servers: Servers, choice: number, compacts: boolean): number {
  const id = choice % SIZE;
  const rest = (choice / SIZE) | 0;
  const kind = rest % 16;
  const detail = (rest / 16) | 0;
  servers.random = detail;
  const at = servers.inTransit.length === 0 ? 0 : detail % servers.inTransit.length;
  const envelope = servers.inTransit[at];
  if (kind < 9) {
    if (envelope === undefined) return tick(servers, id);
    servers.inTransit.splice(at, 1);
    servers.give(envelope.to, { kind: "message", message: envelope.message });
    return envelope.to;
  }
  if (kind === 9) servers.inTransit.splice(at, 1);
  else if (kind === 10 && envelope !== undefined) servers.inTransit.push(envelope);
  else if (kind === 11) servers.restart(id);
  else if (kind === 15 && compacts)
    servers.give(id, { kind: "snapshot", index: servers.state(id).appliedIndex, data: "" });
  else if (kind < 14) servers.propose(id, `c${detail}`);
  else return tick(servers, id);
  return id;
}

function tick(servers: Servers, id: number): number {
  servers.nowUs += 50_000;
  servers.give(id, { kind: "tick" });
  return id;
}

/** Runs many random histories; throws when a property is broken. Returns how much happened. */
async function search(
  runs: Pick<fc.Parameters, "numRuns" | "seed">,
  defects: readonly RaftBug[],
): Promise<{ committed: number; terms: number }> {
  let committed = 0;
  let terms = 0;
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 150, maxLength: 400, size: "max" }), (choices) => {
      const limits = { appendEntriesMax: 2, inFlightEntriesMax: 3, keptEntries: 1 };
      const servers = new Servers(SIZE, { ...limits, defects });
      const brute = new BruteForce();
      for (const choice of choices)
        brute.check(servers, servers.state(act(servers, choice, defects.length === 0)));
      committed += brute.committed.length;
      terms += Math.max(...servers.states.map((state) => state.durable.term));
    }),
    { ...runs, endOnFailure: true },
  );
  return { committed, terms };
}

it("whatever the network does, the safety properties hold", { timeout: 30_000 }, async () => {
  const { committed, terms } = await search({ numRuns: 1_000 }, []);
  expect([committed > 3_000, terms > 1_000], "the runs do something").toEqual([true, true]);
});

/** About one history in 300 shows the rarest bug, so a search of this length all but never misses it. It stops at the first. */
const HISTORIES_MAX = 10_000;

it.each<[RaftBug, { seed?: number }]>([
  ["raft_small_quorum", {}],
  ["raft_vote_ignores_log", {}],
  ["raft_commit_without_quorum", {}],
  ["raft_no_consistency_check", {}],
  // None of this seed's first 400 histories shows it.
  ["raft_no_consistency_check", { seed: 20_261_231 }],
])("the same search finds %s %j", { timeout: 60_000 }, async (seededBug, start) => {
  let cause: unknown;
  try {
    await search({ ...start, numRuns: HISTORIES_MAX }, [seededBug]);
  } catch (failure) {
    cause = (failure as Error).cause;
  }
  expect(String(cause)).toMatch(/is broken$/);
});
