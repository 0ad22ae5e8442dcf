// What all scenarios share: the question, the first screen, phones and presentation mode; and the menus in a low window.

import { expect, type Locator, type Page } from "playwright/test";
import { choose, primaryButton } from "../../tools/generate/open-scenario.mjs";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { readRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

const picture = (page: Page): Locator => page.locator("main .picture-container");
const heightOf = async (element: Locator): Promise<number> => (await element.boundingBox())?.height ?? 0;

test.beforeEach(({ page }) => page.setViewportSize({ width: 1366, height: 650 }));

test("an entry asks its question until the first press, and again when it is chosen anew", async ({
  page,
}) => {
  const question = page.locator(".topic-question");
  await openPaused(page, "#/run/supervision-basics?v=8");
  await choose(page, "overload");
  await advance(page, 3);
  await expect(question).toHaveText(/^What should a consumer do/);
  await expect(page).toHaveURL(/overload.*t=3/);
  const later = page.url();
  const height = await heightOf(picture(page));
  expect(height).toBeGreaterThanOrEqual(430);
  await expect(page.getByRole("region", { name: "Narration" })).toBeHidden();
  expect(await axeFindings(page)).toEqual([]);
  await pressToPlay(primaryButton(page));
  await advance(page, 3);
  await expect(question).toHaveCount(0);
  expect(await heightOf(page.locator(".topic-outcome"))).toBeGreaterThan(16);
  expect(await heightOf(picture(page))).toBe(height);
  await choose(page, "overload");
  await expect(question).toBeVisible();

  // A link to a moment, or to other parameters than the preset, shows its outcome.
  for (const address of [later, "#/run/overload?v=8"]) {
    await openPaused(page, address);
    await expect(picture(page)).toBeVisible();
    await expect(question).toHaveCount(0);
  }
  await openPaused(page, later.replace(/&t=[\d.]+/, ""));
  await expect(question).toBeVisible();
});

test("“Details below” opens the first folded section, and moves the focus there", async ({ page }) => {
  await openPaused(page, "#/run/overload?v=8&t=1");
  const summary = page.locator(".topic-details > summary").first();
  await expect(summary).not.toBeInViewport();
  await page.getByRole("button", { name: "Details below" }).press("Enter");
  await expect(summary).toBeFocused();
  await expect(page.locator(".topic-details[open] > div")).toBeInViewport({ ratio: 0.3 });
});

test("a violation is told below a topic", async ({ page }) => {
  await openPaused(page, "#/run/pbft?set=faulty:3;behaviour:colluding");
  await advance(page, 20);
  await expect(page.getByText(/^Invariant violated: /)).toBeInViewport();
});

test("presentation mode enlarges the picture, and tells the story once", async ({ page }) => {
  const address = "#/run/overload?v=8&t=20";
  await openPaused(page, address);
  const height = await heightOf(picture(page));
  await openPaused(page, `${address}&present=1`);
  await expect.poll(() => heightOf(picture(page))).toBeGreaterThan(1.1 * height);
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".topic-outcome")).toBeVisible();
  await expect(page.locator(".headline:visible, .narration:visible")).toHaveCount(0);
});

test("on a small phone the arrow keys scroll a picture that is too wide, and leave the run alone", async ({
  page,
}) => {
  await page.setViewportSize({ width: 260, height: 560 });
  await openPaused(page, "#/run/overload?v=8&t=1");
  const scroller = page.getByRole("group", { name: "The picture, which scrolls sideways" });
  await scroller.press("ArrowRight");
  await expect.poll(() => scroller.evaluate((element) => element.scrollLeft)).toBeGreaterThan(0);
  expect((await readRun(page))?.nowUs).toBe(1_000_000);
  expect(await axeFindings(page)).toEqual([]);
});

test("Tools, Share and its formats fit a low window", async ({ page }) => {
  await openPaused(page, "");
  const entries = page.getByRole("menuitem");
  for (const [menu, first] of [
    ["Tools", /^Teach/],
    ["Share", /^Copy link/],
  ] as const) {
    await page.getByRole("banner").getByRole("button", { name: menu }).click();
    await expect(entries.first()).toHaveText(first);
    await expect(entries.last()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
    await expect(entries).toHaveCount(0);
  }
  await chooseFromMenu(page, "Share", /^Export…/);
  await expect(entries.first()).toHaveText(/^Model, ONNX/);
  await expect(entries.last()).toBeInViewport({ ratio: 1 });
});

test("the gallery's filter finds the Roadmap page, and opens it on the platform", async ({ page }) => {
  await openPaused(page, "#/run/overload?v=8&t=1");
  await page.getByRole("button", { name: /^Scenario:/ }).click();
  await page.getByRole("searchbox").fill("roadmap");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/run\/platform.*lens=roadmap/);
});
