// The 3-minute demo, from its one button to the ways to go on: once by doing what it asks, and once with keys only.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage, readRun } from "./page.ts";
import { test } from "./test.ts";
import { openPaused, seek } from "./virtual-time.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const scene = (page: Page, id: string) => page.locator(`.demo[data-scene="${id}"] .demo-caption`);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Only an action or a key then ends a scene, so the test does not depend on the machine's speed. */
async function startDemo(page: Page): Promise<void> {
  await openPage(page, "#/run/supervision-basics?t=0.1");
  await button(page, "3-minute demo").press("Enter");
  await button(page, "Take over").press("Enter");
  await expect(scene(page, "draw")).toContainText("Draw one digit");
}

/** Presses Page Down in each of these scenes. */
async function pass(page: Page, ...ids: string[]): Promise<void> {
  for (const id of ids) {
    await expect(scene(page, id)).toBeVisible();
    await page.keyboard.press("PageDown");
  }
}

test("doing what each caption asks advances the demo, up to a rewind on Telemetry and a way to go on", {
  tag: "@gate",
}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await startDemo(page);
  const { x = 0, y = 0, width = 0 } = (await page.getByRole("application").boundingBox()) ?? {};
  expect(width).toBeGreaterThan(280);
  await page.mouse.move(x + 0.25 * width, y + 0.15 * width);
  await page.mouse.down();
  await page.mouse.move(x + 0.75 * width, y + 0.15 * width, { steps: 3 });
  await page.mouse.move(x + 0.42 * width, y + 0.85 * width, { steps: 3 });
  await page.mouse.up();
  await pass(page, "answer");
  await expect(scene(page, "propose")).toContainText("press “Propose”");
  const handle = page.getByRole("region", { name: "The search" }).getByRole("slider");
  await handle.click({ position: { x: 0.8 * ((await handle.boundingBox())?.width ?? 0), y: 12 } });
  await button(page, "Propose 16").click();
  await pass(page, "weigh");
  await expect(scene(page, "contest")).toContainText("Fast answers: 6 against. Headroom for a surge: 4 for.");
  await pass(page, "contest");
  await expect(scene(page, "surge")).toContainText("press “10× traffic”");
  // Under overload its requests may fail too.
  await expect(page.getByRole("status", { name: "Prediction" })).toHaveText("7");
  await button(page, "10× traffic").click();
  await pass(page, "overload", "trial");

  await expect(scene(page, "vote")).toContainText(/voting on a batch size of \d+.*Time is stopped/);
  const leader = (await readRun(page))?.leader;
  expect(await axeFindings(page)).toEqual([]);
  await button(page, "Crash the leader").click();
  await expect(scene(page, "election")).toContainText(`${leader} has crashed`);
  await pass(page, "election");
  await expect(scene(page, "decision")).toContainText("The decision survived");
  await pass(page, "decision", "kept");
  await expect(scene(page, "untuned")).toContainText(/with tuning, .* without\./);
  await pass(page, "untuned");

  await expect(scene(page, "force")).toContainText("press “Force”");
  await handle.press("Home");
  await button(page, "Force").press("Enter");
  await pass(page, "harm");
  await expect(scene(page, "undone")).toContainText("undid it by itself");
  await pass(page, "undone");

  await expect(scene(page, "rewind")).toContainText("Click a moment");
  const latestUs = (await readRun(page))?.nowUs ?? 0;
  await page.getByRole("slider", { name: "Moment to read" }).click();
  await expect(scene(page, "end")).toContainText("exactly as it was at");
  expect((await readRun(page))?.nowUs).toBeLessThan(latestUs);
  expect(await axeFindings(page)).toEqual([]);
  await button(page, "Take a lesson").click();
  await expect(page.getByRole("complementary", { name: "Lessons" })).toBeVisible();
  await expect(page).not.toHaveURL(/:kill:n\d/);
});

