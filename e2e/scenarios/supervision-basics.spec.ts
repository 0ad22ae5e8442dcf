// Three strategies side by side: crash one worker, and see which siblings go down with it.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { inPage, openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

test("crashing a worker shows who restarted it, when, and how much of the budget is used", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?v=8&lens=stage");
  // A worker fails by itself at the very start, and has another pid after that.
  await seek(page, 0.6);
  await page.getByRole("button", { name: "Crash worker b" }).click();
  const run = await seek(page, 1);
  expect(run.outcome?.pending).toBe(false);
  expect(run.outcome?.text).toMatch(
    /b was restarted by its supervisor .* \(restart \d+ of 4 allowed in 10 s\)/,
  );
  await page.keyboard.press("2");
  await page.locator('[data-node$="/one_for_all"]').click();
  await page.locator('[data-node$="/one_for_all/a"]').click();
  await expect(page.getByRole("treeitem", { name: /would restart/ })).toHaveText([/^a/, /^b/, /^c/]);
  const inspector = page.getByRole("complementary", { name: "Inspector" });
  await expect(inspector).toBeHidden();
  await page.getByRole("button", { name: "Kill a", exact: true }).click();
  await seek(page, 1.1);
  await expect(page.getByRole("list", { name: "What happened" }).getByRole("listitem")).toHaveText([
    /You killed a\. c and b stopped too/,
    /one_for_all restarted it/,
    /All back in/,
  ]);
  await expect(page.getByRole("treeitem", { name: /restarted/ })).toHaveText([/^a/, /^b/, /^c/]);
  await page.getByRole("button", { name: "State", exact: true }).click();
  await expect(inspector.getByRole("heading", { level: 2 })).toHaveText("a");
});

test("the inspector of a supervisor leads to its children", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8&t=3&lens=processes");
  await page.getByRole("row", { name: /root/ }).click();
  const inspector = page.getByRole("complementary", { name: "Inspector" });
  await inspector.getByText("Children", { exact: true }).press("Enter");
  await inspector.getByRole("button", { name: /^one_for_all <n1/ }).press("Enter");
  await expect(inspector.getByRole("heading", { level: 2 })).toHaveText("one_for_all");
});

test("the tree opens on an ordinary worker, and the Registry card breaks no name or pid", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPaused(page, "#/run/platform?t=1.5&lens=supervision");
  await expect(page.locator(".process-tree")).toContainText("foundation would start telemetry again.");
  await inPage(page, `session.act({ kind: "kill_process", target: "n1:placement_sup", reason: "kill" })`);
  await seek(page, 2.5);
  const words = page.getByRole("region", { name: "Registry" }).locator("b, dd");
  await expect(words.first()).toHaveText("placement_sup");
  const lineCounts = await words.evaluateAll((all) =>
    all.map((word) => {
      const range = document.createRange();
      range.selectNodeContents(word);
      return range.getClientRects().length;
    }),
  );
  expect(new Set(lineCounts)).toEqual(new Set([1]));
});

test("an agent's exit signal and restart are arrows between the processes that the cards name", async ({
  page,
}) => {
  await openPaused(page, "#/run/platform?v=8&t=3&lens=supervision");
  const pid = await inPage(
    page,
    `runStore.getState().assigns.supervision.order.map((id) => window.mabeam.runStore.getState().assigns.supervision.rows[id]).find((row) => row.label === "agent_01").pid`,
  );
  await inPage(page, `uiStore.setState({ selection: "${pid}", inspectorOpen: false })`);
  const tree = page.locator(".process-tree");
  await expect(tree).toContainText("distributed_supervisor would start agent_01 again.");
  await expect(tree.getByRole("treeitem", { name: /^flagged_servers/ })).toHaveCount(0);
  await page.getByRole("button", { name: "Kill agent 1" }).click();
  await seek(page, 4);
  await expect(tree).toContainText(
    "An exit signal went from agent_01 to placed_children. distributed_supervisor started agent_01 again.",
  );
  await expect(tree.locator("g[data-arrow][data-forecast=false]")).toHaveText([
    "1. exit signal",
    "2. restart",
  ]);
  const restarter = tree.getByRole("treeitem", { name: /^distributed_supervisor/ });
  await expect(restarter).toBeInViewport();
  await expect(restarter).toHaveAttribute("data-shape", "supervisor");
  await expect(page.locator(".page-intro")).toContainText("The distributed supervisor restarts the agents.");
  expect(await axeFindings(page)).toEqual([]);
  await page.getByLabel("Node", { exact: true }).selectOption({ index: 1 });
  await expect(tree).not.toContainText("went from");
});
