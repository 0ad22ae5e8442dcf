/** The fault palette: injecting a fault now, painting one, and typing a plan. The link records all three. */

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { runUntil } from "../helpers/menus.ts";
import { openPage, readRun, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("a fault now, painted, and planned as sentences; the link brings all of it back to the same state", {
  tag: "@gate",
}, async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?seed=42&speed=max&t=3&sel=n1-n2");
  await page.keyboard.press("d");
  const panel = page.getByRole("complementary", { name: "Inject fault" });
  await panel.getByRole("button", { name: /^Degraded link/ }).click();
  await expect(panel.getByRole("status")).toHaveText("now: disturb n1 - n2, delay 50 ms");
  expect(await axeFindings(page)).toEqual([]);
  await panel.getByRole("button", { name: "Inject now" }).click();
  await waitForRun(page, (run) => run.nowUs === 3_000_001);

  await panel.getByRole("button", { name: "Node", exact: true }).click();
  await panel.getByRole("button", { name: /^Pause a node/ }).click();
  await panel.getByLabel("Duration").fill("0.5");
  await panel.getByRole("button", { name: "Click to inject" }).click();
  await page.getByRole("treeitem", { name: /^n3\b/ }).getByText("n3").click();
  await waitForRun(page, (run) => run.nowUs === 3_000_002);

  await panel.getByRole("tab", { name: "Plan" }).click();
  const text = panel.getByLabel("Scheduled faults, one per line");
  await expect(text).toHaveValue(/resume n3/);
  await text.fill("at 3.6 s: n1 > n4 loses 30%\nat 4 s: crash n5 for 1 s");
  await panel.getByRole("button", { name: "Apply" }).click();
  await expect(text).toHaveValue("at 3.6 s: n1 > n4 loses 30%\nat 4 s: crash n5\nat 5 s: restart n5\n");
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);

  await runUntil(page, "6");
  await waitForRun(page, (run) => run.nowUs === 6_000_000 && !run.playing && run.hashAtUs === 6_000_000);
  const { hash } = (await readRun(page)) ?? {};
  await page.reload();
  await waitForRun(page, (run) => run.nowUs === 6_000_000 && run.hashAtUs === 6_000_000);
  expect((await readRun(page))?.hash).toBe(hash);
});

test("an impossible action is skipped in a link and refused in a plan", async ({ page }) => {
  await openPage(page, "#/run/seven-trainers?seed=7&t=2&do=1:kill:n9");
  await expect(page.getByText(/Skipped “crash node n9”.*nodes are n1 to n7/)).toBeVisible();
  await page.keyboard.press("d");
  const panel = page.getByRole("complementary", { name: "Inject fault" });
  await panel.getByRole("button", { name: "Load", exact: true }).click();
  await panel.getByRole("button", { name: /^Propose/ }).click();
  await expect(panel.getByRole("status")).toHaveText("now: propose batch_size = 128");
  await panel.getByRole("tab", { name: "Plan" }).click();
  await expect(panel.getByRole("listitem")).toContainText("Skipped: there is no node");
  await panel
    .getByLabel("Scheduled faults, one per line")
    .fill("- At 5s: Crash N1.\nat 3 s: kill n1:concensus");
  await panel.getByRole("button", { name: "Apply" }).click();
  await expect(page.getByText(/line 2: .*the nearest is "n1:consensus"/)).toBeVisible();
});
