// Where the menus lead: Events, Parameters, the editor, Search, Teach, the gallery and the course's first page.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { closePopover, openPopover, openTool } from "../helpers/menus.ts";
import { goTo, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const SMALL = "#/run/platform?set=nodes:3;agentsPerNode:1";

async function expectTenToolsAtMost(page: Page): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Tools" }).click();
  await expect(page.getByRole("menuitem", { name: /^Console/ })).toBeVisible();
  expect(await page.getByRole("menuitem").count()).toBeLessThanOrEqual(10);
  await page.keyboard.press("Escape");
}

test("Events draws a crash, lists its key events, and explains a sentence of the narration", async ({
  page,
}) => {
  await openPaused(page, `${SMALL}&do=3:kill:n2&t=8&lens=events`);
  const lanes = page.getByRole("region", { name: "Key events over time" });
  await expect(lanes.locator(".lane-incident")).toHaveCount(1);
  await expect(lanes).toContainText(/n\d leads term \d/);
  await expect(page.getByRole("region", { name: "Incidents and decisions" })).toContainText(/Incident.*n2/);
  expect(await axeFindings(page)).toEqual([]);
  await expectTenToolsAtMost(page);

  await page.getByRole("combobox", { name: "Source of events" }).selectOption("narration");
  await page
    .getByRole("list", { name: /^Narration so far/ })
    .getByRole("button", { name: /^Why\?/ })
    .first()
    .press("Enter");
  await expect(page.getByRole("complementary", { name: "Why it happened" })).toBeVisible();
  await page.getByRole("combobox", { name: "Source of events" }).selectOption("Narration");
  await lanes.getByRole("button", { name: "Your actions" }).press("Enter");
  await page
    .getByRole("list", { name: /^Key events/ })
    .getByRole("button", { name: /n2/ })
    .press("Enter");
  await waitForRun(page, (run) => run.nowUs === 3_000_000);
  await lanes.locator(".lane", { hasText: "Elections" }).locator(".lane-mark").first().click();
  await waitForRun(page, (run) => run.nowUs < 2_000_000);
});

test("released links to a list of Events, its key, and links without navigation still lead to the events", async ({
  page,
}) => {
  await openPaused(page, "#/run/two-halves?v=8&t=2&lens=events&show=tab:trace");
  await expect(page.getByRole("combobox", { name: "Source of events" })).toHaveValue("trace");
  await page.getByRole("button", { name: "History" }).press("Enter");
  await expect(page.getByRole("main").getByRole("list", { name: /^Narration so far/ })).toContainText(
    "leader",
  );
  await goTo(page, "Telemetry");
  await page.keyboard.press("6");
  await expect(page.getByRole("region", { name: "Key events over time" })).toBeVisible();

  await openPaused(page, "#/run/two-halves?v=8&t=3&lens=telemetry&lock=lens,tools");
  for (const name of [/^History/, /^Key events/]) {
    await page.getByRole("button", { name }).click();
    await expect(page.getByRole("dialog", { name })).toContainText("leader");
    await closePopover(page.getByRole("dialog", { name }));
  }
});

test("Parameters applies a feature, a parameter and the seed in one restart", async ({ page }) => {
  await openPaused(page, `${SMALL}&t=1`);
  const parameters = await openPopover(page, "Parameters");
  await parameters.locator("summary", { hasText: /^Features/ }).click();
  await parameters.getByRole("switch", { name: /^Federated/ }).press("Space");
  await parameters.getByLabel("Nodes", { exact: true }).fill("0");
  await parameters.getByLabel("Seed", { exact: true }).fill("7");
  await page.keyboard.press("Enter");
  await expect(parameters.getByLabel("Nodes", { exact: true })).toBeFocused();
  await parameters.getByLabel("Nodes", { exact: true }).fill("4");
  await page.keyboard.press("Enter");
  for (const part of [/with:federated/, /nodes:4/, /agentsPerNode:1/, /seed=7/])
    await expect(page).toHaveURL(part);
});

