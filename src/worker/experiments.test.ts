// @module-tag slow
// An experiment's result depends only on its plan, whatever the number, speed and crashes of the pool workers.

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { summarise } from "#analysis/experiments/summary.ts";
import { planSeeds } from "#analysis/experiments/sweep.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { fakeWorker } from "#testing/testkit/fake-worker.ts";
import { attachmentOf } from "./attachments/reference.ts";
import { createExperimentHost } from "./experiment-host.ts";
import { createExperimentPool, type ExperimentWorker, poolSizeFor } from "./experiment-pool.ts";
import { runSweep, searchSeeds, shrinkFound } from "./experiments.ts";
import { CANCELLED } from "./worker-pool.ts";

async function loadResource(): Promise<Uint8Array> {
  return new Uint8Array(readFileSync(new URL("../ml/learning/data/digits.bin", import.meta.url)));
}

/** Waits some microtask turns, which reorders the workers' replies without a clock. */
async function wait(turns: number): Promise<void> {
  for (let i = 0; i < turns; i++) await Promise.resolve();
}

interface Workshop {
  readonly start: () => ExperimentWorker;
  /** How often a worker was started and ended. */
  readonly counts: { started: number; ended: number };
}

/** Real hosts without threads. `delayOf` delays the reply to a request; `diesAt` says which seeds kill their worker. */
function workshop(
  delayOf: (id: number) => number = () => 0,
  diesAt: (seed: number, worker: number) => boolean = () => false,
): Workshop {
  const counts = { started: 0, ended: 0 };
  let calls = 0;
  const start = (): ExperimentWorker => {
    const number = ++counts.started;
    let nowMs = 0;
    let onProgress = (_progress: unknown): void => undefined;
    const host = createExperimentHost({
      report: (progress) => onProgress(progress),
      loadResource,
      nowMs: () => (nowMs += 200),
    });
    return fakeWorker(
      async ({ job, resolve, report, die }) => {
        const id = ++calls;
        if (diesAt(job.seed, number)) return wait(1).then(() => die("out of memory"));
        onProgress = report;
        const reply = await host.run(structuredClone(job));
        await wait(delayOf(id));
        resolve(reply);
      },
      () => counts.ended++,
    );
  };
  return { start, counts };
}

const plan = {
  scenario: "supervision-strategies",
  parameters: {},
  defects: [],
  inputs: [{ atUs: SECOND_US, action: { kind: "kill_process", target: "<n1.5>", reason: "kill" } }],
  untilUs: 3 * SECOND_US,
  seeds: [11, 12, 13, 14, 15, 16, 17],
} as const;

const late = (id: number): number => ((id * 7) % 5) * 40;

describe("many seeds", () => {
  it.each([1, 2, 3])("give the same outcomes and summary with %i workers", async (size) => {
    const alone = createExperimentPool(workshop().start, 1);
    const expected = await runSweep(alone, planSeeds(plan), () => undefined);
    const shares: number[] = [];
    const pool = createExperimentPool(workshop(late).start, size);
    const reply = await runSweep(pool, planSeeds(plan), ({ share }) => shares.push(share));
    expect(reply).toEqual(expected);
    expect(reply.map(({ seed }) => seed)).toEqual(plan.seeds);
    expect(summarise(reply).find(({ spec }) => spec.id === "restarts")?.interval.count).toBe(7);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(shares.at(-1)).toBe(1);
  });

  it("each have the sentence of the worker when there is no such run", async () => {
    const pool = createExperimentPool(workshop().start, 2);
    const reply = await runSweep(pool, planSeeds({ ...plan, scenario: "nowhere" }), () => undefined);
    const error = expect.stringContaining('no scenario "nowhere"');
    expect(reply).toEqual(plan.seeds.map((seed) => ({ values: [], seed, outcome: null, error })));
  });
});

