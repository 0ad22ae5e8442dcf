// @module-tag slow
// Experiments as work requests: measuring one seed, summarising many, seed search and shrinking.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { inCatalog, runTrial } from "#testing/testkit/sim/in-catalog.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { Run } from "../run/run.ts";
import { METRICS } from "./metric-list.ts";
import type { FaultRate, FoundViolation, SeedResult, TrialOutcome } from "./order.ts";
import { searchSeed } from "./seed-search.ts";
import { searchSerially, shrinkSerially } from "./seed-search-alone.ts";
import { SeedSearch } from "./seed-search-order.ts";
import { settleShrink, shrinkCandidates, startShrink } from "./shrink-steps.ts";
import { medianInterval, summarise } from "./summary.ts";
import { openTrial } from "./trial.ts";

describe("a trial", () => {
  const parameters = { agentsPerNode: 1, taskEveryMs: 2000 };

  it("is the same run as one without anybody who measures", () => {
    const run = new Run(optionsFor("learning-cluster", 5, parameters));
    run.advance(3 * SECOND_US, Number.POSITIVE_INFINITY);
    const { hash, events, reachedUs } = runTrial({ scenario: "learning-cluster", seed: 5, parameters });
    expect({ hash, events, reachedUs }).toEqual({
      hash: run.world.hash(),
      events: run.world.events,
      reachedUs: 3 * SECOND_US,
    });
  });

  it("has every figure of a cluster, and of a scenario without a log only what there is", () => {
    const cluster = runTrial({
      scenario: "learning-cluster",
      seed: 5,
      parameters: { agentsPerNode: 1 },
      untilUs: 8 * SECOND_US,
    }).figures;
    expect(METRICS.filter(({ id }) => cluster[id] === null)).toEqual([]);
    expect(cluster.first_leader).toBeGreaterThan(0);
    expect(cluster.leaders).toBeLessThanOrEqual(cluster.elections as number);
    const basics = runTrial({ scenario: "supervision-basics", seed: 5 }).figures;
    expect(basics).toMatchObject({ elections: null, accuracy: null, sent: null });
    expect(basics.processes).toBeGreaterThan(0);
  });

  it("counts everything in a storm, when the log of events forgets within a slice", () => {
    const action = { kind: "burst", target: "learning_rate", value: 0.01, count: 2_000, overMs: 0 } as const;
    const inputs = [{ atUs: 2 * SECOND_US, action }];
    const { figures, reachedUs } = runTrial({ scenario: "learning-cluster", seed: 5, parameters, inputs });
    expect(reachedUs).toBe(3 * SECOND_US);
    expect(figures.committed).toBeGreaterThan(1_000);
    expect(figures.first_leader).toBeGreaterThan(0);
  });

  it("stops where an invariant breaks and says which", () => {
    const defects = ["raft_commit_without_quorum"];
    const { violation, reachedUs } = runTrial({ scenario: "learning-cluster", seed: 1, parameters, defects });
    expect(violation?.checker).toBe("raft_commit_durable");
    expect(reachedUs).toBe(violation?.atUs);
  });

  it("refuses a parameter that the scenario does not have", () => {
    const run = { scenario: "supervision-basics", seed: 1, parameters: { none_such: 1 }, defects: [] };
    expect(inCatalog(openTrial)({ ...run, kind: "trial", inputs: [], untilUs: 1 }, {})).toMatchObject({
      ok: false,
      error: expect.stringContaining("none_such"),
    });
  });
});

describe("the interval of a median", () => {
  // Ranks from the table of the sign test (two-sided 5 %): n = 6 → 1, 10 → 2, 30 → 10, 100 → 40.
  it.each([
    [6, 1],
    [10, 2],
    [30, 10],
    [100, 40],
  ])("of %i values lies between the %i-th from either end", (count, rank) => {
    const values = Array.from({ length: count }, (_, i) => i + 1).reverse();
    expect(medianInterval(values)).toMatchObject({ low: rank, high: count + 1 - rank });
  });

  it("is not given for fewer than six values", () => {
    expect(medianInterval([3, 1, 2, 5, 4])).toEqual({ count: 5, median: 3, low: null, high: null });
  });

  it("holds the median", async () => {
    const values = fc.array(fc.integer({ min: -50, max: 50 }), { minLength: 6, maxLength: 200 });
    await fc.assert(
      fc.property(values, (list) => {
        const { low, median, high } = medianInterval(list);
        expect(low as number).toBeLessThanOrEqual(median);
        expect(high as number).toBeGreaterThanOrEqual(median);
      }),
    );
  });
});

describe("a summary", () => {
  it("does not depend on which seed came back first, and leaves broken runs out", () => {
    const seeds = [1, 2, 3, 4].map((seed) =>
      runTrial({ scenario: "supervision-basics", seed, untilUs: SECOND_US }),
    );
    const violation = { checker: "no_orphan", atUs: 5, text: "", isOfCampaign: false };
    const outcomes = [...seeds, { ...(seeds[0] as TrialOutcome), seed: 5, violation }];
    const runs = outcomes.map((outcome) => ({ values: [], seed: outcome.seed, outcome, error: null }));
    const summaries = summarise(runs);
    expect(summarise(runs.toReversed())).toEqual(summaries);
    const summary = summaries.find(({ spec }) => spec.id === "events");
    expect(summary?.values.map(({ seed }) => seed)).toEqual([1, 2, 3, 4]);
    expect(summary?.missing).toBe(1);
    expect(summaries.map(({ spec }) => spec.id)).not.toContain("accuracy");
  });
});

