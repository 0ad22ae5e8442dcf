// The Supervisors page shows which siblings restart with a child, at what cost, and what happens after too many restarts.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { inPage, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

const NAVIGATION = "#/run/supervision-strategies?lens=supervision";
const row = (page: Page, name: string) => page.getByRole("treeitem", { name: new RegExp(`^${name}\\b`) });
const part = (page: Page, name: string | RegExp) => page.getByRole("region", { name });

/** Opens the details of a child of a supervisor below the root. */
async function openDetails(page: Page, supervisor: string, child: string): Promise<void> {
  await openPaused(page, `${NAVIGATION}&t=0.5`);
  const rows = "runStore.getState().assigns.supervision?.rows";
  const readPid = () => inPage(page, `${rows}["n1/root/${supervisor}/${child}"].pid`);
  await expect.poll(readPid).toBeTruthy();
  await inPage(page, `uiStore.setState({ selection: "${await readPid()}", inspectorOpen: false })`);
  await page.getByRole("button", { name: "Details", exact: true }).press("Enter");
}

test("foretells who goes down with b, then it comes to pass: intensity, story and incarnations", async ({
  page,
}) => {
  await openDetails(page, "one_for_all", "b");
  for (const name of ["a", "b", "c"]) await expect(row(page, name)).toContainText("would restart");
  await expect(part(page, "If b exits now")).toContainText(
    "Exit of c and a: shut down by one_for_all.Restart of a, b and c",
  );
  await page.getByRole("button", { name: "Exit b" }).click();
  await advance(page, 0.1);
  await expect(part(page, "Restart intensity of one_for_all")).toContainText(
    "1 of 4 restarts used within 10 s",
  );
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
  await openDetails(page, "one_for_one", "b");
  const [exit, intensity] = [part(page, "If b exits now"), part(page, "Restart intensity of one_for_one")];
  for (let kill = 1; kill <= 4; kill++) {
    await exit.getByRole("button", { name: "Exit b" }).click();
    await advance(page, 0.1);
    await expect(intensity).toContainText(`${kill} of 4 restarts used`);
  }
  await expect(exit).toContainText(
    "Exit of one_for_one: restart limit exceeded (5 restarts in 10 s, 4 allowed)",
  );
  await exit.getByRole("button", { name: "Exit b" }).click();
  await advance(page, 0.1);
  await expect(part(page, "Last crash")).toContainText("Exit of one_for_one: restart limit exceeded");
  await expect(part(page, "Last crash")).toContainText("Restart of one_for_one: by root");
  await expect(intensity).toContainText("gave up at restart 5 in 10 s");
});

test("a transient child exits with another reason, and the run still replays exactly", async ({ page }) => {
  await openDetails(page, "restart_types", "transient");
  await page.getByLabel("Exit reason").fill("normal");
  await expect(part(page, "If transient exits now")).toContainText("not restarted after exit reason normal");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await advance(page, 0.1);
  const run = await waitForRun(page, (now) => now.nowUs >= 600_000 && !now.playing);
  await expect(part(page, "If transient exits now")).toContainText("It is not running.");
  await expect.poll(() => page.url()).toMatch(/t=0\.6.*exit:n1\.23=normal/);
  const journal = await page.evaluate(() => location.hash);
  await openPage(page, journal.replace(/lens=[a-z]+/, "lens=stage"));
  const again = await waitForRun(page, (now) => now.nowUs >= run.nowUs && !now.playing);
  expect([again.nowUs, again.events]).toEqual([run.nowUs, run.events]);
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
    await page.getByRole("button", { name: "Details", exact: true }).click();
    await expect(page.getByLabel("Exit reason")).toBeVisible();
    expect(await axeFindingsInBothThemes(page)).toEqual([]);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
  });
}