describe("a worker that dies", () => {
  it("is replaced, and its order is computed by another", async () => {
    const { start, counts } = workshop(
      () => 0,
      (seed, worker) => seed === 13 && worker === 1,
    );
    const alone = await runSweep(createExperimentPool(workshop().start, 1), planSeeds(plan), () => undefined);
    expect(await runSweep(createExperimentPool(start, 1), planSeeds(plan), () => undefined)).toEqual(alone);
    expect(counts).toEqual({ started: 2, ended: 1 });
  });

  it("twice over the same order is the order's fault: said, and the others go on", async () => {
    const { start } = workshop(
      () => 0,
      (seed) => seed === 2,
    );
    const pool = createExperimentPool(start, 1);
    const { seeds: _seeds, ...rest } = plan;
    const run = (seed: number) => pool.run({ kind: "trial", ...rest, seed });
    const [first, second, third] = await Promise.all([run(1), run(2), run(3)]);
    expect(second).toEqual({ ok: false, error: "A background worker failed: out of memory" });
    expect([first?.ok, third?.ok]).toEqual([true, true]);
  });
});

it("a worker that has run one user's code is given no other code", async () => {
  const started: unknown[] = [];
  const pool = createExperimentPool((parameters) => {
    started.push(parameters?.code);
    return fakeWorker(
      ({ resolve }) => resolve({ ok: true, value: null }),
      () => started.push("ended"),
    );
  }, 1);
  const [a, b] = ["a", "b"].map((text) => attachmentOf("mine.ts", text).reference);
  for (const code of [undefined, a, a, b])
    await pool.run({ ...plan, kind: "trial", seed: 1, parameters: { code } });
  expect(started).toEqual([undefined, "ended", a, "ended", b]);
});

describe("cancelling", () => {
  it("ends the workers and answers every order; the pool can be used again", async () => {
    const { start, counts } = workshop(() => 1_000);
    const pool = createExperimentPool(start, 2);
    const running = runSweep(pool, planSeeds(plan), () => undefined);
    pool.cancel();
    expect((await running).map(({ error }) => error)).toEqual(plan.seeds.map(() => CANCELLED));
    expect(counts).toEqual({ started: 2, ended: 2 });
    expect((await runSweep(pool, planSeeds({ ...plan, seeds: [1] }), () => undefined))[0]?.error).toBeNull();
    pool.cancel();
    expect(counts).toEqual({ started: 3, ended: 2 });
    pool.rest();
    expect(counts).toEqual({ started: 3, ended: 3 });
  });
});

describe("a hunt", () => {
  const hunt = {
    scenario: "supervision-basics",
    parameters: {},
    defects: ["supervisor_orphans_child"],
    first: 1,
    count: 20,
    checker: "no_orphan",
  };

  it.each([1, 2, 3])("finds and shrinks the same with %i workers", async (size) => {
    const { scenario, defects } = hunt;
    const results = await Promise.all(
      [createExperimentPool(workshop().start, 1), createExperimentPool(workshop(late).start, size)].map(
        async (pool) => {
          const hunted = await searchSeeds(pool, hunt, () => undefined);
          if (!hunted.ok || hunted.value.found === null) throw new Error("nothing found");
          const { found } = hunted.value;
          const small = await shrinkFound(pool, { scenario, defects, found }, () => undefined);
          return { hunted, small };
        },
      ),
    );
    expect(results[1]).toEqual(results[0]);
    const { hunted, small } = results[0] as (typeof results)[number];
    // The search stops at the first failing seed.
    const { seeds, others, found } = hunted.ok ? hunted.value : {};
    expect([others, found?.seed]).toEqual([0, seeds]);
    if (!small.ok) throw new Error(small.error);
    expect(small.value.inputs.length).toBeLessThanOrEqual(10);
    expect(small.value.result.before?.atUs).toBe((small.value.result.violation?.atUs ?? 0) - 1);
  });

  it("of sound code looks at every seed and finds nothing", async () => {
    const pool = createExperimentPool(workshop(late).start, 2);
    const seen: number[] = [];
    const sound = { ...hunt, defects: [], count: 4, checker: null };
    const reply = await searchSeeds(pool, sound, ({ seeds }) => seen.push(seeds));
    expect(reply).toMatchObject({ ok: true, value: { seeds: 4, others: 0, found: null } });
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
  });
});

it("one processor stays with the page, and two give two workers all the same", () => {
  expect([1, 2, 3, 8].map(poolSizeFor)).toEqual([1, 2, 2, 7]);
});
