// The PBFT page: quorums are shown, a replica is turned Byzantine, and one colluder too many stops the run.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(120_000);
const SLOW = { timeout: 45_000 };

test("a silent primary is replaced, and three colluders of seven break agreement", async ({ page }) => {
  await openPage(page, "#/run/pbft?seed=1&speed=1&set=faulty:0");
  const picture = page.getByRole("figure", { name: "Quorums" });
  await expect(picture.getByText(/7 of 7, 5 needed/)).toBeVisible(SLOW);
  for (const title of ["Messages of one request", "Other sizes", "Figures"]) await openDetails(page, title);
  await page.getByRole("button", { name: "Apply" }).press("Enter");
  await expect(page.getByText("view 1, primary n2")).toBeVisible(SLOW);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole("button", { name: "Corrupt 2 more replicas" }).press("Enter");
  await expect(picture.getByText("Agreement broken: only liars in the overlap")).toBeInViewport(SLOW);
  await expect(page.getByText("more than f = 2")).toBeVisible(SLOW);
  await expect(page.getByRole("region", { name: "Narration" })).toContainText("executed a no-op");
  await picture.getByRole("button", { name: "Make n3 honest" }).press("Enter");
  await expect(picture.getByText("No quorum for B: 4 of 7, 5 needed")).toBeVisible(SLOW);
  await expect(picture.getByText("Agreement holds: only A is committed")).toBeVisible(SLOW);
});
