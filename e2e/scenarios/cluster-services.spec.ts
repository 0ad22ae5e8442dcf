// The Cluster services page: the false suspicion and the partition are described in text, by keyboard, with no axe violations.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { seek } from "../helpers/virtual-time.ts";

async function openAt(page: Page, seconds: number, more = ""): Promise<void> {
  await openPage(page, `#/run/cluster-services?v=8&seed=1&t=${seconds}${more}`);
  await waitForRun(page, (run) => !run.playing && run.nowUs >= seconds * 1_000_000);
  await openDetails(page, "What each node believes");
}

const standing = (page: Page) => page.getByRole("region", { name: "Leader and membership" });

test("the story: all well, then a cut that makes two opinions and moves the jobs", async ({ page }) => {
  await openAt(page, 3);
  await expect(standing(page).getByText("Every node sees all the others as alive.")).toBeVisible();
  await expect(page.locator(".topic-outcome")).toContainText("6 of 6 jobs are running.");
  await seek(page, 12);
  await expect(standing(page).getByText(/n4 and n5 suspect n1, n2 and n3/)).toBeVisible();
  await page.keyboard.press("1");
  await expect(page.getByRole("region", { name: "Cluster", exact: true })).toBeHidden();
  await page.keyboard.press("w");
  await standing(page).getByRole("grid").focus();
  for (const key of ["End", "ArrowUp", "Enter"]) await page.keyboard.press(key);
  await expect.poll(() => page.url()).toMatch(/sel=n4/);
});

test("axe finds nothing, and on a phone all nodes fit, in both themes", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 12, "&lens=cluster");
  await expect(standing(page)).toBeVisible();
  await expect(standing(page).getByRole("row", { name: /^n\d/ })).toHaveCount(5);
  const tooWide = await page
    .locator(".topic-details table")
    .evaluateAll((tables) =>
      tables
        .filter(
          ({ offsetWidth, parentElement }: HTMLElement) => offsetWidth > (parentElement?.clientWidth ?? 0),
        )
        .map(({ textContent }) => textContent),
    );
  expect(tooWide).toEqual([]);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
});
