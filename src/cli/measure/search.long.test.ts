// `measure --search` on real services. `npm run bench -- tuning --rows advice` has all of fixtures/tuning/services.

import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { runBinary, spawnBinary } from "#testing/testkit/binary.ts";
import { searchService } from "#testing/testkit/sim/searched-service.ts";

const MIXED = "fixtures/tuning/mixed-variables.ts --until 4s";

async function json(line: string) {
  const { exitCode, stdout, stderr } = await runBinary(`${line} --json`);
  expect(exitCode, stderr).toBe(0);
  return JSON.parse(stdout);
}

test("a choice, a boolean and a fraction get the same advice on any number of threads, and `run` takes it", async () => {
  const search = (threads: number) => json(`measure ${MIXED} --search --seeds 1 --threads ${threads}`);
  const { advice, runs, comparison } = await search(1);
  expect(await search(3)).toMatchObject({ advice, runs });
  expect(advice.set).toMatch(/^ranges=policy:l[rf]u[^+]*\+warm:true\+sample:/);
  expect(advice.ranges[2].max ?? advice.ranges[2].start).toBeLessThanOrEqual(0.1);
  expect(comparison.map(({ bad }) => bad > 0)).toEqual([true, true, false, false]);
  const hashOf = async (set: string) => (await json(`run ${MIXED} --seed 4 --set ${set}`)).hash;
  const [untuned, , , advised] = runs.filter(({ stage }) => stage === "comparison");
  expect([await hashOf("tuning=off"), await hashOf(advice.set)]).toEqual([untuned.hash, advised.hash]);
});

test("a comparison offers the search of the same run, until the run has the advice", async () => {
  const compare = async (options: string) =>
    (await runBinary(`run ${MIXED} ${options} --compare-untuned --summary`)).stdout;
  expect(await compare("--seed 4 --set taskEveryMs=900 --set examplesPerTask=24")).toContain(
    `Find good values before the run:\n  mabeam measure ${MIXED} --seed 4 --set taskEveryMs=900,examplesPerTask=24 --search\n`,
  );
  const advised = await compare("--set ranges=policy:lru+warm:true+sample:0.01");
  expect(advised).toMatch(/with tuning, .* without/);
  expect(advised).not.toContain("--search");
});

test("Ctrl-C prints the runs that have finished, and exits with 130", async () => {
  const child = spawnBinary(
    "measure examples/request-service.ts --search --until 600s --set ranges=workers:4 --json",
  );
  // The command listens for the signal before it prints this note.
  await new Promise((noted) =>
    child.stderr.on("data", (data) => /ranges has no effect/.test(data) && noted(0)),
  );
  child.kill("SIGINT");
  const [stdout, [exitCode]] = await Promise.all([text(child.stdout), once(child, "close")]);
  expect([exitCode, JSON.parse(stdout)]).toMatchObject([130, { isComplete: false, surge: { factor: 5 } }]);
});

test.each([
  { service: "pool", seconds: 40, from: 3, to: 10 },
  { service: "retries", seconds: 70, from: 1, to: 2 },
])(
  "the advice for $service is no worse than no tuning on unused seeds",
  async ({ from, to, ...options }) => {
    const { answer, runs, budget, isHarmless } = await searchService({
      ...options,
      seed: 1,
    });
    expect([isHarmless, runs <= budget]).toEqual([[true, true, true], true]);
    const [{ start, min = start, max = start }] = answer.advice.ranges;
    expect([min >= from, max <= to], answer.advice.set).toEqual([true, true]);
  },
  600_000,
);
