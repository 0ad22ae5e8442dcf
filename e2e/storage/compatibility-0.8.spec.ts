/** The measurements, own chapters, quizzes and rules that 0.8.0 stored still open whole. */

import { expect, type Page } from "playwright/test";
import { chooseFromMenu, openQuiz } from "../helpers/menus.ts";
import { openDetails, openPage } from "../helpers/page.ts";
import {
  type CourseLink,
  openAfterPress,
  pathOf,
  presetDatabase,
  presetLocalStorage,
  readReleased,
  worded,
} from "../helpers/released.ts";
import { test } from "../helpers/test.ts";

const RELEASE = "238098603";
const PAUSED_RUN = "#/run/partition-3-2?t=0.1";

/** Opens the item of Saved work that has all these texts. */
async function openSaved(page: Page, ...texts: (string | RegExp)[]): Promise<void> {
  await chooseFromMenu(page, "Share", /^Saved work/);
  const items = page.getByRole("dialog", { name: worded("Saved work") }).getByRole("group");
  const item = texts.reduce((found, hasText) => found.filter({ hasText }), items);
  await item.getByRole("button", { name: worded("Open") }).click();
}

test.describe("the database of 0.8.0", () => {
  test.beforeEach(async ({ page }) => {
    await presetDatabase(page, readReleased(`${RELEASE}/indexed-db.json`));
    await openPage(page, PAUSED_RUN);
  });

  test("has its sweeps and its search, with their runs", { tag: "@gate" }, async ({ page }) => {
    await chooseFromMenu(page, "Share", /^Saved work/);
    const saved = page.getByRole("dialog", { name: worded("Saved work") });
    await expect(saved.getByRole("group").getByRole("button", { name: worded("Open") })).toHaveCount(14);
    await page.keyboard.press("Escape");

    const allowCode = () => page.getByRole("button", { name: worded("Run this code") }).click();
    await openSaved(page, "14 runs of 2 s");
    await expect(page.locator(".sweep-plot [data-dot]")).toHaveCount(14);
    await openSaved(page, "3 runs of 3 s");
    await allowCode();
    await expect(page.locator(".sweep-plot [data-dot]")).toHaveCount(3);
    await openSaved(page, "30 runs of 4 s");
    await allowCode();
    await expect(page.locator(".advice-answer")).toContainText(/lanes.*3|3 lanes/);
    await expect(page.locator(".notice-problem")).toHaveCount(0);
  });

  test("has its multi-seed run and its seed search", async ({ page }) => {
    const panel = page.getByRole("complementary", { name: worded("Measure") });
    await openSaved(page, "10 seeds of 1 s");
    await expect(panel.getByText(worded("All runs (10)"))).toBeVisible();
    await openSaved(page, "Seed 5 fails, shrunk");
    await expect(panel.getByRole("region", { name: worded("Failing run") })).toContainText("5 of 10 inputs");
  });

  for (const [kind, scenario, seed, difference] of [
    ["features", "platform", 6, /security/i],
    ["branch", "bully-election", 8, /crash node n2\s+omitted\s+applied/],
    ["without_input", "platform", 7, /pause node n1/],
    ["bug", "supervision-basics", 4, /unlinks one child.*absent\s+present/],
    ["seed", "bottleneck", 2, /Seed\s*2\s*77/i],
    ["run", "bottleneck", 10, /Seed\s*10\s*9/i],
    ["parameter", "bottleneck", 1, /Service time.*\b3\b/],
  ] as const)
    test(`has its comparison by ${kind}`, { tag: kind === "features" ? ["@gate"] : [] }, async ({ page }) => {
      await openSaved(page, "Comparison", scenario, new RegExp(`Seed ${seed}(?!\\d)`));
      const panel = page.getByRole("main", { name: worded("Compare") });
      await expect(panel.getByText(/^Compared up to /)).toBeVisible();
      await expect(panel.getByRole("table").first()).toContainText(difference, { useInnerText: true });
    });
});

test("local storage of 0.8.0 is read", { tag: "@gate" }, async ({ page }) => {
  await presetLocalStorage(page, RELEASE);
  await openPage(page, "#/run/platform?t=0.1&lens=alerts");
  await openDetails(page, worded("Your own Prometheus rules"));
  await expect(page.getByLabel(worded("Prometheus rules as YAML"))).toHaveValue(/Grüße.*alert: Early/s);
  await expect(page.getByLabel(worded("Prometheus version"))).toHaveValue("3");

  await openQuiz(page);
  await page.getByRole("tab", { name: worded("Questions") }).click();
  await expect(page.getByRole("region", { name: worded("Earlier drafts") })).toContainText("Who is next?");
  await page.keyboard.press("Escape");

  await page.goto("./#/course/canteen");
  await expect(page.getByRole("radio", { name: "They wait" })).toBeChecked();
  await page.goto("./#/course/my-chapter-1fm58");
  await expect(page.getByText("A paragraph of mine.")).toBeVisible();
  const links = readReleased<(CourseLink & { needs?: string })[]>(`${RELEASE}/course-links.json`);
  for (const { link, texts } of links.filter(({ firstPress }) => firstPress === undefined)) {
    await page.goto(`./${link}`);
    for (const text of texts)
      await expect(page.getByText(text).filter({ visible: true }).first()).toBeVisible();
  }
  await expect(page.getByText(worded("Some saved work is damaged"))).toHaveCount(0);
});

test("the result codes of 0.8.0 tell “none of them” from a skipped question", async ({ page, context }) => {
  const quiz = readReleased<{ classLink: string; codes: { line: string }[]; copyForASpreadsheet: string }>(
    `${RELEASE}/result-codes.json`,
  );
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, PAUSED_RUN);
  await openQuiz(page);
  const panel = page.getByRole("complementary", { name: worded("Teach") });
  await panel.getByLabel(worded("Or import a quiz link")).fill(quiz.classLink);
  await panel.getByRole("button", { name: worded("Import") }).click();
  await expect(panel.getByLabel(worded("Title"))).toHaveValue(/^Who is next/);
  await panel.getByRole("tab", { name: worded("Answers") }).click();
  await panel.getByRole("textbox").fill(quiz.codes.map(({ line }) => line).join("\n"));
  await panel.getByText(worded("Answers by student")).click();
  await panel.getByRole("button", { name: worded("Copy for a spreadsheet") }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(quiz.copyForASpreadsheet);
});

test("the progress file of 0.8.0 adds the answers that were given", async ({ page }) => {
  const [{ link, firstPress }] = readReleased<[Required<CourseLink>]>(`${RELEASE}/course-links.json`);
  await openAfterPress(page, link, firstPress);
  await page.goto("./#/course");
  await page
    .getByLabel(worded("Progress file"))
    .setInputFiles(pathOf(`${RELEASE}/files/mabeam-progress.json`));
  await expect(page.locator(".notice-info")).toContainText(worded("The progress in the file was added"));
  for (const [chapter, answer] of [
    ["canteen", "They wait"],
    ["processes", "About half"],
    ["tuning", "Just as good"],
  ]) {
    await page.goto(`./#/course/${chapter}`);
    await expect(page.getByRole("radio", { name: answer, checked: true })).toBeVisible();
  }
});
