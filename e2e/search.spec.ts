// Playing against the agents on the landing run, through the handle, and the run without tuning beside it.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "./axe.ts";
import { goTo } from "./page.ts";
import { test } from "./test.ts";
import { advance, advanceUntil, openPaused, seek } from "./virtual-time.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const card = (page: Page) => page.getByRole("region", { name: "The search", exact: true });
const status = (page: Page) => card(page).locator(".search-status > p").first();

async function openOnBatchSize(page: Page): Promise<void> {
  await openPaused(page, "");
  await seek(page, 5);
  await goTo(page, "Decisions", "Trials");
  await card(page).getByRole("combobox", { name: "Variable" }).selectOption("inference_batch_size");
}

test("a value that is forced by keys does harm and is rolled back, and Decisions keeps its picture", {
  tag: "@gate",
}, async ({ page }) => {
  await openOnBatchSize(page);
  await card(page).getByRole("slider", { name: "Your value of batch size" }).press("End");
  await page.keyboard.press("Tab");
  await expect(card(page).getByRole("button", { name: "Propose 32" })).toBeFocused();
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(status(page)).toHaveText("Paused. Press Play to force a batch size of 32.");
  await advanceUntil(status(page), { text: "It did harm, and was rolled back to 2." });
  await expect(card(page)).toBeInViewport({ ratio: 1 });

  await card(page).getByRole("button", { name: "More for batch size" }).click();
  await page.getByRole("menuitem", { name: /^Show the vote/ }).click();
  const past = page.getByRole("region", { name: /^The search behind proposal/ });
  await expect(past.getByRole("figure", { name: "Tried values" })).toContainText("32 is rolled back");
  await expect(past.getByRole("figure", { name: "Holdback of 32" })).toContainText("Pooled: failed");
  await advance(page, 2);
  await goTo(page, "Telemetry", "Alerts");
  await expect(page.getByRole("main")).toContainText("Change rolled back");
});

test("a dragged value is tried on two nodes and voted on, unless the variable is frozen", {
  tag: "@gate",
}, async ({ page }) => {
  await openOnBatchSize(page);
  const handle = card(page).getByRole("slider", { name: "Your value of batch size" });
  const drag = async (): Promise<void> => {
    const { x = 0, y = 0, width = 0 } = (await handle.boundingBox()) ?? {};
    await page.mouse.move(x + 0.2 * width, y + 12);
    await page.mouse.down();
    await page.mouse.move(x + 0.8 * width, y + 40, { steps: 3 });
    await page.mouse.up();
    await card(page).getByRole("button", { name: "Propose 16" }).click();
  };
  await drag();
  await advanceUntil(status(page), {
    text: /You proposed 16\. It is being measured on n\d and n\d/,
    stepSeconds: 0.5,
  });
  await advanceUntil(status(page), { text: /Rejected: 4 for, 6 against\. Headroom rises/ });
  await card(page).getByRole("button", { name: "More for batch size" }).click();
  await page.getByRole("menuitem", { name: /^Show the vote/ }).click();
  await expect(page.getByRole("figure", { name: "Evidence for 16" })).toContainText(
    /n\d \+\d+ ms, n\d \+\d+ ms/,
  );
  await goTo(page, "Decisions", "Trials");

  await card(page).getByRole("button", { name: "More for batch size" }).click();
  await page.getByRole("menuitem", { name: /^Freeze/ }).click();
  await advanceUntil(status(page), { text: /^Frozen/, stepSeconds: 0.2 });
  await drag();
  await advanceUntil(status(page), { text: /^Refused: the batch size is frozen/, stepSeconds: 0.2 });
});

test("the run without tuning follows the run, also back in time", { tag: "@gate" }, async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 7);
  await page.getByRole("combobox", { name: "Setting shown" }).selectOption("optimiser");
  const compare = page.getByRole("button", { name: "Compare without tuning" });
  await compare.press("Enter");
  const difference = page.getByRole("list", { name: "Gain and cost of tuning" });
  const figures = async (): Promise<number[]> =>
    [...((await difference.textContent()) ?? "").matchAll(/([\d.]+)%/g)].map(([, one]) => Number(one));
  await expect(difference).toContainText(/^Gain .*% instead of [\d.]+%/);
  await expect(page.getByRole("figure", { name: "Validation accuracy over time" })).toContainText(
    "without tuning",
  );
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  const [tuned = 0, untuned = 0] = await figures();
  expect(tuned).toBeGreaterThan(untuned + 3);
  await seek(page, 1);
  await expect.poll(async () => (await figures())[0]).toBeLessThan(untuned);
  await expect(page.getByRole("button", { name: "Back to the cluster" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(difference).toBeHidden();
  await expect(compare).toBeFocused();
});
