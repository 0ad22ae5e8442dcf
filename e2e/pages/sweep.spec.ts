// The Sweep page: a link restores its form, dots arrive with an answer, and each opens the run that was measured.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const SERVICE =
  "#/run/platform?seed=1&t=0.5&set=with:serving;nodes:3;agentsPerNode:1;maxBatchSize:2;requestsPerSecond:800;taskEveryMs:500;warmUpTasks:2;trafficPattern:steady;examplesPerTask:16";

test("a link's sweep answers with a value, and the keyboard opens one of its runs", async ({ page }) => {
  await openPage(page, `${SERVICE}&lens=sweep&show=vary:serving.batch_size;values:2%2C99;seeds:1;until:6`);
  const values = page.getByLabel("Values, separated by commas");
  await expect(page.getByLabel("What to vary")).toHaveValue("inference_batch_size");
  await values.press("Enter");
  await expect(page.getByRole("alert")).toHaveText(
    "Cannot run: inference_batch_size must be at most 32; got 99.",
  );
  await values.fill("2, 12");
  await values.press("Enter");
  const answer = page.locator(".sweep-answer");
  await expect(answer).toContainText(/a batch size of 12 .*The agents, who started from 2, had/i);
  await expect(page.locator(".sweep-plot [data-dot]")).toHaveCount(3);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await page.getByRole("button", { name: "Export" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: /^SVG/ }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("Late or failed requests");

  const plot = page.getByRole("slider", { name: /^Runs/ });
  await plot.press("Home");
  await expect(plot).toHaveAttribute(
    "aria-valuetext",
    /^A batch size of 2, seed 1\. Late or failed requests: [1-9]/,
  );
  const caption = (await plot.getAttribute("aria-valuetext")) ?? "";
  await plot.press("Enter");
  await waitForRun(
    page,
    ({ parameters, hashAtUs }) => parameters["tuning"] === "off" && hashAtUs === 6_000_000,
  );
  await expect(page.getByText(caption)).toBeVisible();
  const late = await page.evaluate(async () => {
    await window.mabeam?.client.mount({ view: "facts", params: {} });
    const read = () => window.mabeam?.runStore.getState().assigns.facts?.results;
    while (read() === undefined) await new Promise((resolve) => setTimeout(resolve, 50));
    return read()?.find(({ id }) => id === "late_or_failed")?.value;
  });
  expect(caption.replaceAll("\u00a0", "")).toMatch(new RegExp(`requests: ${late}\\b`));

  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: "Back to the sweep" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(values).toHaveValue("2, 12");
  await expect(page.locator(".sweep-plot [data-dot]")).toHaveCount(3);
});

test("Measure leads to a sweep, which can be stopped and keeps its runs", async ({ page }) => {
  await openPage(page, "#/run/bottleneck?v=8&seed=1&t=1");
  await page.keyboard.press("m");
  await page.getByRole("button", { name: "Sweep a parameter" }).click();
  await page.getByLabel("Seeds", { exact: true }).selectOption("20");
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.locator(".sweep-plot [data-dot]").first()).toBeAttached();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await expect(page.locator(".sweep-progress")).toContainText(/^Stopped after [1-9]\d* of \d+ runs/);
  await expect(page.locator(".sweep-answer")).not.toContainText("failed");
  await expect(page).toHaveURL(/lens=sweep.*show=vary:.*seeds:20/);
});

test("Tuning starts a sweep of its variable", async ({ page }) => {
  await openPage(page, `${SERVICE.replace("t=0.5", "t=4")}&lens=tuning`);
  await page.getByRole("button", { name: "Actions" }).click();
  await page.getByRole("menuitem", { name: /^Sweep this variable/ }).click();
  await expect(page.getByLabel("Values, separated by commas")).toHaveValue("1, 2, 4, 8, 12, 16, 24, 32");
  await expect(page.locator(".sweep-progress")).toContainText("of 18 runs");
  await page.getByRole("button", { name: "Stop", exact: true }).click();
});
