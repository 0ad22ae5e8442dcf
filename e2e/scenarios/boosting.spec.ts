// Boosting keeps a crash in its picture, and hands out the model that was trained through it.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test("a node's crash stays in view, and the finished model can be downloaded", async ({ page }) => {
  const settings = "tuningTrials:0;treeDepth:2;boostingRounds:8;levelMs:200;refit:false";
  await openPaused(page, `#/run/boosting?t=2&set=${settings}`);
  const picture = page.getByRole("figure", { name: "Gradient boosting" });
  await page.getByRole("button", { name: /^Crash n\d and its agents$/ }).click();
  await advanceUntil(picture, { text: /n\d crashed.*trained since the takeover/, stepSeconds: 0.5 });
  await page.getByRole("button", { name: "Skip to the finished model" }).click();
  const button = page.getByRole("button", { name: "Download the model" });
  await expect(button).toBeVisible();
  await advance(page, 0.1);
  await expect(picture).toContainText(/n\d crashed.*Test score/);
  const saved = page.waitForEvent("download");
  await button.click();
  const model = JSON.parse(readFileSync(await (await saved).path(), "utf8"));
  expect(model).toMatchObject({ format: "mabeam-model", output: { task: "classification" } });
  expect(model.training.test).toBeGreaterThan(0.6);
});
