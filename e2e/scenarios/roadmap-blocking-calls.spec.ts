// The blocking-call debt: a hot call is switched by keyboard, and the data service is made to fail.

import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a hot call blocks once it is switched, and a failing data service opens the breakers", async ({
  page,
}) => {
  await openPaused(
    page,
    "#/run/platform?seed=42&t=1&lens=bottlenecks&set=nodes:3;taskEveryMs:250;trialEveryTasks:0",
  );

  await openDetails(page, "Stage and feature flags");
  await page.getByText(/^Feature flags/).click();
  await page.getByRole("checkbox", { name: /^Events are cast/ }).press("Space");
  await advanceUntil(page.getByRole("row", { name: /^Store an event/ }), {
    text: "blocking call to event store",
  });
  await page.getByLabel("Error rate (%)").fill("100");
  await page.getByLabel("Error rate (%)").press("Enter");
  await advanceUntil(page.getByText("circuit open"));
});
