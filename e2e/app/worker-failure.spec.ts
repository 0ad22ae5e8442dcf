// A worker that hangs or dies is reported with the cause and a way to recover, and nothing is lost.

import { expect, test } from "playwright/test";
import { openPage, readRun, waitForRun } from "../helpers/page.ts";

test("a hung worker is noticed, and reopening brings the run back to where it was", { tag: "@gate" }, async ({
  page,
}) => {
  await page.clock.install();
  await openPage(page, "#/run/supervision-basics?v=8&seed=5&t=1.5");
  await page.keyboard.press("Space");
  await waitForRun(page, (run) => run.nowUs > 1_500_000);
  const worker = page.workers()[0];
  expect(worker).toBeDefined();
  void worker
    ?.evaluate(() => {
      for (;;);
    })
    .catch(() => undefined);
  await expect(async () => {
    await page.clock.fastForward(2_000);
    await expect(page.getByText(/has not responded/).first()).toBeVisible({ timeout: 200 });
  }).toPass({ intervals: [0] });
  const before = await readRun(page);
  await page
    .getByRole("button", { name: /reopen/i })
    .first()
    .click();
  const after = await waitForRun(page, (run) => run.nowUs >= (before?.nowUs ?? 0));
  expect(after.nowUs).toBeGreaterThanOrEqual(before?.nowUs ?? 0);
});
