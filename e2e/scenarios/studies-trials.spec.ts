// A study: its trials are shown, one is selected by keyboard, and nothing is lost when an agent dies.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { runUntil } from "../helpers/menus.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("trials are ranked and picked, and the trial of a killed agent is tried again", async ({ page }) => {
  await openPage(page, "#/run/tune-digits?v=8&seed=42&speed=max&t=8");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 8_000_000 && !playing);
  const region = page.getByRole("region", { name: "Study", exact: true });
  await expect(region.getByRole("figure", { name: "Learning curves" })).toContainText(/\d+ steps trained/);
  await openDetails(page, "Trials, history");
  await expect(region).toContainText("Sampler: TPE");
  await expect(region).toContainText(/ 0 failed/);
  expect(await axeFindings(page)).toEqual([]);

  await region.getByRole("grid", { name: "Trials, best first" }).focus();
  for (const key of ["Home", "Enter"]) await page.keyboard.press(key);
  const agent = region.getByRole("button", { name: /^Inspect agent_\d$/ });
  const name = (await agent.innerText()).replace("Inspect ", "");
  await agent.click();
  const inspector = page.getByRole("complementary").filter({ hasText: name });
  await inspector.getByRole("button", { name: /^Kill/ }).click();

  await runUntil(page, "10");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 10_000_000 && !playing);
  await expect(region).toContainText(/ 1 failed/);
});
