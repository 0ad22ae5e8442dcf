// The Supervisors page shows which siblings restart with a child, at what cost, and what happens after too many restarts.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "./axe.ts";
import { headless } from "./headless.ts";
import { openPage, waitForRun } from "./page.ts";
import { test } from "./test.ts";
import { advance, openPaused } from "./virtual-time.ts";

const NAVIGATION = "#/run/supervision-strategies?lens=supervision";
const row = (page: Page, id: string) => page.locator(`[data-row="n1/root/${id}"]`);
const part = (page: Page, name: string | RegExp) => page.getByRole("region", { name });

async function openTable(page: Page, query: string): Promise<void> {
  await openPaused(page, `${NAVIGATION}&${query}`);
  await page.getByLabel("View", { exact: true }).selectOption("Table");
}

/** Selects a row as a user would, by clicking its name. */
async function lookAt(page: Page, id: string): Promise<void> {
  await row(page, id).locator(".tree-label").click();
  await expect(page.locator(".detail-toggle b")).toHaveText(id.split("/").at(-1) ?? "");
}

test("foretells who goes down with b, then it comes to pass: rings, budget, story", async ({ page }) => {
  await openTable(page, "t=0.5");
  await lookAt(page, "one_for_all/b");
  for (const id of ["a", "b", "c"])
    await expect(row(page, `one_for_all/${id}`)).toContainText("would be: restarted");
  await expect(part(page, "If b exits now")).toContainText(
    "Exit of c and a: shut down by one_for_all.Restart of a, b and c",
  );
  await part(page, "If b exits now").getByRole("button", { name: "Kill b" }).click();
  await advance(page, 0.1);
  await expect(row(page, "one_for_all/b")).toContainText("1 restart, incarnation 2; 1 after its own exit");
  await expect(row(page, "one_for_all/a")).toContainText(
    "1 restart, incarnation 2; 1 caused by another exit",
  );
  await expect(row(page, "one_for_all")).toContainText("1 of 4 restarts used within 10 s");
  await expect(row(page, "one_for_all").locator(".budget-tick")).toHaveCount(1);
  const story = part(page, "Last crash");
  await expect(story).toContainText("Exit of b: killed from outside.");
  await expect(story).toContainText("Restart of a, b and c: by one_for_all");
  await expect(part(page, "Incarnations of b")).toContainText("killed");
  await story.getByRole("button", { name: /^Exit of c and a/ }).click();
  await expect(page.getByRole("heading", { name: "Why?", level: 2 })).toBeVisible();
});

test("a spent budget: the supervisor gives up with reason shutdown, and its own restarts it", async ({
  page,
}) => {
  await openTable(page, "t=0.1");
  await lookAt(page, "one_for_one/b");
  const exit = part(page, "If b exits now");
  for (let kill = 1; kill <= 4; kill++) {
    await exit.getByRole("button", { name: "Kill b" }).click();
    await advance(page, 0.1);
    await expect(row(page, "one_for_one")).toContainText(`${kill} of 4 restarts used`);
  }
  await expect(exit).toContainText(
    "Exit of one_for_one: restart limit exceeded (5 restarts in 10 s, 4 allowed)",
  );
  await expect(row(page, "one_for_one")).toContainText("would be: giving up, and restarted");
  await exit.getByRole("button", { name: "Kill b" }).click();
  await advance(page, 0.1);
  await expect(part(page, "Last crash")).toContainText("Exit of one_for_one: restart limit exceeded");
  await expect(part(page, "Last crash")).toContainText("Restart of one_for_one: by root");
  await lookAt(page, "one_for_one");
  await expect(part(page, "Restart intensity of one_for_one")).toContainText("gave up at restart 5 in 10 s");
});

test("keys alone: down to a transient child, another reason, and the run still replays exactly", async ({
  page,
}) => {
  await openTable(page, "t=1");
  await waitForRun(page, (run) => !run.playing);
  await page.locator('[role="row"][tabindex="0"]').focus();
  await page.keyboard.type("transient");
  await expect(page.locator(".detail-toggle b")).toHaveText("transient");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowRight");
  await expect(page.getByRole("radio", { name: "normal" })).toBeChecked();
  await expect(part(page, "If transient exits now")).toContainText("not restarted after exit reason normal");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Shift+ArrowRight");
  await expect(row(page, "restart_types/transient")).toContainText("stopped");
  const run = await waitForRun(page, (now) => now.nowUs >= 1_100_000 && !now.playing);
  const pid = "n1.23";
  await expect.poll(() => page.url()).toContain(`exit:${pid}=normal`);
  await expect.poll(() => page.url()).toContain("t=1.1");
  const journal = await page.evaluate(() => location.hash);
  await openPage(page, journal.replace(/lens=[a-z]+/, "lens=stage"));
  const again = await waitForRun(page, (now) => now.nowUs >= run.nowUs && !now.playing);
  expect(again.nowUs).toBe(run.nowUs);
  expect(again.events).toBe(run.events);
});

test("the page changes nothing: at 8 s the headless hash", async ({ page }) => {
  await openPage(page, `${NAVIGATION}&speed=max&until=8`);
  const run = await waitForRun(page, (now) => !now.playing && now.nowUs === 8_000_000);
  expect(run.hash).toBe(headless("run", "supervision-strategies", "--seed", "42", "--until", "8s")["hash"]);
});

for (const [room, size] of [
  ["wide", { width: 1440, height: 900 }],
  ["phone", { width: 390, height: 844 }],
] as const) {
  test(`axe finds nothing, in both themes, ${room}`, async ({ page }) => {
    await page.setViewportSize(size);
    await openPage(page, `${NAVIGATION}&t=6`);
    await waitForRun(page, (run) => !run.playing);
    await expect(page.getByRole("tree")).toBeVisible();
    expect(await axeFindingsInBothThemes(page)).toEqual([]);
    await page.getByLabel("View", { exact: true }).selectOption("Table");
    await page.locator(".detail-toggle").click();
    await expect(page.getByRole("radio", { name: "killed" })).toBeVisible();
    expect(await axeFindingsInBothThemes(page)).toEqual([]);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
  });
}
