// A first-time visitor, using only what is on screen, injects a fault, reads the outcome, undoes it, and makes a wrong
// prediction in the course.

import { expect, type Page, test } from "playwright/test";
import { advance, openPaused } from "../helpers/virtual-time.ts";

async function breakAndUndo(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await advance(page, 1.5);
  await expect(page.locator(".topic-outcome")).toContainText(
    /Raft process was killed\. n\d became the leader of term \d+ after [\d.]+\sm?s/,
  );
  await page.getByRole("button", { name: /^Undo: / }).click();
  await expect(page.getByRole("main").getByText(/Kill the leader or partition the network\.$/)).toBeVisible();
}

test("kill the leader, undo, and a wrong prediction in the section that Search finds", async ({ page }) => {
  await openPaused(page, "#/run/learning-cluster?t=1");
  await breakAndUndo(page);

  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: "Command" }).fill("raft partition");
  await page.getByRole("option", { name: /^Chapter.*Raft › A partition/ }).click();
  const prediction = page.getByRole("form", { name: /Which servers commit/ });
  await expect(prediction.getByRole("button", { name: "Run it and see" })).toBeDisabled();
  await expect(prediction).not.toContainText("click them in the diagram");
  await prediction.getByRole("checkbox", { name: "n1" }).check();
  await prediction.getByRole("checkbox", { name: "n2" }).check();
  await prediction.getByRole("button", { name: "Run it and see" }).click();
  await page.getByRole("button", { name: "Show the result now" }).click();
  await expect(page.getByRole("region", { name: /Which servers commit/ })).toContainText(
    /Not quite\s*5 wrong/,
  );
});
