/** The main content stays visible on a projector or small laptop, and with a panel open beside the page. */
import { expect } from "playwright/test";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test.use({ viewport: { width: 1280, height: 720 } });

test("every page can be reached, nodes show processes, tables keep names and buttons", async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?sel=n1&t=2");
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 2_000_000);
  const buttons = page.getByRole("navigation", { name: "Pages" }).getByRole("listitem").getByRole("button");
  await expect(buttons).not.toHaveCount(0);
  for (const button of await buttons.all()) await expect(button).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator("[role=treeitem][aria-level='2']").first()).toBeVisible();

  await page.keyboard.press("3");
  await expect(page.getByRole("grid", { name: "Processes" }).getByRole("row").nth(3)).toBeInViewport({
    ratio: 0.9,
  });

  await page.keyboard.press("4");
  await expect(page.getByRole("button", { name: "Actions" })).toBeInViewport({ ratio: 1 });
});
