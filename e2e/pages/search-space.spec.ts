// A search space from the form runs in the sandbox, and its trials download as CSV.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a space is refused with its cause, then run, and exported", async ({ page }, info) => {
  await openPaused(page, "#/run/objective");
  await page.getByRole("button", { name: "Define a search space" }).click();
  const low = page.getByRole("group", { name: "Parameter 1" }).getByLabel("Low");
  await low.fill("0");
  await page.getByRole("button", { name: "Run study" }).click();
  await expect(page.getByRole("alert").filter({ hasText: '"lr" needs low > 0' })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await low.fill("0.001");
  await pressToPlay(low);
  await advanceUntil(page.getByRole("figure", { name: "Trials" }), {
    text: /est value: .*lr →/,
    stepSeconds: 2,
  });
  await openDetails(page, "Optimisation history");
  await advanceUntil(page.getByText(/Best is trial \d+: lr = /), { stepSeconds: 2 });

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  const path = info.outputPath("trials.csv");
  await (await download).saveAs(path);
  expect(readFileSync(path, "utf8")).toMatch(/^number,value,.*params_batch,params_lr,.*state\r\n0,/);
});
