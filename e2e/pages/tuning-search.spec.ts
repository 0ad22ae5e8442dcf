// Find good values: Tuning offers it, its trials open their runs, and its answer opens a run with the range shaded.

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

/** Two nodes whose batches are too small for the traffic. By 4 s the agents have not repaired that. */
const SERVICE =
  "#/run/platform?seed=1&t=4&set=with:serving;nodes:2;agentsPerNode:1;maxBatchSize:1;requestsPerSecond:200;taskEveryMs:500;warmUpTasks:1;trafficPattern:steady;examplesPerTask:16";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

test("a search answers while another page is open, and its answer is applied", async ({ page }) => {
  test.slow();
  await openPage(page, `${SERVICE}&lens=advice&show=until:1`);
  const until = page.getByLabel("End of each run, in seconds");
  await until.press("Enter");
  await expect(page.getByRole("alert")).toContainText("must last at least 4 s");
  await until.fill("4");
  await until.press("Enter");
  await press(page, "Back to the run");
  await page.getByRole("button", { name: "Back to the search" }).click({ timeout: 240_000 });
  await expect(page.locator(".advice-answer")).toContainText(/a batch size of \d+.*Tested for 4\ss/);
  await expect(page.getByRole("rowheader")).toHaveText([
    /^No tuning \(.+\)$/,
    "Agents alone",
    /^Best fixed values \(.+\)$/,
    "Agents within the ranges",
  ]);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await page.reload();
  await expect(page.locator(".advice-answer")).toContainText(/a batch size of \d+.*Tested for 4\ss/);

  const save = async (menu: string, entry: RegExp) => {
    await press(page, menu);
    const download = page.waitForEvent("download");
    await page.getByRole("menuitem", { name: entry }).click();
    return readFileSync(await (await download).path(), "utf8");
  };
  expect(await save("Export", /^CSV/)).toMatch(/^stage,policy,inference_batch_size,/);
  const image = await save("Share", /^SVG/);
  expect(image).toMatch(/a batch size of \d+.*Late or failed requests.*Agents alone/s);
  expect(image).not.toContain("Run with these values");

  const plot = page.getByRole("slider", { name: /^Trials by serving batch size/ });
  await plot.press("Home");
  await expect(plot).toHaveAttribute("aria-valuetext", /^A batch size of 1 .*Late or failed requests: [1-9]/);
  await plot.press("Enter");
  await waitForRun(page, ({ parameters }) =>
    String(parameters["ranges"]).startsWith("inference_batch_size:1+"),
  );
  await expect(page.getByRole("navigation").getByText("Good values")).toBeVisible();
  await press(page, "Back to the search");
  await expect(page.locator("#page")).toBeFocused();

  await press(page, "Run with these values");
  await waitForRun(page, ({ parameters }) => parameters["tuning"] === "on" && "ranges" in parameters);
  await expect(page.locator(".variable-track .range-shade")).toBeVisible();
  await expect(page.locator(".variable-card")).toContainText(/The agents(’ range: \d+ to| leave it at) \d/);
  await expect(page).toHaveURL(/ranges:inference_batch_size/);
});

test("Tuning offers a search, which Stop ends with its trials kept", async ({ page }) => {
  await openPage(page, `${SERVICE}&lens=tuning`);
  await press(page, "Actions");
  await page.getByRole("menuitem", { name: /^Find good values/ }).click();
  const dots = page.locator(".advice-plot [data-dot]");
  await expect(dots.first()).toBeAttached({ timeout: 60_000 });
  await press(page, "Stop");
  await expect(page.locator(".sweep-progress")).toContainText(/^Stopped after [1-9]/);
  await expect(page.locator(".advice-answer")).toContainText("not yet confirmed");
  await expect(dots.first()).toBeAttached();
  await press(page, "Search again");
  await expect(page.locator(".sweep-progress")).toContainText("Trying values");
  await press(page, "Stop");
});
