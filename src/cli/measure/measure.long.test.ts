// `measure` as a process with threads, on users' code.

import { expect, test } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";
import { runCommand } from "#testing/testkit/released.ts";

async function onThreads(line: string) {
  const { exitCode, stdout, stderr } = await runBinary(`measure ${line} --json --threads 2`);
  expect(exitCode, stderr).toBe(0);
  return JSON.parse(stdout);
}

const inProcess = async (line: string) => JSON.parse((await runCommand(".", line.split(" "))).stdout);

test("a service's late or failed requests are the misses of its objective, beside the agents' result", async () => {
  const run = "examples/request-service.ts --faults examples/surge.txt --until 19s";
  const { runs, points, results } = await onThreads(`${run} --vary app.workers=3,16 --seeds 1`);
  expect(results.slice(0, 3).map(({ id, kind, limit }) => [id, kind, limit])).toEqual([
    ["late_or_failed", "total", null],
    ["tuned/app.latency_ms", "mean", null],
    ["objective/in_time", "mean", { atLeast: 95 }],
  ]);
  expect(results.find(({ id }) => id === "app.latency_ms/p99").better).toBe("lower");
  expect(points.slice(0, 2)).toEqual([
    { values: { workers: 3 }, verdict: "no_seed", isBest: false },
    { values: { workers: 16 }, verdict: "every_seed", isBest: true },
  ]);
  const { hash, comparison } = await inProcess(`run ${run} --seed 1 --compare-untuned --json`);
  const { tuned, untuned } = comparison.find(({ id }) => id === "in_time");
  expect(runs[2]).toMatchObject({ values: { workers: null }, hash, results: { late_or_failed: tuned.bad } });
  expect(runs[0].results["late_or_failed"]).toBe(untuned.bad);
  expect(runs[0].results["objective/in_time"]).toBeCloseTo(
    (100 * untuned.good) / (untuned.good + untuned.bad),
  );
});

test("threads give the results of one thread for Elixir agents, and their fields are those of the summary", async () => {
  const run = "examples/agents/traders.ex --until 3s";
  const measured = await onThreads(`${run} --seeds 2`);
  expect(measured).toEqual(await inProcess(`measure ${run} --seeds 2 --json --threads 1`));
  const { coins } = (await inProcess(`run ${run} --seed 2 --summary --json`)).summary.team.fields;
  expect(measured.runs[1].results).toMatchObject({
    "agents/coins/sum": coins.sum,
    "agents/coins/max": coins.max,
  });
  expect(coins.max).toBeGreaterThan(coins.min);
});

test("a model's results lead its table, and only JSON has the platform's figures", async () => {
  const line = "measure examples/agents/ring-election.ex --until 2s --seeds 1 --threads 1";
  const { stdout } = await runCommand(".", line.split(" "));
  const ids = [...stdout.matchAll(/^ {2}(\S+)/gm)].map(([, id]) => id);
  expect([ids[0], ids.at(-1)]).toEqual(["results/all_know_the_leader", "team/messages"]);
  expect(ids).not.toContain("sent");
  const { runs } = await inProcess(`${line} --json`);
  expect(runs[0].results.sent).toBeGreaterThan(runs[0].results["team/messages"]);
});

test("a condition that never held ranks last", async () => {
  const run = "examples/agents/ring-election.ex --until 1.5s --seeds 1 --threads 1 --json";
  const { comparedBy, points, runs } = await inProcess(`measure ${run} --vary candidates=4,60`);
  expect(comparedBy).toBe("results/all_know_the_leader");
  expect(runs[1].results[comparedBy]).toBeNull();
  expect(points.map(({ isBest }) => isBest)).toEqual([true, false]);
});

test("the team's messages and nested fields do not displace the result that a sweep compares by", async () => {
  const sweep = "--until 2s --seeds 1 --threads 1 --json --vary rounds=3,9";
  const { comparedBy, results } = await inProcess(`measure fixtures/agent-models/qlearn.ex ${sweep}`);
  expect(comparedBy).toMatch(/^agents\/(move|reward|round)\//);
  expect(results.map(({ id }) => id)).toContain("agents/q.a/mean");
});

test("a model without the option results is compared as in 0.6.0, and newer results come last", async () => {
  const sweep = "measure fixtures/agent-models/own-names.ts --until 2s --seeds 1 --threads 1 --json --vary";
  const { comparedBy, results } = await inProcess(`${sweep} nested=1,2`);
  const ids = results.map(({ id }) => id);
  expect(comparedBy).toBe("agents/n/sum");
  expect(ids).toContain("sent");
  expect(ids.slice(ids.indexOf("agents/w.weight/sum")).filter((id) => !id.startsWith("agents/w."))).toEqual([
    "team/messages",
  ]);
  expect((await inProcess(`${sweep} dotted=1,2`)).comparedBy).toBe("agents/w.own/sum");
});
