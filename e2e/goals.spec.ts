// A chapter's goal as a reader plays it: by keys on a phone, in the progress file, and on paper.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { test } from "./test.ts";

test("both ends of a slider miss the goal, and a value between them is recorded", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/course/time/locks-that-expire");
  const figure = page.locator("[data-figure=lease]");
  const slider = figure.getByRole("slider", { name: "Lease (ms)" });
  const conditions = figure.getByRole("list", { name: "Goal" }).getByRole("listitem");
  const status = figure.locator(".challenge-status");
  const explanation = figure.getByText("A short lease expires").filter({ visible: true });
  const attempt = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await slider.press(key);
    await expect(status).toContainText("No result yet");
    await expect(status).toContainText(/^Goal /, { timeout: 60_000 });
  };

  await attempt("End");
  await expect(conditions).toContainText(["Met: measured 0", "Missed: measured 4"]);
  await attempt("Home");
  await expect(conditions).toContainText([/Missed: measured \d/, "Met: measured 6"]);
  await expect(slider).toBeFocused();
  await figure.getByRole("button", { name: /^Show 3.9/ }).press("Enter");
  await expect(figure.getByLabel("Virtual time")).toContainText("3.900");
  await expect(status).toContainText("Goal missed");
  await figure.getByRole("button", { name: "Crash n5" }).press("Enter");
  await expect(status).toContainText("This run has no result");
  await expect(explanation).toHaveCount(0);

  await attempt("ArrowRight", "ArrowRight", "ArrowRight");
  await expect(status).toContainText("Goal met");
  await expect(explanation).toBeVisible();
  expect(await page.getByRole("main").evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  expect(await axeFindings(page)).toEqual([]);

  await page.reload();
  await expect(status).toContainText("You have met this goal");
  await page.emulateMedia({ media: "print" });
  await expect(figure.getByText("One solution: 2000.")).toBeVisible();
  await expect(slider).toBeHidden();
  await page.emulateMedia({ media: "screen" });
  await page.getByRole("checkbox", { name: "Print with answers" }).uncheck();
  await page.emulateMedia({ media: "print" });
  await expect(figure.getByText("Lease (ms): choose from")).toBeVisible();
  await expect(explanation).toHaveCount(0);
  await page.emulateMedia({ media: "screen" });

  await page.goto("./#/course");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save progress" }).click();
  const saved = JSON.parse(readFileSync(await (await download).path(), "utf8"));
  expect(saved.chapters.time.solved).toEqual(["goal:lease"]);
});
