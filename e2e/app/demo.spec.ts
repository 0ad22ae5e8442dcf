// The 3-minute demo, from its one button to the ways to go on: once by doing what it asks, and once with keys only.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openPage, readRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advanceUntil, holdRuns, openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const scene = (page: Page, id: string) => page.locator(`.demo[data-scene="${id}"] .demo-caption`);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Only an action or a key then ends a scene, so the test does not depend on the machine's speed. */
async function startDemo(page: Page): Promise<void> {
  await openPage(page, "#/run/supervision-basics?v=8&t=0.1");
  await button(page, "3-minute demo").press("Enter");
  await button(page, "Take over").press("Enter");
  await expect(scene(page, "alone")).toContainText("learn to read handwriting");
}

const cards = (page: Page) => page.getByRole("list", { name: "What happened" });

/** The scene's subject has nearly the whole width, the page reaches down to the timeline, and no other card stands beside it. */
async function expectSubject(page: Page, id: string, selector: string): Promise<void> {
  await expect(scene(page, id)).toBeVisible();
  await expect.poll(async () => (await page.locator(selector).boundingBox())?.width).toBeGreaterThan(1_150);
  expect((await page.getByRole("main").boundingBox())?.height).toBeGreaterThan(500);
  await expect(page.locator(".transport")).toBeInViewport({ ratio: 0.99 });
  expect(await page.locator(".part-card:visible").count()).toBeLessThanOrEqual(1);
}

/** Presses Page Down in each of these scenes. */
async function pass(page: Page, ...ids: string[]): Promise<void> {
  for (const id of ids) {
    await expect(scene(page, id)).toBeVisible();
    await page.keyboard.press("PageDown");
  }
}

test("doing what each caption asks advances the demo, with one large subject in each scene", {
  tag: "@gate",
}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await startDemo(page);
  await expectSubject(page, "alone", ".agents-team");
  await button(page, "Start sharing").click();
  await expect(page.getByRole("list", { name: "What sharing does" })).toContainText(
    /Now an agent reads [6-9]/,
  );
  await pass(page, "team");
  await expect(scene(page, "draw")).toContainText("Draw one digit");
  const { x = 0, y = 0, width = 0 } = (await page.getByRole("application").boundingBox()) ?? {};
  expect(width).toBeGreaterThan(280);
  await page.mouse.move(x + 0.25 * width, y + 0.15 * width);
  await page.mouse.down();
  await page.mouse.move(x + 0.75 * width, y + 0.15 * width, { steps: 3 });
  await page.mouse.move(x + 0.42 * width, y + 0.85 * width, { steps: 3 });
  await page.mouse.up();
  await expectSubject(page, "answer", '[aria-label="Draw a digit"]');
  await expect(page.getByRole("status", { name: "Prediction" })).toHaveText("7");
  await pass(page, "answer");
  await expectSubject(page, "kill", ".cluster-card");
  await button(page, "Kill an agent").click();
  await expectSubject(page, "supervisor", ".supervisors-live > :first-child");
  await expect(cards(page)).toContainText("supervisor");
  await pass(page, "supervisor");
  await expectSubject(page, "registry", ".name-lookup");
  await expect(cards(page)).toContainText("Others find it again");
  await pass(page, "registry");
  await expectSubject(page, "roadmap", ".roadmap");
  await expect(page.locator(".roadmap")).toContainText("stays dead");
  await pass(page, "roadmap");
  await button(page, "Propose 16").click();
  await pass(page, "weigh");
  await expectSubject(page, "contest", ".decisions-frame");
  await expect(page.locator(".decisions-frame")).toContainText(/4.for, 6.against/);
  await pass(page, "contest");
  await button(page, "10× traffic").click();
  await pass(page, "overload", "trial");

  await expect(scene(page, "vote")).toContainText("Time is stopped");
  const leader = (await readRun(page))?.leader;
  expect(await axeFindings(page)).toEqual([]);
  await button(page, "Crash the leader").click();
  await pass(page, "election");
  await expectSubject(page, "log", ".decision-log");
  await expect(cards(page)).toContainText(new RegExp(`${leader} crashed during a vote.*The vote survived`));
  await pass(page, "log");
  await expectSubject(page, "recovery", '.part-card[aria-label="Requests a second"]');
  await pass(page, "recovery");
  await expectSubject(page, "reason", ".decisions-frame");
  await expect(scene(page, "reason")).toContainText(/^Why \d+ now/);
  await pass(page, "reason");
  await button(page, "End the surge").click();
  await expect(scene(page, "again")).toContainText("pre-approved");
  await button(page, "10× traffic").click();
  await expectSubject(page, "reflex", '.part-card[aria-label="Requests a second"]');
  await expect(scene(page, "reflex")).toContainText("No trial or vote");
  await pass(page, "reflex");

  await expectSubject(page, "rewind", ".board-rows");
  const latestUs = (await readRun(page))?.nowUs ?? 0;
  await page.getByRole("slider", { name: "Moment to read" }).click();
  await expectSubject(page, "past", ".cluster-card");
  expect((await readRun(page))?.nowUs).toBeLessThan(latestUs);
  await pass(page, "past");
  await expect(scene(page, "day")).toContainText("all day");
  await pass(page, "day");
  await expect
    .poll(() => readRun(page), { timeout: 180_000 })
    .toMatchObject({ nowUs: 80_000_000, playing: false });
  await expect(page.locator(".tuning-intro > p")).toHaveText(
    /^No fixed batch size suits this day. The agents lost \d+% fewer requests/,
  );
  await expect(page.locator(".demo-ways .button")).toHaveText(["Try it yourself", "Explore this day"]);
  expect(await axeFindings(page)).toEqual([]);
  // The visitor's line keeps the arrows, and a remote's page key still goes back.
  const ownTotal = page.locator('[data-run="chosen"] dd');
  await expect(ownTotal).toBeHidden();
  await page.locator(".tuning-plot").getByRole("slider").press("ArrowUp");
  await expect(ownTotal).toHaveText(/\d/);
  await page.keyboard.press("PageUp");
  await pass(page, "day");
  await button(page, "Try it yourself").click();
  await expect(page.locator(".cluster-card")).toBeVisible();
  await expect(page).not.toHaveURL(/:kill:n\d/);
});

