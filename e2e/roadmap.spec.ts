// The Roadmap page as a user meets it: stages on the running system, the measured criteria, paired runs and the tour.

import { expect, type Page, test } from "playwright/test";
import { openPage, waitForRun } from "./page.ts";
import { platformPage } from "./places.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(240_000);
const PATIENT = { timeout: 120_000 };

async function openRoadmap(page: Page): Promise<void> {
  await openPage(page, "#/run/platform?seed=42&speed=0.5&lens=roadmap");
  await waitForRun(page, (run) => run.nowUs > 200_000);
}

const row = (page: Page, title: string) => page.getByRole("row").filter({ hasText: title });

test("a stage is rolled back and a flag switched while the system runs, and its tests follow", async ({
  page,
}) => {
  await openRoadmap(page);
  await page.getByRole("button", { name: /^Stage 1/ }).click();
  await expect(page.locator("[aria-current=step]")).toContainText("Stage 1", PATIENT);
  await page.getByText(/^Feature flags/).click();
  const flag = page.getByRole("checkbox", { name: /^Event-driven tests/ });
  await expect(flag).not.toBeChecked();
  await flag.click();
  await expect(flag).toBeChecked(PATIENT);
  await expect(page.locator("[aria-current=step]")).toContainText("with flags switched");
  await platformPage("Tests").open(page);
  await page.getByRole("button", { name: "Run tests" }).click();
  await expect(row(page, "Raft read, by event")).toBeVisible(PATIENT);
});

test("criteria are measured in workers, a cancel keeps them, and a row opens its paired runs", async ({
  page,
}) => {
  await openRoadmap(page);
  await page.getByLabel("Seeds", { exact: true }).selectOption("1");
  await page
    .getByRole("region", { name: "Success criteria" })
    .getByRole("button", { name: "Measure" })
    .click();
  const delegation = row(page, "Backend delegation");
  await expect(delegation).toContainText(/missed.*met 100%/, PATIENT);
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(row(page, "Observability")).toContainText("not measured");
  await expect(delegation).toContainText("met 100%");
  await row(page, "Test isolation").getByRole("button", { name: "Compare" }).click();
  await expect(page.getByRole("region", { name: /^Run A/ })).toContainText("failed", PATIENT);
  await expect(page.getByRole("region", { name: "Run B" })).toContainText("passed", PATIENT);
  await expect(page.getByLabel("Change in B")).toHaveValue("parameter stage");
});

test("the tour is a talk", async ({ page }) => {
  await openRoadmap(page);
  await page.getByRole("button", { name: "Tour: From debt to production" }).click();
  const talk = page.getByRole("region", { name: "Talk" });
  await expect(talk).toContainText("From debt to production", PATIENT);
  await waitForRun(page, (run) => run.nowUs === 3_500_000);
  await page.keyboard.press("ArrowRight");
  await expect(talk).toContainText("Debt 1");
  await expect(page).toHaveURL(/slide=2/, PATIENT);
  await page.reload();
  await expect(talk).toContainText("2 / ", PATIENT);
});
