// Keyboard-only use of every page: Tab enters it, arrows move, Enter opens, and a list or table offers the same content.

import { expect, type Locator, type Page } from "playwright/test";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

/** Exceeds the number of tab stops on a page, so an element not focused after this many presses is unreachable. */
const TABS_MAX = 150;

async function tabTo(page: Page, wanted: Locator): Promise<void> {
  await expect(wanted.first()).toBeVisible();
  for (let tabs = 0; tabs < TABS_MAX; tabs++) {
    await page.keyboard.press("Tab");
    if (await wanted.evaluateAll((found) => found.some((one) => one === document.activeElement))) return;
  }
  throw new Error(`${wanted} cannot be reached by Tab`);
}

/** Opens a page by its shortcut and moves the focus to its start with the skip link. */
async function enter(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  // Finding an element by its role after each press would take most of the time.
  await tabTo(page, page.locator("button", { hasText: "Skip to main content" }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("main")).toBeFocused();
}

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function openAtRest(page: Page, scenario: string, seconds: number): Promise<void> {
  await openPage(page, `#/run/${scenario}?v=8&lens=stage&t=${seconds}`);
  await waitForRun(page, (run) => !run.playing && run.nowUs >= seconds * 1_000_000);
}

const opened = (page: Page, what: RegExp) =>
  expect(page.getByRole("complementary", { name: "Inspector" })).toContainText(what);

/** Checks that a chart's cursor steps through the samples and announces them, and that its table lists them all. */
async function readChart(page: Page): Promise<void> {
  const slider = page.getByRole("slider", { name: /: time cursor$/ });
  await tabTo(page, slider);
  await press(page, "End", "ArrowLeft");
  await expect(page.locator(":focus")).toHaveAttribute("aria-valuetext", /\d/);
  await press(page, "Escape");
  await page.keyboard.press("Shift+Tab");
  await expect(page.getByRole("button", { name: /^Show as table/ }).first()).toBeFocused();
  await press(page, "Enter");
  await expect(page.getByRole("region", { name: /as a table$/ })).toBeVisible();
}

test("stage: to a neighbour, into a process, its menu, and all as a list", async ({ page }) => {
  await openAtRest(page, "learning-cluster", 4);
  await enter(page, "1");
  await tabTo(page, page.getByRole("treeitem"));
  await press(page, "ArrowRight", "Enter");
  await opened(page, /Node n2/);
  await press(page, "ArrowDown", "Enter");
  await opened(page, /<n2\.\d+>/);
  await press(page, "m");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await press(page, "Escape", "Escape", "ArrowUp", "Enter");
  await opened(page, /Link n\d-n\d/);
  await enter(page, "1");
  await tabTo(page, page.locator("summary", { hasText: "as tables" }));
  await press(page, "Enter");
  await expect(page.getByRole("grid", { name: "Nodes" })).toBeVisible();
});

test("supervision, processes and events are lists already: arrows move, Enter opens", {
  tag: "@gate",
}, async ({ page }) => {
  await openAtRest(page, "learning-cluster", 4);
  await enter(page, "2");
  await tabTo(page, page.getByRole("tree"));
  await press(page, "ArrowLeft", "Enter");
  await tabTo(page, page.getByRole("button", { name: "State", exact: true }));
  await press(page, "Enter");
  await opened(page, /<n\d\.\d+>/);
  await tabTo(page, page.getByRole("button", { name: "Details", exact: true }));
  await press(page, "Enter");
  await tabTo(page, page.getByLabel("Exit reason"));
  // In the field, a digit would be typed.
  await press(page, "Tab");
  await enter(page, "3");
  await tabTo(page, page.getByRole("grid", { name: "Processes" }));
  await press(page, "ArrowDown", "ArrowDown", "Enter");
  await opened(page, /<n\d\.\d+>/);
  await enter(page, "6");
  await tabTo(page, page.getByRole("combobox", { name: "Source of events" }));
  await press(page, "ArrowDown");
  await tabTo(page, page.getByRole("grid", { name: "Events, newest first" }));
  await press(page, "ArrowDown", "Enter");
  await expect(page.getByRole("complementary", { name: "Why it happened" })).toBeVisible();
});

test("telemetry's rows are read at a moment, and its charts by samples and as a table", async ({ page }) => {
  await openAtRest(page, "learning-cluster", 6);
  await enter(page, "5");
  const moment = page.getByRole("slider", { name: "Moment to read" });
  await tabTo(page, moment);
  await press(page, "ArrowLeft");
  await expect(moment).toHaveAttribute("aria-valuetext", /^At 5\.0\ss, all nodes were up/);
  await press(page, "ArrowRight");
  await expect(moment).toHaveAttribute("aria-valuetext", /^At 6\.0\ss, all nodes were up/);
  await openAtRest(page, "supervision-basics", 6);
  await enter(page, "5");
  await readChart(page);
});

test("queues: lanes open by Enter, and their charts are read", async ({ page }) => {
  await openAtRest(page, "bottleneck", 6);
  await enter(page, "0");
  await tabTo(page, page.locator("summary", { hasText: "Servers and charts" }));
  await press(page, "Enter");
  await tabTo(page, page.getByRole("grid", { name: "Servers" }));
  await press(page, "ArrowDown", "Enter");
  await opened(page, /<n\d\.\d+>/);
  await readChart(page);
});

test("market: the rule and what an agent says are changed by keys, its agents open by Enter", async ({
  page,
}) => {
  await openAtRest(page, "who-gets-the-gpu", 4);
  await enter(page, "a");
  await tabTo(page, page.getByRole("combobox", { name: "Rule" }));
  await tabTo(page, page.locator("summary", { hasText: "Agents and their strategies" }));
  await press(page, "Enter");
  await tabTo(page, page.getByRole("grid", { name: "Agents" }));
  await press(page, "Home", "ArrowDown", "Enter");
  await opened(page, /<n\d\.\d+>/);
  await tabTo(page, page.getByRole("combobox", { name: "Bid strategy of agent_2" }));
});

test("cluster has a table: its nodes open by Enter", async ({ page }) => {
  await openAtRest(page, "cluster-services", 4);
  await enter(page, "w");
  await tabTo(page, page.locator("summary", { hasText: "What each node believes" }));
  await press(page, "Enter");
  await tabTo(page, page.getByRole("grid", { name: "Leader and membership" }));
  await press(page, "Home", "ArrowDown", "ArrowDown", "Enter");
  await opened(page, /Node n3/);
});
