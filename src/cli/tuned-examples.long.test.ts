// @module-tag elixir
// The two caches that agents tune by live metrics, through the real command.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-tuned-"));
afterAll(() => rmSync(folder, { recursive: true }));

function mabeam(file: string, options: string, edit = (text: string) => text) {
  writeFileSync(join(folder, file), edit(readFileSync(`examples/${file}`, "utf8")));
  return runCommand(folder, ["run", file, ...options.split(" ")]);
}

describe.each(["own-service.ts", "tuned-cache.ex"])("%s", (file) => {
  test.each(testSeeds([42, 1830001], 1))(
    "is tuned within its constraint, and undoes a forced value (seed %i)",
    async (seed) => {
      writeFileSync(join(folder, "plan.txt"), "at 25 s: force cache_ttl_ms = 10000");
      const { exitCode, stdout, stderr } = await mabeam(
        file,
        `--seed ${seed} --until 36s --faults plan.txt --summary --json`,
      );
      expect(exitCode, stderr).toBe(0);
      const { variables, trials, rollbacks, proposals } = JSON.parse(stdout).summary;
      // At 300 ms a third of the reads are hits. Above 900 ms more than a tenth are stale.
      // A value just above that can win its trial. api/tuning-verdicts.long.test.ts shows that it does not stay.
      const isUnproven = (ttlMs: number) =>
        !trials.some(({ values, verdict }) => values.cache_ttl_ms === ttlMs && verdict === "harmless");
      const isGood = (ttlMs: number) => ttlMs >= 250 && ttlMs <= (isUnproven(ttlMs) ? 1_100 : 900);
      expect(variables.cache_ttl_ms.value).toSatisfy(isGood);
      expect(rollbacks).toMatchObject([{ values: { cache_ttl_ms: 10_000 } }]);
      expect(rollbacks[0].restored.cache_ttl_ms).toSatisfy(isGood);
      const accepted = proposals.filter(
        (one) => one.variable === "cache_ttl_ms" && one.outcome === "accepted",
      );
      expect(Math.max(...accepted.map(({ value }) => value))).toSatisfy(isGood);
      expect(trials).toContainEqual(
        expect.objectContaining({ source: "live", purpose: "search", verdict: "harmful" }),
      );
      const first = trials.find(({ source }) => source === "live");
      expect(first).toMatchObject({ purpose: "search", metric: "hit rate", verdict: "better" });
      expect(first.nodes).toHaveLength(2);
      expect(first.candidate).toBeGreaterThan(1.5 * first.current);
    },
  );

  test.each([
    ['setting: "cache.ttl_ms"', 'setting: "cache.ttl"', /no setting "cache.ttl"; did you mean cache.ttl_ms/],
    ['metric: "cache.hits"', 'metric: "cache.hit"', /no metric "cache.hit"; did you mean cache.hits/],
    ['metric: "cache.stale"', 'metric: "cache.stail"', /no metric "cache.stail"; did you mean cache.stale/],
  ])("with %s as %s it does not start", async (right, wrong, message) => {
    const { exitCode, stdout, stderr } = await mabeam(file, "--until 1s", (text) =>
      text.replace(right, wrong),
    );
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/^\s+at /m);
    expect([exitCode, stdout]).toEqual([2, ""]);
  });
});

test.each([
  ["at_most:", "at_mots:", /tuned-cache.ex:\d+.*has no field "at_mots"; did you mean at_most/],
  ["metrics:", "metric:", /there is no option metric; there are/],
  [", event: [:cache, :stale]", "", /cache.stale needs the name of a :telemetry event/],
  ["id: :caching", "id: :caching, edition: :newest", /there is no edition newest; remove the option/],
  ["id: :caching", 'id: raise("no id")', /platform_feature\/0: .*no id/],
])("Elixir options with %j as %j are refused", async (right, wrong, message) => {
  const { exitCode, stderr } = await mabeam("tuned-cache.ex", "--until 1s", (text) =>
    text.replace(right, wrong),
  );
  expect(stderr).toMatch(message);
  expect(exitCode).toBe(2);
});

