// Model serving: a drawn digit, a typed row, a rollback, and the model's export.

import { readFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advance, advanceUntil, openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a drawn digit is recognised, a bad model is rolled back, and the model is exported", {
  tag: "@gate",
}, async ({ page }) => {
  await tryTopic(page, "serving");
  await advanceUntil(page.locator(".topic-outcome"), {
    text: /The bad model v\d+ was rolled back/,
    stepSeconds: 2,
  });
  await openDetails(page, "Try the model");
  const pad = page.getByRole("application", { name: "Drawing pad" });
  const prediction = page.getByRole("status", { name: "Prediction" });
  await pad.scrollIntoViewIfNeeded();
  const { x = 0, y = 0 } = (await pad.boundingBox()) ?? {};
  await page.mouse.move(x + 25, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 85, y + 20, { steps: 4 });
  await page.mouse.move(x + 48, y + 110, { steps: 4 });
  await page.mouse.up();
  await expect(page.getByText("Press Play to send it")).toBeVisible();
  await advance(page, 0.5);
  await expect(prediction).toHaveText("7");
  await expect(page.getByRole("figure", { name: "Your request" }).locator(".sequence-row")).toHaveCount(4);

  await pad.focus();
  const moves = { Left: "ArrowLeft", Up: "ArrowUp", Right: "ArrowRight", Down: "ArrowDown" };
  const zero = Object.values(moves).flatMap((key, side) =>
    new Array<string>(side % 2 === 0 ? 3 : 6).fill(key),
  );
  for (const key of ["Space", ...zero, "Enter"]) await page.keyboard.press(key);
  await advance(page, 0.5);
  await expect(prediction).toHaveText("0");

  expect(await axeFindings(page)).toEqual([]);

  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("menuitem", { name: /^Export…/ }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: /^Model, MLflow/ }).click();
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(Object.keys(files)).toContain("mabeam-serving-seed-42-mlflow/model.onnx");

  const { nowUs } = await waitForRun(page, (run) => !run.playing);
  await expect(page).toHaveURL(new RegExp(`t=${nowUs / 1e6}&`));
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await openDetails(page, "Try the model");
  await expect(prediction).toHaveText("0");
});

test("a row of a table is predicted, and a wrong cell is named and kept", async ({ page }) => {
  await openPaused(page, "#/run/serving?lens=data");
  await page.getByRole("button", { name: "Load the penguins sample" }).click();
  await pressToPlay(page.getByRole("button", { name: "Use in the open run" }));
  await seek(page, 4);
  await openDetails(page, "Try the model");
  const card = page.getByRole("region", { name: "Predict species" });
  await expect(card).toContainText("penguins.csv");

  const prediction = page.getByRole("status", { name: "Prediction" });
  await page.getByLabel("body_mass_g", { exact: true }).fill("heavy");
  await page.keyboard.press("Enter");
  await advanceUntil(card, { text: 'Error 400: "body_mass_g" needs a number', stepSeconds: 0.5 });
  await expect(page.getByLabel("body_mass_g", { exact: true })).toHaveValue("heavy");
  await page.getByLabel("body_mass_g", { exact: true }).fill("");
  await page.keyboard.press("Enter");
  await advanceUntil(prediction, { text: /Adelie|Chinstrap|Gentoo/, stepSeconds: 0.5 });
  expect(await axeFindings(page)).toEqual([]);
});
