/** Links, result codes and local storage of the released version still open whole. See the README of the fixtures. */

import { readFileSync } from "node:fs";
import { expect, type Page, test } from "playwright/test";
import { ENGINE_VERSION } from "../src/engine/world/engine.ts";
import { openPage } from "./page.ts";

interface ReleasedLink {
  readonly name: string;
  readonly link: string;
  readonly mustShow: {
    readonly outcome: string | null;
    readonly lensRailVisible: boolean;
    readonly notices: readonly string[];
    readonly texts: readonly string[];
  };
  readonly engine4Only: object;
}

/** Today's wording of a text in the fixtures. Add a row when a text is reworded; the fixtures never change. */
const LATER_WORDING: Readonly<Record<string, string>> = {
  "Go on: Two halves of a cluster": "Continue: Raft under a network partition",
  Lenses: "Pages",
  "Or from a link you gave to a class": "Or import a class link",
  "Take over": "Import",
  "Student by student": "Answers by student",
  "Who else has to go": "Which siblings restart with it",
};

const worded = (released: string): string => LATER_WORDING[released] ?? released;

function readReleased<T>(file: string): T {
  return JSON.parse(readFileSync(new URL(`../fixtures/released/0e92253/${file}`, import.meta.url), "utf8"));
}

/** What the page shows, in the shape of `mustShow`. Sentences are only counted, because they may be reworded. */
function readShown(page: Page): Promise<object> {
  return page.evaluate(() => {
    const { run, timeline } = window.mabeam?.runStore.getState().assigns ?? {};
    const { lens, selection, display, lesson, notices } = window.mabeam?.uiStore.getState() ?? {};
    return {
      ...run,
      ...{ lens, selection, display, lesson },
      inputs: timeline?.inputs.map(({ atUs, action }) => ({
        atUs,
        action,
      })),
      hasOutcome: run?.outcome !== null,
      noticeCount: notices?.length,
    };
  });
}

for (const { name, link, mustShow, engine4Only } of readReleased<ReleasedLink[]>("links.json")) {
  test(`a released link opens: ${name}`, async ({ page }) => {
    const { outcome, lensRailVisible, notices, texts, ...state } = mustShow;
    const linkEngine = /[?&]v=(\d+)/.exec(link)?.[1] ?? ENGINE_VERSION;
    await openPage(page, link);
    await expect
      .poll(() => readShown(page), { timeout: 45_000 })
      .toMatchObject({
        ...state,
        ...(ENGINE_VERSION === "4" ? engine4Only : {}),
        hasOutcome: outcome !== null,
        // The only notice allowed is the one about another engine version.
        noticeCount: linkEngine === ENGINE_VERSION ? notices.length : 1,
      });
    await expect(page.getByRole("navigation", { name: worded("Lenses") })).toBeVisible({
      visible: lensRailVisible,
    });
    for (const text of texts) await expect(page.getByText(worded(text)).first()).toBeVisible();
  });
}

const codes = readReleased<{
  classLink: string;
  codes: { line: string }[];
  teacherSees: string;
  copyForASpreadsheet: string;
}>("result-codes.json");

const PAUSED_RUN = "#/run/partition-3-2?t=0.1";

test("released result codes give the same answers", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, PAUSED_RUN);
  await page.keyboard.press("e");
  const panel = page.getByRole("complementary", { name: worded("Teach") });
  await panel.getByLabel(worded("Or from a link you gave to a class")).fill(codes.classLink);
  await panel.getByRole("button", { name: worded("Take over") }).click();
  await expect(panel.getByLabel(worded("Title"))).toHaveValue("Zwei Hälften");
  await panel.getByRole("tab", { name: worded("Answers") }).click();
  await panel.getByRole("textbox").fill(codes.codes.map(({ line }) => line).join("\n"));
  await expect(panel.getByText(worded(codes.teacherSees))).toBeVisible();
  await panel.getByText(worded("Student by student")).click();
  await panel.getByRole("button", { name: worded("Copy for a spreadsheet") }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe(codes.copyForASpreadsheet);
});

test("released local storage is read", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.addInitScript((stored) => {
    for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value);
  }, readReleased<Record<string, string>>("local-storage.json"));
  await openPage(page, PAUSED_RUN);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "light");
  await page.keyboard.press("e");
  await page.getByRole("tab", { name: worded("Answers") }).click();
  await expect(page.getByText(worded(codes.teacherSees))).toBeVisible();
  await page.keyboard.press("Escape");
  await page.keyboard.press("l");
  await expect(page.getByRole("button", { name: worded("Go on: Two halves of a cluster") })).toBeVisible();
});
