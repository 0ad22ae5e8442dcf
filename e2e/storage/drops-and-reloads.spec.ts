/** The start of the page: files that are dropped during it, and the replay of a link. */

import { writeFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { dropPath } from "../helpers/drop.ts";
import { inPage, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const AT = { x: 600, y: 300 };
const JOURNAL = JSON.stringify({
  scenario: "bottleneck",
  seed: 7,
  untilUs: 1_000_000,
  inputs: [],
  journal: 1,
});
const notices = (page: Page) => page.getByRole("log", { name: "Notices" });

async function drop(
  page: Page,
  name: string,
  text: string,
  beforeStep?: (type: string) => Promise<void>,
): Promise<void> {
  const path = test.info().outputPath(name);
  writeFileSync(path, text);
  await dropPath(page, path, AT, beforeStep);
}

for (const [hash, name, text, shown] of [
  ["", "early.exs", "early = :bird", "early = :bird"],
  ["", "early.csv", `wingspan,kind\n${"1,a\n2,b\n".repeat(30)}`, "wingspan"],
  ["#/playground", "early.json", JOURNAL, "Journal replayed to t 1 s"],
] as const)
  for (const [part, scripts] of [
    ["app", /\.js$/],
    ["worker", /worker.*\.js$/],
  ] as const)
    test(`${name} opens if it is dropped before the ${part} has loaded`, async ({ page, context }) => {
      let release = (): void => undefined;
      const released = new Promise<void>((resolve) => {
        release = resolve;
      });
      await context.route(scripts, (route) => released.then(() => route.continue()));
      await page.goto(`./${hash}`, { waitUntil: "commit" });
      await expect(page.locator(part === "app" ? "#still" : "#root .shell")).toBeVisible();
      await drop(page, name, text);
      release();
      await expect(page.locator("#still")).toHaveCount(0);
      await expect(page.locator("#root")).toContainText(shown);
    });

for (const step of ["dragOver", "drop"])
  test(`a file opens if the page under it is replaced just before ${step}`, async ({ page }) => {
    await openPage(page, "#/run/bottleneck?v=8&t=1");
    await drop(page, "late.exs", "late = :bird", async (type) => {
      if (type !== step) return;
      await inPage(page, "uiStore.setState({ course: {} })");
      await expect(page.locator(".course")).toBeVisible();
    });
    await expect(page.locator("#root")).toContainText("late = :bird");
  });

for (const screen of ["labs", "course"])
  test(`a journal that is dropped on the ${screen} opens, and a damaged one says why not`, async ({
    page,
  }) => {
    await page.goto(`./#/${screen}`);
    await expect(page.locator(`.${screen}`)).toBeVisible();
    await drop(page, "cut.journal.json", JOURNAL.slice(0, 30));
    await expect(notices(page)).toContainText("this is not a journal: the file is not JSON");
    await drop(page, "run.txt", JOURNAL);
    await expect(notices(page)).toContainText("Journal replayed to t 1 s");
    await expect(page.locator(`.${screen}`)).toHaveCount(0);
  });

const progress = (page: Page) => page.getByRole("progressbar", { name: "Replay" });

test("a link's replay shows its progress and no story, and Start again can be undone", async ({ page }) => {
  await page.goto("./#/run/platform?v=8&t=3000&do=1:kill:n3");
  await page.waitForFunction(
    () => Number(window.mabeam?.runStore.getState().assigns.run?.nowUs) > 30_000_000,
  );
  await expect(progress(page)).not.toHaveAttribute("value", "0");
  await expect(page.getByRole("main")).toHaveText(/Replaying this run to t\s3000\.000\ssStart again$/);
  await expect(page.locator(".narration-sentence")).toHaveText("");
  await expect(page.locator("#root")).not.toContainText("n3");
  await page.getByRole("button", { name: "Start again" }).press("Enter");
  await waitForRun(page, ({ playing, seekPercent }) => playing && seekPercent === null);
  await expect(page).not.toHaveURL(/kill:n3/);
  await notices(page).getByRole("button", { name: "Undo" }).press("Enter");
  await expect(progress(page)).toBeVisible();
  await expect(page).toHaveURL(/t=3000&do=1:kill:n3/);
});

test("the story of a link's moment follows the progress", async ({ page }) => {
  await page.goto("./#/run/platform?v=8&t=20&do=1:kill:n3");
  await expect(progress(page)).toBeVisible();
  await waitForRun(page, ({ nowUs }) => nowUs === 20_000_000);
  await expect(progress(page)).toBeHidden();
  await expect(page.getByRole("main")).toContainText("n3");
});
