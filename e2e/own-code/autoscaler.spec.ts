/** The autoscaler example: a user's own team tunes a service through a surge, gets the credit, and is compared with two rivals. */

import { expect } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

test("the autoscaler meets a surge on the Overview, and one press compares three runs", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await page.getByRole("button", { name: /^Scenario:/ }).click();
  await page.getByRole("searchbox").pressSequentially("autoscaler");
  await page.getByRole("button", { name: /^Autoscaler/ }).click();
  const main = page.getByRole("main");
  await expect(main).toContainText("Five agents of your own tune its settings.");
  await seek(page, 5);
  const value = page.getByRole("region", { name: "Setting" }).locator("[data-kind=current] b");
  await expect(value).toHaveText("3");

  await page.getByRole("button", { name: "5× traffic" }).press("Enter");
  await advance(page, 8);
  await expect(value).not.toHaveText("3");
  const workers = await value.textContent();
  await expect(main).toContainText(new RegExp(`The agents raised the workers from\\s3 to\\s${workers}\\.`));

  const compare = page.getByRole("button", { name: "Compare your agents" });
  await expect(compare).toBeInViewport();
  await compare.press("Enter");
  const totals = page.getByRole("region", { name: "Totals" });
  await expect(totals.locator("dt")).toHaveText([
    /^Your agents/,
    /^Built-in tuner/,
    /^Best fixed/,
    /^No tuning/,
  ]);
  const cells = totals
    .locator('[data-run="agents"], [data-run="built-in"], [data-run="untuned"]')
    .locator("dd");
  await expect(cells).toHaveText([/\d/, /\d/, /\d/], { timeout: 60_000 });
  const figures = await cells.allTextContents();
  const [team = 0, builtIn = 0, untuned = 0] = figures.map((text) => Number(text.replace(/\D/g, "")));
  expect(team).toBeLessThan(builtIn);
  expect(builtIn).toBeLessThan(untuned);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await page.getByRole("navigation").getByRole("button", { name: "Overview" }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => compare.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await page.setViewportSize({ width: 1366, height: 650 });

  await page.getByRole("button", { name: "End the surge" }).press("Enter");
  await advance(page, 20);
  await expect(main).toContainText(new RegExp(`The agents lowered the workers from\\s${workers} to`));

  await page.getByRole("navigation").getByRole("button", { name: "Agents" }).click();
  await expect(main).toContainText("5 Autoscaler agents");
  await page.getByRole("navigation").getByRole("button", { name: "Decisions" }).click();
  await expect(main).toContainText(/agent_0\d/);
});
