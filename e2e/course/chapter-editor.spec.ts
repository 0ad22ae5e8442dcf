// A chapter that is written in the page: runs are added from the dashboard, edited, reordered, presented and downloaded.

import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const LEADERS = "#/run/gc-pause-leader?v=8&seed=42&lens=raft&t=5.0003";
const EVENTS = "#/run/supervision-basics?v=8&seed=42&lens=events&t=1&until=1.5&speed=1";

const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const slide = (page: Page): Locator => page.locator(".slide:not([inert])");
const markdown = (page: Page): Locator => page.getByRole("textbox", { name: "Markdown" });

async function add(page: Page, link: string, number: number): Promise<void> {
  await page.goto("about:blank");
  await openPage(page, link);
  await waitForRun(page, (run) => !run.playing && run.nowUs > 0 && run.seekPercent === null);
  await chooseFromMenu(page, "Share", /^Add to my chapter/);
  await expect(page.getByText(`Added figure ${number} to “My chapter”.`).first()).toBeVisible();
}

async function rewrite(page: Page, change: (text: string) => string): Promise<void> {
  await markdown(page).fill(change(await markdown(page).inputValue()));
}

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await file.path(), "utf8");
}

test("two runs become slides, of which a page without a picture is shown whole and played by the clicker", async ({
  page,
}) => {
  await add(page, EVENTS, 1);
  await add(page, LEADERS, 2);
  await button(page, "Open the chapter").click();
  await button(page, "Edit").click();
  await rewrite(
    page,
    (text) => `${text.replace(/(?<=run-2\ntitle: ).*/, "Two leaders")}\n::: notes\nTell the joke.\n:::\n`,
  );
  await button(page, "Move figure 2 up").click();
  await expect(page.getByRole("list", { name: "Order of the figures" })).toHaveText(/^1\. Two leaders2\. /);
  await expect(button(page, "Move figure 1 down")).toBeFocused();
  expect(await axeFindings(page)).toEqual([]);
  expect(await download(page, "Download with notes")).toContain("Tell the joke.");
  await button(page, "Save").click();
  expect(await download(page, "Download")).not.toContain("joke");

  await expect(page).toHaveURL(/#\/course\/my-chapter-\w+$/);
  await page.reload();
  await expect(page.getByText("Saved in this browser.")).toBeVisible();
  await expect(page.getByText("0 of 10 chapters done")).toBeVisible();
  await button(page, "Present").click();
  await expect(slide(page)).toContainText("My chapter");
  await page.keyboard.press("PageDown");
  await expect(slide(page).getByRole("heading", { level: 1 })).toHaveText("Two leaders");
  await expect(slide(page).locator(".picture")).toBeVisible();
  await expect(slide(page).locator(".figure-time")).toContainText("5.000");
  await page.evaluate(() => location.assign(location.href.replace(/(\/slide\.\d+)?$/, "/slide.3")));
  const whole = slide(page).locator("iframe").contentFrame();
  await expect(whole.locator(".event-sentence").first()).toBeVisible();
  await expect(slide(page).locator("iframe")).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("PageDown");
  await expect(whole.locator(".figure-time")).toContainText("1.5");
  await whole.getByRole("slider", { name: "Time" }).press("PageUp");
  await expect(whole.locator(".figure-time")).toContainText("1.0");
});

test("a figure that another tab adds stays when a draft is saved, and Teach begins a second chapter", async ({
  page,
  context,
}) => {
  await add(page, LEADERS, 1);
  await button(page, "Open the chapter").click();
  await button(page, "Edit").click();
  await rewrite(page, (text) => `${text}\nA paragraph of mine.\n`);
  const other = await context.newPage();
  await add(other, new URL(LEADERS, page.url()).href, 2);
  await button(page, "Save").click();
  await expect(page.getByText("A paragraph of mine.")).toBeVisible();
  await expect(page.locator(".chapter-figure")).toHaveCount(2);

  await other.keyboard.press("e");
  await other.getByRole("combobox", { name: "My chapter" }).selectOption("A new chapter");
  await other.getByRole("button", { name: /^Add to my chapter/ }).click();
  await expect(other.getByText("Added figure 1 to “My chapter”.").first()).toBeVisible();
  await other.close();
  await page.goto("./#/course");
  const links = page.locator(".course-overview h2 a", { hasText: "My chapter" });
  await expect(links).toHaveCount(2);
  const second = await links.last().getAttribute("href");
  await page.getByRole("button", { name: /^Move before chapter/ }).click();
  await expect(links.first()).toHaveAttribute("href", second ?? "");
});

test("a draft outlasts a reload and its tab, and a chapter that does not fit says so and erases no other", async ({
  page,
  context,
}) => {
  const asksBeforeLeaving = (tab: Page) =>
    tab.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  const first = await context.newPage();
  first.on("dialog", (dialog) => void dialog.accept());
  await page.goto("./#/course");
  await add(first, new URL(LEADERS, page.url()).href, 1);
  await button(first, "Open the chapter").click();
  await button(first, "Edit").click();
  await rewrite(first, (text) => `${text}\nA draft.\n`);
  await first.reload();
  await expect(markdown(first)).toHaveValue(/A draft/);
  await expect(first.getByText("Not saved")).toBeVisible();
  expect(await asksBeforeLeaving(first)).toBe(true);
  await first.close();

  await page.locator(".course-overview").getByRole("link", { name: "My chapter" }).click();
  await button(page, "Continue editing").click();
  await expect(markdown(page)).toHaveValue(/A draft/);
  await page.evaluate(() => {
    for (let size = 2 ** 22; size >= 1; size /= 2)
      try {
        localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
      } catch {
        // A smaller piece may still fit.
      }
  });
  await rewrite(page, (text) => `${text}\n${"Long. ".repeat(2_000)}\n`);
  await button(page, "Save").click();
  await expect(page.getByText("Not saved:")).toBeVisible();
  expect(await asksBeforeLeaving(page)).toBe(true);

  const second = await context.newPage();
  await second.goto(new URL("#/course", page.url()).href);
  await second.evaluate(() => localStorage.removeItem("filler"));
  await second
    .getByLabel("Chapter file")
    .setInputFiles({ name: "other.md", mimeType: "text/markdown", buffer: Buffer.from("# Other\n\nText.") });
  await expect(second.getByRole("heading", { name: "Other", level: 1 })).toBeVisible();
  await second.close();
  await button(page, "Save again").click();
  await expect(page.getByText("Saved in this browser.")).toBeVisible();
  expect(await asksBeforeLeaving(page)).toBe(false);
  await page.reload();
  await expect(page.getByText(/^Long\. Long/)).toBeVisible();
  await expect(page.getByRole("link", { name: "Other" }).first()).toBeVisible();
});

test("a chapter that Download refuses can still be saved whole, and two tabs' edits of one line both stay", async ({
  page,
  context,
}) => {
  const text = "# Plots\n\nFirst words.\n\n![A plot](/Users/jo/plot.png)\n";
  await page.goto("./#/course");
  await page
    .getByLabel("Chapter file")
    .setInputFiles({ name: "plots.md", mimeType: "text/markdown", buffer: Buffer.from(text) });
  await button(page, "Download").click();
  await expect(
    page.getByText(/plots\.md:5: .*press Edit and then Download with notes/).first(),
  ).toBeVisible();
  await button(page, "Edit").click();
  expect(await download(page, "Download with notes")).toBe(text);

  await expect(page).toHaveURL(/#\/course\/plots/);
  const second = await context.newPage();
  await second.goto(page.url());
  await button(second, "Edit").click();
  await rewrite(page, (draft) => draft.replace("First", "Early"));
  await rewrite(second, (draft) => draft.replace("First", "Other"));
  await button(second, "Save").click();
  await expect(second.getByText("Other words.")).toBeVisible();
  await button(page, "Save").click();
  await expect(page).toHaveURL(/#\/course\/my-chapter-\w+$/);
  for (const [tab, words] of [
    [page, "Early words."],
    [second, "Other words."],
  ] as const) {
    await tab.reload();
    await expect(tab.getByText(words).first()).toBeVisible();
  }
});
