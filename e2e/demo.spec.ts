// The 3-minute demo, from its one button to the result, with the keys of a presenter's remote.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage, readRun, waitForRun } from "./page.ts";
import { openPaused, seek } from "./virtual-time.ts";

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "no-preference" });

test("a drawn digit is answered, the leader dies, and the same crash replays beside stage 0", async ({
  page,
}) => {
  await openPage(page, "#/run/supervision-basics?t=0.1");
  await page.getByRole("button", { name: "3-minute demo" }).click();
  const caption = page.locator(".demo-caption");
  await expect(caption).toContainText("Draw one digit");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByText("Ask someone to draw")).toBeVisible();
  await expect(page.getByText("Ask someone to draw")).toHaveCount(0);

  await page.getByRole("button", { name: "Sample", exact: true }).click();
  await expect(page.getByRole("button", { name: "Run by itself" })).toBeVisible();
  await notes.keyboard.press("PageDown");
  await expect(caption).toContainText(/reads it as \d/);
  await expect(notes.getByRole("heading")).toHaveText("2/6 The cluster learns");
  await notes.close();
  await expect(page.getByRole("button", { name: "Notes" })).toHaveAttribute("aria-pressed", "false");
  expect(await axeFindings(page)).toEqual([]);

  await page.keyboard.press("PageDown");
  const leader = (await readRun(page))?.leader;
  await page.keyboard.press("PageDown");
  await expect(page.getByText(/^Slow motion/)).toBeVisible();
  await expect(caption).toContainText(new RegExp(`${leader}, crashed.*Predictions keep coming`));
  await waitForRun(page, (run) => run.leader !== null && run.leader !== leader);

  await page.keyboard.press("PageDown");
  await expect(caption).toContainText(`before ${leader} crashes, with 10 of 10 agents`);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".demo-replay .topic-outcome")).toContainText(
    new RegExp(`${leader} crashes.*stage 0 they stay dead; at stage 4 they restart`),
  );

  await page.keyboard.press("Escape");
  await expect(page.getByRole("navigation", { name: "Pages" })).toBeVisible();
  await expect(page.getByRole("button", { name: "3-minute demo" })).toBeFocused();
  await expect(page).toHaveURL(new RegExp(`:kill:${leader}`));
});

test("after the demo, the run that it replaced comes back with its interventions and branches", async ({
  page,
}) => {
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
