// The PBFT page: quorums are shown, a replica is turned Byzantine, and one colluder too many stops the run.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(120_000);
const SLOW = { timeout: 45_000 };

test("a silent primary is replaced, and three colluders of seven break agreement", async ({ page }) => {
  await openPage(page, "#/run/pbft?seed=1&speed=1&set=faulty:0");
  await expect(page.getByText("5 needed").first()).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Apply" }).press("Enter");
  await expect(page.getByText("view 1, primary n2")).toBeVisible(SLOW);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByLabel("Their behaviour").selectOption("colluding");
  await page.getByRole("spinbutton", { name: "Byzantine replicas" }).fill("3");
  await page.keyboard.press("Enter");
  await expect(page.getByText("more than f = 2")).toBeVisible(SLOW);
  await expect(page.getByText(/executed a no-op/).first()).toBeVisible(SLOW);
  await expect(page.getByText("Safety: agreement violated")).toBeInViewport();
  await expect(page.getByRole("region", { name: "Narration" })).toContainText("executed a no-op");
});
