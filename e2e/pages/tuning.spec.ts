// The Tuning page: the recorded day, the visitor's line, a run of their own, and the actions on a variable.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { listLabelFaults } from "../helpers/labels.ts";
import { goTo, openPage, readRun, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1366, height: 650 } });

const SMALL_RUN = "#/run/platform?set=with:serving;nodes:3;agentsPerNode:1;maxBatchSize:2&lens=tuning";

const headline = (page: Page) => page.locator(".tuning-intro > p");
const evidence = (page: Page) => page.getByRole("region", { name: "Evidence" });
const line = (page: Page) => page.getByRole("slider", { name: /^Your value of/ });

async function readTotal(page: Page, run: string): Promise<number> {
  const total = page.locator(`.tuning-totals [data-run="${run}"] dd`);
  await expect(total).toHaveText(/\d/, { timeout: 60_000 });
  return Number((await total.textContent())?.replace(/\D/g, ""));
}

async function choose(page: Page, entry: RegExp): Promise<void> {
  await page.getByRole("button", { name: "Actions" }).press("Enter");
  await page.getByRole("menuitem", { name: entry }).click();
}

test("on the day the agents beat every fixed size, and the visitor's line races them", async ({ page }) => {
  test.setTimeout(180_000);
  await openPaused(page, "");
  await seek(page, 1);
  await page.getByRole("button", { name: "Show its path on Tuning" }).click();
  await page.getByRole("button", { name: "Play a day" }).click();
  await waitForRun(page, (run) => run.scenarioTitle !== "Multi-agent platform" && run.nowUs < 1_000_000);
  await seek(page, 80);
  await expect(headline(page)).toHaveText(/^No fixed batch size suits this day\. The agents lost \d+% fewer/);
  const plot = page.getByRole("figure", { name: "Value against time" });
  await expect(plot.locator(".tuning-labels").first()).toContainText(/half speed.*Peak/);
  const [agents, best] = [await readTotal(page, "agents"), await readTotal(page, "best")];
  await expect(headline(page)).toContainText(`${Math.round(100 * (1 - agents / best))}% fewer`);
  expect(await readTotal(page, "untuned")).toBeGreaterThan(5 * best);
  await expect(evidence(page)).toBeInViewport({ ratio: 1 });
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await expect(page.locator(".tuning")).not.toContainText(/You: |Your size/);
  const bestLine = await plot.locator(".tuning-best").boundingBox();
  await plot.getByText("Try one").hover();
  await page.mouse.down();
  await page.mouse.move(600, (bestLine?.y ?? 0) + 1, { steps: 4 });
  await page.mouse.up();
  await expect.poll(() => readTotal(page, "chosen")).toBe(best);
  await expect(plot).toContainText(/You: \d+/);
  for (const key of ["ArrowUp", "PageDown", "End", "Home"]) {
    await line(page).press(key);
    expect(await listLabelFaults(plot)).toEqual([]);
  }
  await expect(page).toHaveURL(/show=fixed:1\b/);
  expect((await readRun(page))?.nowUs).toBe(80_000_000);

  await expect(plot.locator(".tuning-labels").last()).toContainText("pre-approved up to 32");
  await plot
    .getByRole("button", { name: /: controller: 2 to \d+$/ })
    .first()
    .press("Enter");
  await expect(evidence(page)).toContainText(/^Why \d+, at \d+\ss\?.*approved a range up to 32/);
  await expect(evidence(page).getByRole("listitem").last()).toHaveText(/\d+ → \d+ /);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => listLabelFaults(plot)).toEqual([]);
  await evidence(page).getByRole("button", { name: "The range's vote" }).press("Enter");
  await expect(page.locator(".topic-outcome")).toContainText(
    "“Let the controller raise the batch size up to 32” was accepted",
  );
});

test("the visitor's own surge is repeated with fixed values, and one of them is enough", async ({ page }) => {
  test.setTimeout(180_000);
  await openPaused(page, "#/run/platform?lens=tuning&t=3");
  await expect(headline(page)).toHaveText(/ lost /, { timeout: 60_000 });
  await pressToPlay(page.getByRole("button", { name: /× traffic$/ }));
  await expect(headline(page)).toContainText("Waiting for totals");
  await advance(page, 5);
  await expect(page.getByRole("region", { name: "Totals" })).toHaveAttribute("aria-busy", "false", {
    timeout: 120_000,
  });
  await expect(headline(page)).toHaveText(/^A fixed batch size of \d+ is enough here\./);
  expect(await readTotal(page, "best")).toBeLessThanOrEqual(await readTotal(page, "agents"));
  expect(await readTotal(page, "untuned")).toBeGreaterThan(1_000);
  await page.getByRole("button", { name: /^At \d\.\d s: tried \d sizes/ }).press("Enter");
  await expect(evidence(page)).toContainText(/^Why \d+, at \d\ss\?.*(error budgets|objectives).*was 2/);
  await seek(page, 2);
  await expect.poll(() => readTotal(page, "untuned")).toBe(0);
  await choose(page, /^Tune it yourself/);
  await expect(page.getByRole("region", { name: "Tune it yourself" })).toBeVisible();
});

test("while the other runs follow a playing run, the headline says up to which second it counts", async ({
  page,
}) => {
  await openPage(page, "#/run/platform?lens=tuning&t=3");
  await expect(headline(page)).toHaveText(/ lost /, { timeout: 60_000 });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(headline(page)).toHaveText(/^Up to \d+\ss: /, { timeout: 60_000 });
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await expect(headline(page)).not.toContainText("Up to");
});

test("a value that is forced by keys is rolled back, and a frozen variable refuses a proposal", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 5);
  await goTo(page, "Tuning");
  await line(page).press("End");
  await choose(page, /^Force 32/);
  await advanceUntil(evidence(page), { text: "It did harm, and was rolled back to 2." });
  await expect(page.getByRole("button", { name: /rolled back to 2$/ })).toBeVisible();
  await evidence(page).getByRole("button", { name: "The vote" }).click();
  await page.getByRole("button", { name: "Evidence", exact: true }).press("Enter");
  await expect(page.getByRole("figure", { name: "Tried values" })).toContainText("32 is rolled back");
  await expect(page.getByRole("figure", { name: "Holdback of 32" })).toContainText("Pooled: failed");

  await goTo(page, "Tuning");
  await choose(page, /^Freeze/);
  await advanceUntil(evidence(page), { text: "Frozen: nobody can", stepSeconds: 0.2 });
  await expect(headline(page)).not.toContainText(/agents/i);
  await choose(page, /^Propose 32/);
  await advanceUntil(evidence(page), { text: "Refused: the batch size is frozen", stepSeconds: 0.2 });
});

test("the retired tabs lead here, and a training variable has its path but no totals", async ({ page }) => {
  await openPaused(page, `${SMALL_RUN.replace("tuning", "search")}&show=variable:learning_rate&t=4`);
  await expect(headline(page)).toHaveText(/^The learning rate /);
  await expect(page.locator(".picture-container .tuning-trial").first()).toBeVisible();
  await expect(page.getByRole("region", { name: "Totals" })).toBeHidden();
  await expect(page.getByRole("navigation").getByRole("button").nth(1)).toHaveText("Tuning");
});