const [ELIXIR_INTERESTS = ""] =
  /^interests: \[.*?^\]/ms.exec(readFileSync("docs/elixir-applications.md", "utf8")) ?? [];

function withInterests(interests: string): (text: string) => string {
  const variables = 'variables: [[name: :cache_ttl_ms, setting: "cache.ttl_ms", scale: :log]]';
  return (text) => text.replace(/variables: \[.*\n {6}\]/s, `${variables}, ${interests}`);
}

test("an Elixir application declares the interests of the guide, and the limit stops the majority", async () => {
  const options = "--until 30s --set examplesPerTask=16,trialEveryTasks=1000 --summary --json";
  const { exitCode, stdout, stderr } = await mabeam(
    "tuned-cache.ex",
    options,
    withInterests(ELIXIR_INTERESTS),
  );
  expect(exitCode, stderr).toBe(0);
  const { interests, variables, proposals } = JSON.parse(stdout).summary;
  expect(interests.map(({ id, agents, limit }) => [id, agents.length, limit])).toEqual([
    ["hit_rate", 6, null],
    ["fresh_reads", 4, 0.1],
  ]);
  expect(variables.cache_ttl_ms.value).toSatisfy((ttlMs: number) => ttlMs >= 250 && ttlMs <= 900);
  expect(proposals).toContainEqual(expect.objectContaining({ decidedBy: "veto", outcome: "rejected" }));
});

test.each([
  [
    '[speed: [metric: "cache.hits", at_most: 1]]',
    /ex:\d+.*speed has no option "at_most"; did you mean limit/,
  ],
  ['[speed: [metric: "cache.hits"], speed: [metric: "cache.stale"]]', /speed is declared twice/],
  ['%{speed: [metric: "cache.hits"]}', /interests must be a keyword list/],
])("the Elixir interests %s are refused", async (interests, message) => {
  const { exitCode, stderr } = await mabeam(
    "tuned-cache.ex",
    "--until 1s",
    withInterests(`interests: ${interests}`),
  );
  expect(stderr).toMatch(message);
  expect(exitCode).toBe(2);
});

test("an Elixir application starts again with its node, with one workload and the agreed environment", async () => {
  const plan = "at 1 s: configure cache.ttl_ms = 10000\nat 2 s: kill n1:Cache\nat 3 s: crash n1 for 100 ms";
  writeFileSync(join(folder, "plan.txt"), plan);
  const options = "--until 6s --faults plan.txt --set nodes=1,agentsPerNode=1,tuning=off --summary --json";
  const { exitCode, stdout, stderr } = await mabeam("tuned-cache.ex", options);
  expect(exitCode, stderr).toBe(0);
  const { summary, skipped } = JSON.parse(stdout);
  expect(skipped).toEqual([]);
  // A node's metrics begin again when it restarts, so they cover 2.9 s.
  expect(summary.caching["cache.reads"]).toSatisfy((reads: number) => reads > 240 && reads <= 290);
  // With the initial 50 ms, one read in ten is a hit.
  expect(summary.caching["cache.hits"]).toBeGreaterThan(145);
});

test("the Elixir cache runs on the BEAM as it is, and follows its environment", () => {
  const [server] = readFileSync("examples/tuned-cache.ex", "utf8").split("defmodule Cache.Simulation");
  // The Hex package :telemetry is not installed.
  const script = `defmodule :telemetry, do: def(execute(_event, %{hit: hit}), do: IO.write(hit))
${server}
Cache.start_link([])
for ttl_ms <- [0, 0, 3_600_000] do
  Application.put_env(:cache, :ttl_ms, ttl_ms)
  Cache.get(1)
end`;
  writeFileSync(join(folder, "beam.exs"), script);
  expect(execFileSync("elixir", [join(folder, "beam.exs")], { encoding: "utf8" })).toBe("001");
});
