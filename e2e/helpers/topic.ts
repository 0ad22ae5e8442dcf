/** Every scenario opens on its outcome, one primary button and a picture, on the first screen of a laptop and of a phone. */

import { expect, type Page } from "playwright/test";
import { choose, primaryButton } from "../../tools/generate/open-scenario.mjs";
import { axeFindings } from "./axe.ts";
import { expectIdle } from "./idle.ts";
import { waitForRun } from "./page.ts";
import { advance, openPaused, pressToPlay } from "./virtual-time.ts";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

/** Their primary button does not play a paused run. */
const STAY_PAUSED = ["platform", "agent-memory"];

async function expectFirstScreen(page: Page): Promise<void> {
  await expect(page.locator("main .button-primary")).toHaveCount(1);
  await expect(page.locator("main .button-primary")).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".picture-container").first()).toBeInViewport({ ratio: 0.99 });
  // In per cent, its texts would be laid out again for every frame.
  await expect(page.locator(".picture-container > svg").first()).toHaveAttribute("style", /width: [\d.]+px/);
}

/**
 * Opens a scenario with the gallery's preset, presses its primary button, and checks the first screen. The run is left paused
 * where a visitor would be 5 s after the press.
 */
export async function tryTopic(page: Page, id: string): Promise<void> {
  const viewport = page.viewportSize() ?? LAPTOP;
  await page.setViewportSize(LAPTOP);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await openPaused(page, "#/run/supervision-basics?v=8");
  await choose(page, id);
  const { speed } = await waitForRun(page, (run) => run.scenario === id);
  // By then `serving` has a model to deploy.
  await advance(page, 4 * speed);
  const caption = page.locator("main figcaption").first();
  const before = await caption.textContent();
  const outcome = page.locator(".topic-outcome, .story-cards, .headline:visible").first();
  const said = await outcome.textContent();
  await (STAY_PAUSED.includes(id) ? primaryButton(page).press("Enter") : pressToPlay(primaryButton(page)));
  await advance(page, 5 * speed);
  await expect(caption).not.toHaveText(before ?? "");
  await expect(outcome).not.toHaveText(said ?? "");
  await expectFirstScreen(page);
  expect(await axeFindings(page)).toEqual([]);
  await expectIdle(page, id);

  await page.setViewportSize(PHONE);
  await expectFirstScreen(page);
  const room = await page.getByRole("main").boundingBox();
  expect(PHONE.height - (room?.height ?? 0)).toBeLessThanOrEqual(PHONE.height / 4);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize(viewport);
}

/** Unfolds an action's form in a panel, fills it in, and applies it. */
export async function giveAction(
  page: Page,
  button: string,
  fields: Readonly<Record<string, string>>,
): Promise<void> {
  await page
    .getByRole("main")
    .getByRole("button", { name: `${button}…` })
    .press("Enter");
  const form = page.locator(".panel-action form");
  for (const [label, value] of Object.entries(fields)) {
    const field = form.getByLabel(label).first();
    if (await field.evaluate(({ tagName }) => tagName === "SELECT")) await field.selectOption(value);
    else await field.fill(value);
  }
  await form.getByRole("button", { name: "Apply" }).press("Enter");
}
