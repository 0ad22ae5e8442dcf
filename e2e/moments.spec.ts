// Named moments: one has an ordinary link, and opens paused at its time.

import { expect } from "playwright/test";
import { loadMomentLinks } from "../src/web/state/moment-links.ts";
import { openPage, waitForRun } from "./page.ts";
import { test } from "./test.ts";

test("two leaders: opened at its instant, and still there after reloading", async ({ page }) => {
  const links = await loadMomentLinks(null);
  await openPage(page, links.find(({ title }) => title === "A stale leader after a GC pause")?.hash ?? "");
  await expect(page).toHaveURL(/gc-pause-leader.*t=5\.0003/);
  const { hash } = await waitForRun(page, (run) => !run.playing && run.nowUs === 5_000_300);
  await expect(page.locator(".topic-outcome")).toHaveText(/^n1 still acts as the leader.* n4 leads/);
  await page.reload();
  const again = await waitForRun(page, (run) => !run.playing && run.nowUs === 5_000_300);
  expect(again.hash).toBe(hash);
});
