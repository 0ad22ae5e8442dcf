// Experiments on the worker pool: many seeds, each of which opens as a run, and a seed search with its shrunk inputs.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("many seeds give a table with intervals, and each seed opens at the state that was measured", async ({
  page,
}) => {
  await openPage(page, "#/run/supervision-strategies?seed=7&t=3");
  await waitForRun(page, (run) => run.nowUs === 3_000_000);
  await page.keyboard.press("m");
  const panel = page.getByRole("complementary", { name: "Measure" });
  const start = panel.getByRole("button", { name: "Run 10 seeds" });
  await expect(start).toBeEnabled();
  await expect(panel.getByLabel("Duration (s)")).toHaveValue("10");
  await panel.getByLabel("Duration (s)").fill("3");
  await start.press("Enter");
  await expect(panel.getByRole("progressbar", { name: "Seeds" })).toHaveAttribute(
    "aria-valuetext",
    /^10 of 10 seeds, .*events, done$/,
  );
  const row = panel.getByRole("row", { name: /^Events handled/ });
  await expect(row).toContainText(/ to /);
  expect(await axeFindings(page)).toEqual([]);
  await panel.getByText("All runs (10)").press("Enter");
  await panel.getByRole("button", { name: "Open seed 9", exact: true }).press("Enter");
  await expect(panel.getByRole("status").first()).toContainText(/seed 9 at t 3 s, the same state/);
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
});

test("a hunt finds a seeded bug, and shrinks its inputs to ten or fewer", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8&seed=1&t=1");
  await chooseFromMenu(page, "Tools", "Measure");
  const panel = page.getByRole("complementary", { name: "Measure" });
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await panel.getByLabel("Seeded bug").selectOption("supervisor_orphans_child");
  await panel.getByRole("button", { name: "Search seeds", exact: true }).click();
  const found = panel.getByRole("region", { name: "Failing run" });
  await expect(found).toContainText(/Seed \d+ violates no_orphan at t\s.*after \d+ inputs/);
  const [, seed] = /Seed (\d+) violates/.exec((await found.textContent()) ?? "") ?? [];
  await expect(found).toContainText("This run has a seeded bug: supervisor_orphans_child.");
  await found.getByRole("button", { name: "Shrink inputs" }).click();
  await expect(found).toContainText(/(?<!\d)(\d|10) of \d+ inputs needed/);
  expect(await axeFindings(page)).toEqual([]);
  await found.getByRole("button", { name: "Open the shrunk run" }).click();
  await expect(panel.getByRole("status").first()).toContainText(
    new RegExp(`seed ${seed} at t .*, the same state`),
  );
});

test("a hunt can be stopped, and what it has seen stays", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8&seed=1&t=1");
  await chooseFromMenu(page, "Tools", "Measure");
  const panel = page.getByRole("complementary", { name: "Measure" });
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await panel.getByLabel("At most").selectOption("10000");
  await panel.getByRole("button", { name: "Search seeds", exact: true }).click();
  await expect(panel.getByText(/^[1-9]\d* seeds?, .*events, no violation$/)).toBeVisible();
  await panel.getByRole("button", { name: "Stop" }).click();
  await expect(panel.getByText(/^[1-9]\d* seeds?, .*events, no violation, stopped$/)).toBeVisible();
});
