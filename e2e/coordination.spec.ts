// The Coordination page: a session is drawn, the protocol is switched with the keyboard, and all protocols are compared.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(240_000);
const PATIENT = { timeout: 180_000 };

test("sessions are drawn, switched to PBFT and compared", async ({ page }) => {
  await openPage(page, "#/run/weighted-voting?seed=42&speed=1");
  await expect(page.getByText(/Gini coefficient/)).toBeVisible(PATIENT);
  await page.getByRole("button", { name: /voters grew from . to 5/ }).press("Enter", PATIENT);
  await expect(page.getByText(/% of the weight in favour/)).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Follow the newest" }).press("Enter");
  await page.getByRole("button", { name: "Set behaviour" }).press("Enter");
  await expect(page.getByText("agent_01 is equivocating")).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "PBFT", exact: true }).press("Enter");
  await expect(page.getByRole("list", { name: "Messages by kind" })).toContainText("commit", PATIENT);
  await expect(page.getByText("agent_01 is equivocating")).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Compare all protocols" }).press("Enter");
  await expect(page.getByText("7 of 7 runs done")).toBeVisible(PATIENT);
  await expect(page.getByRole("row").filter({ hasText: /%.*hold/ })).toHaveCount(7);
  expect(await axeFindings(page, ".part-page")).toEqual([]);
  await page.getByRole("button", { name: "Auction", exact: true }).press("Enter");
  await expect(page.getByText(/Each agent bids/)).toBeVisible(PATIENT);
  await expect(page.getByText("7 of 7 runs done")).toBeVisible();
  await page.evaluate('location.hash = "#/run/weighted-voting?seed=43&speed=1"');
  await expect(page.getByText("7 of 7 runs done")).toBeHidden(PATIENT);
  await expect(page.getByRole("button", { name: "Compare all protocols" })).toBeVisible(PATIENT);
  await expect(page.getByText("7 of 7 runs done")).toBeHidden();
});
