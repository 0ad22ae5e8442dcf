// Every topic opens on its outcome, one primary button and a picture, on the first screen of a laptop and of a phone.

import { expect, type Page, test } from "playwright/test";
import { choose, primaryButton, skipAhead, TOPICS } from "../tools/topics.mjs";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

const PHONE = { width: 390, height: 844 };

test.use({ viewport: { width: 1280, height: 720 } });
test.setTimeout(120_000);

async function expectFirstScreen(page: Page): Promise<void> {
  await expect(page.locator("main .button-primary")).toHaveCount(1);
  await expect(page.locator("main .button-primary")).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".picture-container, figure.restarts").first()).toBeInViewport({ ratio: 0.99 });
}

for (const id of ["platform", ...TOPICS]) {
  test(`${id} shows what its primary button did`, async ({ page }) => {
    await openPage(page, "#/run/supervision-basics?t=0.1");
    await choose(page, id);
    // By then `serving` has a model to deploy.
    await skipAhead(page, 4);
    const caption = page.locator("main figcaption, figure.restarts").first();
    const before = await caption.textContent();
    const outcome = page.locator(".topic-outcome, .headline:visible").first();
    const said = await outcome.textContent();
    await primaryButton(page).press("Enter");
    // Some buttons plan, seek and play in several steps, and the last would undo the pause below.
    await page.waitForTimeout(1_000);
    await skipAhead(page, 5);
    await expect(caption).not.toHaveText(before ?? "");
    await expect(outcome).not.toHaveText(said ?? "");
    await expectFirstScreen(page);
    expect(await axeFindings(page)).toEqual([]);

    await page.setViewportSize(PHONE);
    await expectFirstScreen(page);
    const room = await page.getByRole("main").boundingBox();
    expect(PHONE.height - (room?.height ?? 0)).toBeLessThanOrEqual(PHONE.height / 4);
  });
}
