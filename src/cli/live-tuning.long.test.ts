// @module-tag gate
// Live variables that mislead a comparison of nodes, and surges of the serving traffic, through the real command.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-live-tuning-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** These only make the training cheaper. */
const LIGHT =
  "trafficPattern=steady,examplesPerTask=16,networkVariables=off,drawnDigits=off,initialHiddenUnits=16,learningRate=0.05,trialEveryTasks=1000,taskEveryMs=1000";

async function summaryOf(what: readonly string[], seconds: number, set: readonly string[] = []) {
  const options = ["--seed", "1", "--until", `${seconds}s`, ...set.flatMap((one) => ["--set", one])];
  const { exitCode, stdout, stderr } = await runCommand(folder, [
    "run",
    ...what,
    ...options,
    "--summary",
    "--json",
  ]);
  expect(exitCode, stderr).toBe(0);
  return JSON.parse(stdout).summary;
}

function servingSummary(plan: readonly string[], seconds: number) {
  writeFileSync(join(folder, "plan.txt"), plan.join("\n"));
  return summaryOf(["platform", "--preset", "--faults", "plan.txt"], seconds, [LIGHT]);
}

const traffic = (atS: number, rate: number) => `at ${atS} s: generate ${rate} inference requests per second`;

test.each([
  ["fail-fast.ts", 15, "deadline_ms", 100, 120],
  ["late-harm.ts", 60, "compact_every", 10, 40],
  ["shared-db.ts", 15, "connections", 8, 8],
  ["warm-up.ts", 35, "entries", 256, 256],
  ["coupled-live.ts", 40, "workers", 28, 36],
  ["retry.ex", 45, "timeout_ms", 80, 300],
])(
  "%s is tuned within %i s, and meets its objectives",
  async (file, seconds, variable, min, max) => {
    const { variables, objectives, trials } = await summaryOf([resolve("fixtures/tuning", file)], seconds);
    expect(variables[variable].value).toBeGreaterThanOrEqual(min);
    expect(variables[variable].value).toBeLessThanOrEqual(max);
    expect(objectives.filter(({ status }) => status !== "met")).toEqual([]);
    const failed = trials
      .filter(({ verdict }) => verdict === "harmful")
      .map(({ values }) => JSON.stringify(values));
    expect(failed, "no value fails twice").toEqual([...new Set(failed)]);
    expect(trials.filter(({ source }) => source === "live").length).toBeGreaterThan(1);
  },
  300_000,
);

test("the text summary has the final value of a slow variable, and suggests its settleMs", async () => {
  const options = "--seed 1 --until 20s --summary".split(" ");
  const { stdout } = await runCommand(folder, ["run", resolve("fixtures/tuning/warm-up.ts"), ...options]);
  expect(stdout).toMatch(/^ {2}entries = \d+ \(initially 16/m);
  expect(stdout).toMatch(/^hint: a change of entries .* settleMs: \d+00,/m);
}, 300_000);

test("two objectives without declared interests each get agents, and neither is sacrificed", async () => {
  const { variables, interests, proposals } = await summaryOf([resolve("fixtures/tuning/two-teams.ts")], 30);
  expect([variables.search_prefetch.value, variables.feed_prefetch.value]).toEqual([1, 1]);
  expect(interests.map(({ agents }) => agents.length)).toEqual([3, 2]);
  expect(proposals).toContainEqual(expect.objectContaining({ decidedBy: "veto", outcome: "rejected" }));
}, 300_000);

test("a surge is met by several candidates at once, and its return by the controller", async () => {
  const { serving, trials, moves } = await servingSummary(
    [traffic(6, 1_000), traffic(14, 100), "at 16 s: configure serving.batch_size = 2", traffic(19, 1_000)],
    22,
  );
  const [first] = trials.filter(({ startedAtUs, nodes }) => startedAtUs > 6_000_000 && nodes.length === 1);
  expect(trials.filter(({ startedAtUs }) => startedAtUs === first.startedAtUs)).toHaveLength(4);
  const answer = moves.find(({ atUs }) => atUs > 19_000_000);
  expect(answer).toMatchObject({ from: 2, value: 16, cause: "backlog" });
  expect(answer.atUs).toBeLessThan(19_500_000);
  expect(serving.late + serving.failed).toBeLessThan(2_400 + 500);
}, 300_000);

test("a probation without traffic stays open, and rolls the change back when traffic returns", async () => {
  const plan = [traffic(5, 0), "at 7 s: force inference_timeout_ms = 5", traffic(16, 300)];
  const { rollbacks, serving } = await servingSummary(plan, 20);
  expect(rollbacks).toMatchObject([
    { values: { inference_timeout_ms: 5 }, atUs: expect.toSatisfy((us) => us > 16_000_000) },
  ]);
  expect(serving.failed).toBeLessThan(400);
}, 300_000);

const slowed = (atS: number) => [1, 2, 3, 4, 5].map((node) => `at ${atS} s: slow n${node} by 2`);

test("machines that slow down just after a surge get a smaller batch size within seconds", async () => {
  const plan = [traffic(5, 1_000), traffic(9, 250), ...slowed(9)];
  const { serving, variables } = await servingSummary(plan, 14);
  expect(variables.inference_batch_size.value).toBe(4);
  const { serving: bySurge } = await servingSummary(plan.slice(0, 1), 9);
  expect(serving.late + serving.failed - bySurge.late - bySurge.failed).toBeLessThan(1_000);
}, 300_000);
