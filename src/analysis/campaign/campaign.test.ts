// @module-tag slow

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { findScenario, withFeaturesOf } from "#catalog/scenarios.ts";
import { findSeededBug, SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import * as alertBugs from "#foundation/alerts/bugs.ts";
import { RAFT_BUGS } from "#foundation/consensus/index.ts";
import { DETECTOR_BUGS } from "#foundation/detectors/index.ts";
import { PLACEMENT_BUGS } from "#foundation/distributed-supervision/index.ts";
import { ELECTION_BUGS } from "#foundation/election/index.ts";
import { SWIM_BUGS } from "#foundation/membership/index.ts";
import { LOCK_IGNORES_LEASE } from "#foundation/primitives/index.ts";
import { KEEPS_LOST_NAME, MISSES_CHANGE } from "#foundation/registry/backends/replicated/index.ts";
import { DEAD_HOLDERS, TWO_HOLDERS } from "#foundation/registry/index.ts";
import { FORGETS_INCARNATION, KEEPS_OLD_VERSION, MACHINE_BUGS, READS_COPY } from "#mabeam/variables/bugs.ts";
import * as auctionBugs from "#scenarios/auctions/auction/bugs.ts";
import * as exchangeBugs from "#scenarios/auctions/exchange/bugs.ts";
import { AGREEMENT_BUGS } from "#scenarios/replication/model/index.ts";
import * as studyBugs from "#scenarios/studies/model/bugs.ts";
import { runThatFinds } from "#testing/testkit/sim/bug-seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CONVERGENCE_CHECKS } from "./convergence.ts";
import { Nemesis } from "./nemesis.ts";
import { replaySeed, runSeed, type SeedOptions } from "./seed-run.ts";
import { shrink } from "./shrink.ts";

const SHARED_DATA_BUGS = [
  "counter_merges_by_adding",
  "counter_forgets_on_restart",
  "counter_takes_last_heard",
] as const;

const VARIABLE_BUGS = [...MACHINE_BUGS, KEEPS_OLD_VERSION, FORGETS_INCARNATION, READS_COPY] as const;

/** Options for one seed, with the phase lengths that the catalogue's seeds assume, or shorter ones. */
function seedOf(scenario: string, seed: number, more: Partial<SeedOptions> = {}): SeedOptions {
  const phases = { faultsUs: 8 * SECOND_US, healthyUs: 4 * SECOND_US, meanGapUs: SECOND_US / 4 };
  return { ...optionsFor(scenario, seed), defects: [], ...phases, ...more };
}

describe("the catalogue of seeded bugs", () => {
  it("lists every seeded bug that a module declares, once", () => {
    const ids = SEEDED_BUGS.map(({ id }) => id);
    const ofServices = [...DETECTOR_BUGS, ...SWIM_BUGS, ...ELECTION_BUGS, ...PLACEMENT_BUGS];
    const ofShared = [...SHARED_DATA_BUGS, LOCK_IGNORES_LEASE];
    const declared = [
      ...RAFT_BUGS,
      ...VARIABLE_BUGS,
      TWO_HOLDERS,
      KEEPS_LOST_NAME,
      MISSES_CHANGE,
      ...ofServices,
      ...ofShared,
      ...Object.values(auctionBugs),
      ...Object.values(exchangeBugs),
      ...Object.values(alertBugs),
      ...Object.values(studyBugs),
      ...AGREEMENT_BUGS,
      DEAD_HOLDERS,
    ];
    expect(new Set(ids).size).toBe(ids.length);
    // That each listed bug exists in the code is shown by finding it: seeded-bugs.long.test.ts.
    expect(ids).toEqual(expect.arrayContaining(declared));
  });

  it("names checkers and scenarios that exist", () => {
    for (const { scenario, checker, parameters = {} } of SEEDED_BUGS) {
      if (checker in CONVERGENCE_CHECKS) continue;
      const checkers = withFeaturesOf(findScenario(scenario).value, parameters).value.checkers;
      expect(checkers.map(({ id }) => id)).toContain(checker);
    }
  });

  it("refuses a name it does not know, and suggests the nearest", () => {
    const found = findSeededBug("raft_small_quorums");
    expect(found.ok ? "" : found.error).toMatch(
      /no seeded bug "raft_small_quorums"; did you mean "raft_small_quorum"/,
    );
  });
});

describe("a seed", () => {
  const options = seedOf("supervision-basics", 3);

  it("gives the same run each time, and the same run again from the faults alone", () => {
    const first = runSeed(options);
    expect(first.faults.length).toBeGreaterThan(3);
    expect(runSeed(options)).toEqual(first);
    expect(replaySeed(options, first.faults)).toEqual(first);
  });

  it("of a cluster under directed faults is replayed from its faults to the same hash", () => {
    const isDirected = (seed: number) =>
      new Nemesis({ seed, meanGapUs: 1, untilUs: 1 }, 5).directedFaults.length > 1;
    const seed = [1, 2, 3, 4, 5, 6, 7, 8, 9].find(isDirected) ?? 0;
    const cluster = seedOf("learning-cluster", seed, { faultsUs: 4 * SECOND_US, healthyUs: SECOND_US });
    const first = runSeed(cluster);
    expect(replaySeed(cluster, first.faults).hash).toBe(first.hash);
  });
});

describe("shrinking", () => {
  it("keeps the complaint and leaves out what it does not need", () => {
    const { options, outcome: failing } = runThatFinds("supervisor_orphans_child");
    const small = shrink(options, failing);
    expect(small.faults.length).toBeLessThan(failing.faults.length);
    expect(small.outcome.violation?.checker).toBe("no_orphan");
    expect(replaySeed(options, small.faults).violation).toEqual(small.outcome.violation);
  });
});

describe("a canary that must fail", () => {
  it("workers nobody supervises are orphans", () => {
    const { parameters } = optionsFor("supervision-basics", 1, { bareWorkers: 3 });
    expect(runSeed(seedOf("supervision-basics", 1, { parameters })).violation?.checker).toBe("no_orphan");
  });
});
