// Panels, Compare and the narrow-window menu together: the one opened last is never covered.

import { expect, type Locator, type Page } from "playwright/test";
import { openAtRest } from "../helpers/all-screens.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

/** Whether a click at the element's centre would reach it. */
const isInFront = (place: Locator): Promise<boolean> =>
  place.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

const panel = (page: Page, name: string | RegExp) => page.getByRole("complementary", { name });
const compare = (page: Page) => page.getByRole("main", { name: /^Compare/ });

test("panels open beside Compare, and Measure gives way to what is opened after it", async ({ page }) => {
  await openAtRest(page);
  await page.keyboard.press("b");
  await expect(compare(page)).toBeVisible();
  for (const [key, name] of [
    ["d", "Inject fault"],
    ["e", "Teach"],
    ["m", /^Measure/],
  ] as const) {
    await page.keyboard.press(key);
    await expect(panel(page, name)).toBeVisible();
    await expect.poll(() => isInFront(panel(page, name)), `${name}`).toBe(true);
    await expect.poll(() => isInFront(compare(page)), `Compare beside ${name}`).toBe(true);
  }
  await page.keyboard.press("d");
  await expect(panel(page, /^Measure/)).toHaveCount(0);
  await expect.poll(() => isInFront(panel(page, "Inject fault"))).toBe(true);
});

test("on a phone the menu closes when a panel is chosen in it", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAtRest(page);
  const more = page.getByRole("button", { name: "Menu" });
  await more.click();
  await page.getByRole("menuitem", { name: "Compare" }).click();
  await expect(compare(page)).toBeVisible();
  await expect(more).toHaveAttribute("aria-expanded", "false");
  await page.keyboard.press("Escape");
  await expect(compare(page)).toHaveCount(0);
  await expect(more).toBeFocused();
  await more.click();
  await page.getByRole("menuitem", { name: "Scenario gallery" }).click();
  await page.getByRole("searchbox", { name: "Filter scenarios" }).fill("singleton");
  await expect(page.getByRole("region", { name: "Results" })).toHaveText(/^1 scenario.*global singleton/);
  await page.getByRole("searchbox", { name: "Filter scenarios" }).fill("hand in xlsx");
  await page.getByRole("button", { name: "Search the course and the manual" }).click();
  await expect(page.getByRole("combobox", { name: "Command" })).toHaveValue("hand in xlsx");
  await expect(page.getByRole("combobox", { name: "Command" })).toBeFocused();
});

test("on a phone Search has a button of its own, and the top bar fits", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAtRest(page);
  const buttons = page.getByRole("banner").getByRole("button");
  await expect(buttons).not.toHaveCount(0);
  for (const button of await buttons.all()) await expect(button).toBeInViewport({ ratio: 1 });
  await page.getByRole("button", { name: "Search" }).click();
  await expect(page.getByRole("combobox", { name: "Command" })).toBeFocused();
});

test("on a phone a long sentence can be read to its end", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, "#/run/figure-8?t=5&lens=processes");
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 5_000_000);
  const sentence = page.getByText(/never committed or acknowledged\.$/);
  const isWhole = () => sentence.evaluate((element) => element.scrollHeight <= element.clientHeight + 1);
  expect(await isWhole()).toBe(false);
  await page.getByRole("button", { name: "Show full text" }).click();
  expect(await isWhole()).toBe(true);
  expect(await isInFront(sentence)).toBe(true);
});
