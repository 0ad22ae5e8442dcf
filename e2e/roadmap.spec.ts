// The Roadmap page as a user meets it: the crash before and after, the criteria, stages of the open run, and the tour.

import { expect, type Page } from "playwright/test";
import { goTo, openDetails } from "./page.ts";
import { test } from "./test.ts";
import { advance, advanceUntil, openPaused } from "./virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

async function openRoadmap(page: Page): Promise<void> {
  await openPaused(page, "#/run/platform?seed=42&t=1&lens=roadmap");
}

const row = (page: Page, title: string) => page.getByRole("row").filter({ hasText: title });

test("a stage is rolled back and a flag switched while the system runs, and its tests follow", async ({
  page,
}) => {
  await openRoadmap(page);
  await openDetails(page, "Stage and feature flags");
  await page.getByRole("button", { name: /^Stage 1/ }).click();
  await advanceUntil(page.locator("[aria-current=step]"), { text: "Stage 1" });
  await page.getByText(/^Feature flags/).click();
  const flag = page.getByRole("checkbox", { name: /^Event-driven tests/ });
  await expect(flag).not.toBeChecked();
  await flag.click();
  await advance(page, 1);
  await expect(flag).toBeChecked();
  await expect(page.locator("[aria-current=step]")).toContainText("with flags switched");
  await goTo(page, "Roadmap", "Supervision debt");
  await page.getByRole("button", { name: "Run the suite" }).click();
  await advanceUntil(row(page, "Raft read, by event"), { stepSeconds: 2 });
});

test("it opens on the crash at both stages, the chart fills by itself, and a criterion opens its paired runs", async ({
  page,
}) => {
  await openRoadmap(page);
  const stage = (number: number) => page.getByRole("group", { name: `Stage ${number}` });
  await expect(stage(0)).toContainText("Does not recover");
  await expect(stage(4)).toContainText("Recovered in");
  await page.getByRole("slider", { name: "Time in both runs" }).press("Home");
  for (const number of [0, 4]) await expect(stage(number)).toContainText("Before the crash");
  // The replay passes through its states in real time, so a poll could miss one.
  const shown = await stage(4).evaluateHandle((group) => {
    const texts: string[] = [];
    const options = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(group.textContent)).observe(group, options);
    return texts;
  });
  await page.getByRole("button", { name: "Replay the crash" }).click();
  await expect.poll(() => shown.evaluate((texts) => texts.join())).toContain("Recovering");
  await openDetails(page, "Stages and their criteria");
  const chart = page.getByRole("region", { name: "What each phase fixed" });
  await expect(chart).toContainText("Stage 0: 0% of operations, not met. Stage 4: 100% of operations, met.");
  await openDetails(page, "All 39 criteria");
  await expect(row(page, "Backend delegation")).toContainText(/Not met: .*Met: 100%/);
  await page.getByRole("button", { name: "Comms supervised", exact: true }).click();
  await page.getByRole("checkbox", { name: /^comms_requests_not_sent/ }).check();
  await expect(row(page, "Comms supervised").locator("[data-label=After]")).toContainText(
    /Not met: .*with a seeded bug/,
  );
  await row(page, "Test isolation").getByRole("button", { name: "Compare" }).click();
  await expect(page.getByRole("region", { name: /^Run A/ })).toContainText("failed");
  await expect(page.getByRole("region", { name: "Run B" })).toContainText("passed");
  await expect(page.getByLabel("Change in B")).toHaveValue("parameter stage");
});

/** The words of each caption, and what the spotlight must show for them at stages 0 and 4. */
const SLIDES = [
  [/are orphans/, /without a supervisor.*all are supervised/],
  [/both got the name/, /Owners of the name2.*Owners of the name1/],
  [/nobody restarts it/, /Health monitors4 \/ 5.*Health monitors5 \/ 5/],
  [/cannot train/, /2 blocked.*10 \/ 10/],
  [/they stay dead/, /2 dead.*10 \/ 10/],
  [/these 8 criteria, stage 0 meets 0 and stage 4 meets 8/, /(not met.*, met.*){8}/],
] as const;

/** The text of the figures and rows that lie wholly in a hole of the spotlight, and on the screen. */
function litText(page: Page): Promise<string> {
  return page.evaluate(() => {
    const holes = [...document.querySelectorAll(".spotlight-rims rect")].map((one) =>
      one.getBoundingClientRect(),
    );
    const isLit = (element: Element): boolean => {
      const { left, top, right, bottom, width } = element.getBoundingClientRect();
      const isOnScreen = width > 0 && top >= 0 && bottom <= innerHeight && right <= innerWidth;
      return (
        isOnScreen &&
        holes.some(
          (hole) => hole.left <= left && hole.top <= top && hole.right >= right && hole.bottom >= bottom,
        )
      );
    };
    return [...document.querySelectorAll(".tour [data-figure], .tour .criteria-row")]
      .filter(isLit)
      .map((one) => one.textContent)
      .join(" ");
  });
}

test("each slide of the tour lights what its caption says, its link reopens it, and Escape ends it", async ({
  page,
}) => {
  await openRoadmap(page);
  await page.getByRole("button", { name: "Tour", exact: true }).click();
  const tour = page.getByRole("dialog", { name: "Tour" });
  for (const [at, [caption, lit]] of SLIDES.entries()) {
    await expect(tour.getByRole("paragraph")).toHaveText(caption);
    await expect.poll(() => litText(page)).toMatch(lit);
    await page.keyboard.press(at % 2 === 0 ? "ArrowRight" : "PageDown");
  }
  for (const key of ["PageUp", "ArrowLeft"]) await page.keyboard.press(key);
  await expect(page).toHaveURL(/slide=4/);
  await page.reload();
  await expect(tour).toContainText("4 / 6");
  await page.keyboard.press("Escape");
  await expect(tour).toHaveCount(0);
  await expect(page).not.toHaveURL(/slide=/);
});
