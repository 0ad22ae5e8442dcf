// The front page for a first-time visitor: a live run, one suggested action, and one sentence with its outcome.

import { expect } from "playwright/test";
import { headless } from "../helpers/headless.ts";
import { inPage, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

test("opens running, invites to kill the leader, and says what that did with the measured time", async ({
  page,
}) => {
  await openPage(page, "#/run/learning-cluster");
  await waitForRun(page, (run) => run.playing);
  const before = await seek(page, 1);
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await waitForRun(page, (run) => run.outcome !== null);
  const after = await seek(page, 2.5);
  expect(after.outcome?.pending).toBe(false);
  expect(after.term).toBeGreaterThan(before.term);
  await expect(page.locator(".topic-outcome")).toContainText(
    /Raft process was killed\. n\d became the leader of term \d+ after .*(ms|s)/,
  );
  await expect(page.getByRole("button", { name: "Kill the leader" })).toHaveCount(0);
});

test("every page opens by its digit, and a selection stays while pages change", async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?t=1&sel=n3");
  for (const [digit, title, opened] of [
    ["2", "Supervisors", "Supervision"],
    ["3", "Supervisors", "Processes"],
    ["4", "Tuning", "Tuning"],
    ["5", "Telemetry", "Telemetry"],
    ["6", "Events", "Events"],
    ["1", "Agents", "Topology"],
  ] as const) {
    await page.keyboard.press(digit);
    await expect(page.getByRole("main", { name: `${opened} page` })).toBeVisible();
    await expect(page.getByRole("navigation").locator("[aria-current=page]")).toHaveText(title);
    await expect(page.getByRole("heading", { name: "Node n3" })).toBeVisible();
  }
});

test("transport by keys: pause, one event, 100 ms, and the time and hash shown follow", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8");
  await page.keyboard.press("Space");
  const paused = await waitForRun(page, (run) => !run.playing);
  await page.keyboard.press("ArrowRight");
  const stepped = await waitForRun(page, (run) => run.events > paused.events);
  expect(stepped.hash).not.toBe(paused.hash);
  await page.keyboard.press("Shift+ArrowRight");
  await waitForRun(page, (run) => run.nowUs >= stepped.nowUs + 100_000);
  await page.keyboard.press("Space");
  await waitForRun(page, (run) => run.playing);
});

test("keys alone: select a node on the stage, crash it, restart it", async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?t=1&sel=n2");
  await expect(page.getByRole("heading", { name: "Node n2" })).toBeVisible();
  await page.keyboard.press("x");
  await expect(page.getByRole("button", { name: /restart node/i }).first()).toBeVisible();
  await page.keyboard.press("x");
  await expect(page.getByRole("button", { name: /crash node/i }).first()).toBeVisible();
});

test("a person's proposal is measured, voted on and decided", async ({ page }) => {
  await openPaused(page, "#/run/learning-cluster?lens=tuning&t=1");
  await inPage(page, 'session.act({ kind: "propose", target: "learning_rate", value: 0.03 })');
  const { outcome } = await seek(page, 3);
  expect(outcome?.text).toMatch(/You proposed .* accepted it\. The vote was [1-9]\d* for, \d+ against/);
  // The new value is watched for a while before the story ends.
  expect(outcome?.pending).toBe(true);
  expect((await seek(page, 10)).outcome?.pending).toBe(false);
});

test("learning-cluster, seed 42: the page shows at 60 s the hash that the headless runtime prints", async ({
  page,
}) => {
  await openPage(page, "#/run/learning-cluster?seed=42&t=60");
  const run = await waitForRun(page, (now) => !now.playing && now.nowUs === 60_000_000);
  const report = headless("run", "learning-cluster", "--seed", "42", "--until", "60s");
  expect(run.hashAtUs).toBe(60_000_000);
  expect(run.hash).toBe(report["hash"]);
  expect(run.events).toBe(report["events"]);
});
