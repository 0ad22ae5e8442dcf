// The sequence diagram of Events by keyboard: selecting an event and comparing it with another, without changing the run.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

async function openAt(page: Page, pageId: string): Promise<void> {
  await openPage(page, `#/run/raft-basics?v=8&seed=42&lens=${pageId}&t=3`);
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 3_000_000);
}

const rows = (page: Page) => page.getByRole("figure", { name: "Sequence diagram" }).getByRole("button");

test("a link to Space-time opens it, rows are ordered against the selected one, and the hash is that of the run", async ({
  page,
}) => {
  await openAt(page, "spacetime");
  await rows(page).last().focus();
  for (const key of ["ArrowUp", "Enter"]) await page.keyboard.press(key);
  const panel = page.getByRole("region", { name: "Selected event" });
  await expect(panel).toContainText(/events before, \d+ after, \d+ concurrent.*Vector clock/);
  await expect.poll(() => page.url()).toMatch(/sel=n\d(%23|#)\d+/);
  await expect(rows(page).filter({ hasText: ", concurrent" }).first()).toBeAttached();
  await rows(page).filter({ hasText: ", before" }).last().press("Shift+Enter");
  await expect(panel).toContainText(/happened after the second, (via|on the same)/);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  const run = await waitForRun(page, (now) => now.hashAtUs === 3_000_000);
  expect(run.hash).toBe(headless("run", "raft-basics", "--seed", "42", "--until", "3s")["hash"]);
});

test("on a phone the newest row is in view, and the page does not overflow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, "sequence");
  await page.getByRole("combobox", { name: "Lifelines" }).selectOption("processes");
  await expect(page.locator(".sequence-participants")).toContainText("others");
  await expect(rows(page).last()).toBeInViewport();
  expect(
    await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth),
  ).toBeLessThanOrEqual(0);
});