test("with keys only, a digit is drawn, the notes follow, and Escape leaves the run as it is until the demo resumes", {
  tag: "@gate",
}, async ({ page }) => {
  // The vote depends on the moment of the proposal, so only seeks and skipped scenes may move the run.
  await holdRuns(page);
  await startDemo(page);
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toContainText(/Page Down.*Speaker notes/);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await pass(page, "alone", "team");
  await expect(notes.getByText("Ask someone to draw")).toBeVisible();
  await expect(page.getByText("Ask someone to draw")).toHaveCount(0);
  const pad = page.getByRole("application", { name: "Drawing pad" });
  for (const key of ["Space", "ArrowDown", "ArrowDown", "ArrowDown", "Enter"]) await pad.press(key);
  await expect(scene(page, "answer")).toBeVisible();
  await advanceUntil(page.getByRole("status", { name: "Prediction" }), { text: /\d/ });
  await notes.keyboard.press("PageDown");
  await expect(notes.getByRole("heading")).toHaveText("3/9 Kill an agent");
  await notes.close();
  await expect(button(page, "Notes")).toHaveAttribute("aria-pressed", "false");
  // This scene is paused, so the run that is left shows the very moment at which the demo resumes.
  await page.keyboard.press("Escape");
  await button(page, "Resume the demo").press("Enter");
  await pass(page, "kill", "supervisor", "registry", "roadmap", "propose", "weigh");
  await expect(scene(page, "contest")).toContainText("The agents disagree");
  const caption = await scene(page, "contest").innerText();
  // The presenter rewinds to answer a question. The second time, they also crash a node there.
  await page.getByRole("slider", { name: "Timeline position" }).click({ position: { x: 30, y: 10 } });
  await expect(scene(page, "contest")).toContainText("You have rewound");
  await page.keyboard.press("ArrowRight");
  await expect(scene(page, "contest")).toContainText(caption);
  await seek(page, 1.5);
  await page.evaluate(() => window.mabeam?.session.act({ kind: "crash_node", target: "n1" }));
  await expect(page).toHaveURL(/:kill:n\d/);
  await page.keyboard.press("ArrowRight");
  await expect(scene(page, "contest")).toContainText(caption);
  await expect(page).not.toHaveURL(/:kill:n\d/);
  await pass(page, "contest", "surge");
  await expect(scene(page, "overload")).toContainText("A full queue");

  await page.keyboard.press("Escape");
  await expect(page.getByRole("navigation", { name: "Pages" })).toBeVisible();
  await expect(button(page, "3-minute demo")).toBeFocused();
  await expect(button(page, "End the surge")).toBeVisible();

  await button(page, "3-minute demo").press("Enter");
  await button(page, "Resume at step 5").press("Enter");
  await expect(scene(page, "surge")).toBeVisible();
  await expect(button(page, "10× traffic")).toBeVisible();
  await pass(page, "surge");
  await expect(scene(page, "overload")).toContainText("A full queue");
  await expect(page).toHaveURL(/inference_batch_size/);
  await expect(button(page, "Resume the demo")).toHaveCount(0);

  await page.reload();
  await button(page, "3-minute demo").press("Enter");
  await expect(button(page, "Resume at step 5")).toBeVisible();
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
  await expect(page.locator(".demo-caption")).toContainText("learn to read handwriting");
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

  test("a finger leaves no ring, and labels fit", async ({ page }) => {
    await startDemo(page);
    await page.locator(".demo").dispatchEvent("pointermove", { pointerType: "mouse" });
    await expect(page.locator(".pointer-ring")).toBeVisible();
    await page.locator(".demo").dispatchEvent("pointermove", { pointerType: "touch" });
    await expect(page.locator(".pointer-ring")).toBeHidden();
    await pass(
      page,
      "alone",
      "team",
      "draw",
      "answer",
      "kill",
      "supervisor",
      "registry",
      "roadmap",
      "propose",
      "weigh",
    );
    await pass(page, "contest");
    await pass(page, "surge", "overload", "trial", "vote", "election", "log");
    await expect(scene(page, "recovery")).toBeVisible();
    expect(await overflowing(page, ".demo .button")).toEqual([]);
    await pass(page, "recovery", "reason");
    await button(page, "Rewind").tap();
    const note = page.locator(".transport .past-note > p");
    await expect(note).toContainText("in the past");
    expect((await note.boundingBox())?.height).toBeLessThan(24);
    expect(await overflowing(page, ".transport, .transport .past-note > p")).toEqual([]);
    await pass(page, "past");
    await expect(scene(page, "day")).toContainText("a whole day");
    await pass(page, "day");
    await expect(page.locator(".tuning-intro")).toBeInViewport();
    await expect(button(page, "Try it yourself")).toBeVisible();
    expect(await overflowing(page, ".demo-ways .button")).toEqual([]);

    await button(page, "Explore this day").tap();
    await expect(page.locator(".tuning-evidence")).toBeVisible();
  });
});

test("Space presses no button that was clicked, and starts no scene that stops time", async ({ page }) => {
  await holdRuns(page);
  await openPage(page, "#/run/supervision-basics?v=8&t=0.1");
  await button(page, "3-minute demo").click();
  await button(page, "Take over").click();
  await expect(scene(page, "alone")).toContainText("learn to read handwriting");
  const plays = await page.evaluate(() => window.heldRun.plays);
  await page.keyboard.press("Space");
  await expect(page.locator(".demo")).toBeFocused();
  await expect(button(page, "Run by itself")).toBeVisible();
  expect(await page.evaluate(() => window.heldRun.plays)).toBe(plays);
  await button(page, "Run by itself").press("Space");
  await expect(button(page, "Take over")).toBeFocused();
});