test("the Playground's Open menu leads to the TypeScript editor, whose run takes its place", async ({
  page,
}) => {
  await withoutTypeChecker(page);
  await openPaused(page, "#/run/supervision-basics?v=8&t=1");
  await page.getByRole("banner").getByRole("button", { name: "Playground" }).click();
  await expect(page.getByRole("main")).toContainText("Chat.Archive");
  await expectTenToolsAtMost(page);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await page.getByRole("menuitem", { name: /^TypeScript or Python/ }).click();
  const editor = page.getByRole("complementary", { name: "Code editor" });
  await expect(editor.getByRole("textbox", { name: "Code of gen-server.ts" })).toBeVisible();
  await editor.getByRole("button", { name: "Run", exact: true }).click();
  await waitForRun(page, (run) => run.scenario === "counter");
  await expect(page.locator(".playground")).toHaveCount(0);
  await expectTenToolsAtMost(page);
});

test("Search opens on places, Teach on presenting, and Help has the theme", async ({ page }) => {
  await openPaused(page, `${SMALL}&t=1`);
  const pages = await page.getByRole("navigation", { name: "Pages" }).getByRole("button").allInnerTexts();
  await page.keyboard.press("Control+k");
  const places = [...pages, "Scenario gallery", "Course", "Playground", "Labs", "3-minute demo", "Manual"];
  for (const [at, place] of places.entries())
    await expect(page.locator(".palette-text").nth(at)).toHaveText(new RegExp(`^${place}`));
  await page.keyboard.press("Escape");

  await openTool(page, "Help");
  await page.getByRole("combobox", { name: "Theme" }).selectOption("Dark");
  await page.keyboard.press("Escape");
  await page.reload();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await waitForRun(page, (run) => run.nowUs === 1_000_000);

  await page.keyboard.press("e");
  const teach = page.getByRole("complementary", { name: "Teach" });
  await expect(teach.getByRole("tab")).toHaveText(["Present", "Quiz", "Live"]);
  expect(await axeFindings(page)).toEqual([]);
  await teach.getByRole("button", { name: /^SVG/ }).press("Enter");
  await expect(page.getByRole("dialog", { name: "Save as SVG" })).toBeVisible();
  await closePopover(page.getByRole("dialog", { name: "Save as SVG" }));
  await teach.getByRole("button", { name: "Presentation mode" }).press("Enter");
  await expect(page.locator("html")).toHaveAttribute("data-frame", "present");
});

test("the gallery's cards fill their rows, and a variant opens from its card", async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?v=8&t=1");
  await page.getByRole("button", { name: /^Scenario: / }).click();
  const gaps = await page
    .locator(".scenario-choice")
    .evaluateAll((cards) => cards.map((card) => (card.parentElement?.clientHeight ?? 0) - card.clientHeight));
  expect(new Set(gaps)).toEqual(new Set([0]));
  expect(await axeFindings(page)).toEqual([]);
  await page
    .getByRole("group", { name: /^Variants of Supervision/ })
    .getByRole("button")
    .press("Enter");
  await page.getByRole("menuitem", { name: /^Supervised and unsupervised/ }).press("Enter");
  await waitForRun(page, (run) => run.scenario === "who-noticed");
  await expect(page).toHaveURL(/who-noticed/);
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

test("the course's first page lists each chapter once, with a picture, in the product's typeface", async ({
  page,
}) => {
  await page.goto("./#/course");
  await expect(page.getByRole("link", { name: /Time and failure detection/ })).toHaveCount(1);
  await expect(page.locator(".course-overview > li > img:visible")).toHaveCount(10);
  await expect(page.locator("p.chapter-prose")).toHaveCSS("font-family", /^Geist,.* sans-serif$/);
  expect(await axeFindings(page)).toEqual([]);
});
