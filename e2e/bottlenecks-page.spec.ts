// The blocking-call debt: a hot call is switched by keyboard, and the data service is made to fail.

import { openDetails } from "./page.ts";
import { test } from "./test.ts";
import { advanceUntil, openPaused } from "./virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a hot call blocks once it is switched, and a failing data service opens the breakers", async ({
  page,
}) => {
  await openPaused(
    page,
    "#/run/platform?seed=42&t=1&lens=bottlenecks&set=nodes:3;taskEveryMs:250;trialEveryTasks:0",
  );

  await page.getByRole("checkbox", { name: "Store an event" }).press("Space");
  await advanceUntil(page.locator(".topic-outcome"), { text: "1 of 12 hot calls blocks" });
  await openDetails(page, "Data service");
  await page.getByLabel("Error rate (%)").fill("100");
  await page.getByLabel("Error rate (%)").press("Enter");
  await advanceUntil(page.getByText("circuit open"));
});