function resultOf(seed: number, checker: string | null): SeedResult {
  const violation = checker === null ? null : { checker, atUs: 7, text: "", isOfCampaign: false };
  const rest = { parameters: {}, faults: [], inputs: [], idle: [], before: null };
  return { kind: "seed", seed, events: seed, violation, ...rest };
}

describe("the order of a hunt", () => {
  it("answers with the lowest failing seed, whoever comes back first", async () => {
    const broken = new Map([
      [7, "other"],
      [11, "wanted"],
      [13, "wanted"],
    ]);
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 5 }),
        fc.iterator(fc.nat(99), { minLength: Infinity }),
        (width, picks) => {
          const hunt = new SeedSearch({ first: 3, count: 40, checker: "wanted" });
          const out: number[] = [];
          const refill = () => {
            for (let seed = 0; out.length < width && seed !== undefined;) {
              const next = hunt.hand();
              if (next === undefined) return;
              out.push(next);
              seed = next;
            }
          };
          for (refill(); out.length > 0; refill()) {
            const [seed] = out.splice((picks.next().value as number) % out.length, 1);
            hunt.take(resultOf(seed as number, broken.get(seed as number) ?? null));
          }
          const { found, seeds, events, others, isOver } = hunt;
          expect({ seed: found?.seed, seeds, events, others, isOver }).toEqual({
            seed: 11,
            seeds: 9,
            events: 63,
            others: 1,
            isOver: true,
          });
        },
      ),
    );
  });

  it("without a failing seed ends with all of them", () => {
    const hunt = new SeedSearch({ first: 1, count: 2, checker: null });
    for (let seed = hunt.hand(); seed !== undefined; seed = hunt.hand()) hunt.take(resultOf(seed, null));
    expect([hunt.isOver, hunt.found, hunt.seeds]).toEqual([true, null, 2]);
  });
});

/** Shrinks against a fake world that fails when all `needed` inputs are present. */
function shrinkBy(needed: readonly number[], count: number, width: number) {
  const inputs = Array.from(
    { length: count },
    (_, i): InputRecord => ({ atUs: i, action: { kind: "crash_node", target: "n1" } }),
  );
  const violation: FoundViolation = { checker: "c", atUs: count, text: "", isOfCampaign: false };
  let state = startShrink(inputs, violation);
  while (!state.isDone) {
    const candidates = shrinkCandidates(state, width);
    const holds = (list: readonly InputRecord[]) =>
      needed.every((at) => list.some(({ atUs }) => atUs === at));
    const found = candidates.map((list) => (holds(list) ? violation : null));
    state = settleShrink(state, candidates, found);
  }
  return state;
}

describe("a hunt on one thread", () => {
  const order = { scenario: "green-for-years", parameters: {}, defects: ["raft_small_quorum"] };

  it("lets as many faults strike as it is told", () => {
    const count = (strikes: FaultRate): number => {
      const result = inCatalog(searchSeed)({ ...order, defects: [], kind: "seed", seed: 4, strikes }, {});
      return result.ok ? result.value.faults.length : Number.NaN;
    };
    expect(count("none")).toBe(0);
    expect(count("few")).toBeGreaterThan(0);
    expect(count("many")).toBeGreaterThan(2 * count("few"));
  });

  it("ends at the first seed that breaks the invariant, and with the inputs that are needed", () => {
    const plan = { ...order, strikes: "many", first: 2, count: 20, checker: "raft_commit_durable" } as const;
    const { seeds, found } = inCatalog(searchSerially)(plan, {});
    expect(found?.seed).toBe(plan.first + seeds - 1);
    const { checks, world } = inCatalog(shrinkSerially)(order, found as SeedResult, {});
    expect(checks.firstViolation?.checker).toBe(plan.checker);
    expect(world.givenInputs().length).toBeLessThan(found?.inputs.length ?? 0);
    expect(inCatalog(searchSerially)({ ...plan, defects: [], count: 2 }, {})).toEqual({
      seeds: 2,
      found: null,
    });
  });
});

describe("shrinking in steps", () => {
  it("leaves exactly what is needed, and the same however many scripts are tried at once", async () => {
    const needed = fc.uniqueArray(fc.nat(39), { maxLength: 6 });
    await fc.assert(
      fc.property(needed, fc.integer({ min: 2, max: 5 }), (list, width) => {
        const alone = shrinkBy(list, 40, 1);
        expect(alone.inputs.map(({ atUs }) => atUs)).toEqual(list.toSorted((a, b) => a - b));
        expect(shrinkBy(list, 40, width)).toEqual(alone);
      }),
    );
  });

  it("does not take another invariant for the same", () => {
    const violation: FoundViolation = { checker: "c", atUs: 9, text: "", isOfCampaign: false };
    const state = startShrink([{ atUs: 1, action: { kind: "crash_node", target: "n1" } }], violation);
    const candidates = shrinkCandidates(state, 1);
    expect(settleShrink(state, candidates, [{ ...violation, checker: "d" }]).inputs).toHaveLength(1);
  });
});
