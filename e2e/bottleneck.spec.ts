// The GenServer bottleneck: the queue visibly grows, and the first caller times out in second 30.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage, waitForRun } from "./page.ts";

test("the queue grows before anybody complains", async ({ page }) => {
  await openPage(page, "#/run/bottleneck?seed=42&t=31");
  const lanes = page.getByRole("list", { name: "Servers" });
  await expect(lanes.getByRole("listitem")).toHaveCount(1);
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 31_000_000 && !playing);
  await expect(lanes.getByRole("listitem")).toContainText(/waiting3.1\d\d/);
  await expect(page.getByRole("region", { name: "Narration" })).toContainText(
    /First call to counter timed out after 5\ss/,
  );
  expect(await axeFindings(page)).toEqual([]);
  // The server's label opens it in the inspector.
  await lanes.getByRole("button", { name: "counter" }).press("Enter");
  await expect(page.getByRole("complementary").getByText("counter").first()).toBeVisible();
});