test("with keys only, a digit is drawn, the notes follow, and Escape leaves the run as it is until the demo resumes", {
  tag: "@gate",
}, async ({ page }) => {
  await startDemo(page);
  expect(await axeFindings(page)).toEqual([]);
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByText("Ask someone to draw")).toBeVisible();
  await expect(page.getByText("Ask someone to draw")).toHaveCount(0);
  const pad = page.getByRole("application", { name: "Drawing pad" });
  for (const key of ["Space", "ArrowDown", "ArrowDown", "ArrowDown", "Enter"]) await pad.press(key);
  await expect(scene(page, "answer")).toContainText(/reads it as \d/);
  await notes.keyboard.press("PageDown");
  await expect(notes.getByRole("heading")).toHaveText("2/6 The agents disagree");
  await notes.close();
  await expect(button(page, "Notes")).toHaveAttribute("aria-pressed", "false");
  // This scene is paused, so the run that is left shows the very moment at which the demo resumes.
  await page.keyboard.press("Escape");
  await button(page, "Resume the demo").press("Enter");
  await pass(page, "propose", "weigh");
  await expect(scene(page, "contest")).toContainText("Fast answers: 6 against.");
  // The presenter rewinds to answer a question. The second time, they also crash the leader there.
  await page.getByRole("slider", { name: "Timeline position" }).click({ position: { x: 30, y: 10 } });
  await expect(scene(page, "contest")).toContainText("You have rewound");
  await page.keyboard.press("ArrowRight");
  await expect(scene(page, "contest")).toContainText("Fast answers: 6 against.");
  await seek(page, 1.5);
  await button(page, "Crash the leader").click();
  await expect(page).toHaveURL(/:kill:n\d/);
  await page.keyboard.press("ArrowRight");
  await expect(scene(page, "contest")).toContainText("Fast answers: 6 against.");
  await expect(page).not.toHaveURL(/:kill:n\d/);
  await pass(page, "contest", "surge");
  await expect(scene(page, "overload")).toContainText("Now 1");

  await page.keyboard.press("Escape");
  await expect(page.getByRole("navigation", { name: "Pages" })).toBeVisible();
  await expect(button(page, "3-minute demo")).toBeFocused();
  await expect(button(page, "End the surge")).toBeVisible();

  await button(page, "3-minute demo").press("Enter");
  await button(page, "Resume at step 3").press("Enter");
  await expect(scene(page, "surge")).toBeVisible();
  await expect(button(page, "10× traffic")).toBeVisible();
  await pass(page, "surge");
  await expect(scene(page, "overload")).toContainText("Now 1");
  await expect(page).toHaveURL(/inference_batch_size/);
  await expect(button(page, "Resume the demo")).toHaveCount(0);

  await page.reload();
  await button(page, "3-minute demo").press("Enter");
  await expect(button(page, "Resume at step 3")).toBeVisible();
});

test("after the demo, the run that it replaced comes back with its interventions and branches", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 1);
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(page).toHaveURL(/:kill:n\d/);
  const before = await seek(page, 1.5);
  await page.keyboard.press("f");
  const branches = page.getByRole("button", { name: /^Branch: fork at .*, 2 in all/ });
  await expect(branches).toBeVisible();
  await page.getByRole("button", { name: "3-minute demo" }).click();
  await expect(page.locator(".demo-caption")).toContainText("Draw one digit");
  await expect(page).not.toHaveURL(/:kill:n\d/);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Back to my run" }).click();
  await expect(page).toHaveURL(/:kill:n\d/);
  await expect.poll(() => readRun(page)).toMatchObject({ nowUs: before.nowUs, hash: before.hash });
  await expect(branches).toBeVisible();
  await expect(page.getByRole("navigation", { name: "Pages" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Back to my run" })).toHaveCount(0);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  /** The texts that do not fit into their elements. */
  const overflowing = (page: Page, selector: string): Promise<unknown[]> =>
    page
      .locator(selector)
      .evaluateAll((all) => all.flatMap((one) => (one.scrollWidth > one.clientWidth ? one.textContent : [])));

  test("a finger leaves no ring, labels fit, and the paused comparison has one result", async ({ page }) => {
    await startDemo(page);
    await page.locator(".demo").dispatchEvent("pointermove", { pointerType: "mouse" });
    await expect(page.locator(".pointer-ring")).toBeVisible();
    await page.locator(".demo").dispatchEvent("pointermove", { pointerType: "touch" });
    await expect(page.locator(".pointer-ring")).toBeHidden();
    await pass(page, "draw", "answer", "propose", "weigh", "contest", "surge", "overload", "trial");
    await expect(page.locator(".cluster-tally > b")).toContainText("everywhere?");
    expect(await overflowing(page, ".cluster-tally > b")).toEqual([]);
    await pass(page, "vote", "election", "decision");
    await expect(page.locator(".story-line > li")).toHaveCount(7);
    expect(await overflowing(page, ".story-line, .story-line > li")).toEqual([]);
    const results = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      new MutationObserver(() => {
        const text = document.querySelector(".objective-difference")?.textContent;
        if (text?.includes("with tuning,")) seen.add(text);
      }).observe(document.body, { subtree: true, childList: true, characterData: true });
      return seen;
    });
    await pass(page, "kept");
    await expect(scene(page, "untuned")).toContainText(/with tuning, .* without\./);
    await expect(page.getByText(/3000.ms/)).toHaveCount(0);
    await pass(page, "untuned", "force", "harm", "undone");
    await page.getByRole("button", { name: /^Rewind to/ }).tap();
    const note = page.locator(".transport .past-note > p");
    await expect(note).toContainText("in the past");
    expect((await note.boundingBox())?.height).toBeLessThan(24);
    expect(await overflowing(page, ".transport, .transport .past-note > p")).toEqual([]);
    await expect(button(page, "Try it yourself")).toBeVisible();
    expect(await overflowing(page, ".demo-ways .button")).toEqual([]);
    expect(await results.evaluate((seen) => [...seen])).toHaveLength(1);

    await button(page, "Explore this run").tap();
    await button(page, "Why?").first().tap();
    await expect(page.locator(".inspector-body > header + [aria-label='Why']")).toBeVisible();
  });
});
