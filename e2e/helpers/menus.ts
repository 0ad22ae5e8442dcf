/** The menus and popovers of the frame, used as a person uses them. */

import { expect, type Locator, type Page } from "playwright/test";

/** Presses an entry of a menu in the top bar. A narrow window has all menus in one. */
export async function chooseFromMenu(
  page: Page,
  menu: "Tools" | "Share",
  entry: string | RegExp,
): Promise<void> {
  await page
    .getByRole("banner")
    .getByRole("button", { name: new RegExp(`^(${menu}|Menu)$`) })
    .click();
  await page.getByRole("menuitem", { name: entry }).click();
}

/** Chooses one of the formats behind Share → Export…. */
export async function chooseExport(page: Page, format: RegExp): Promise<void> {
  await chooseFromMenu(page, "Share", /^Export…/);
  await page.getByRole("menuitem", { name: format }).click();
}

/** Follows a link of the course's first page. It needs a wide window. */
export async function chooseFromCourse(page: Page, link: string): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Course" }).click();
  // A page gets its entry in the history after a quarter of a second, and a test can leave it sooner than a person.
  await page.waitForURL(/#\/course/);
  await page.getByRole("link", { name: link, exact: true }).click();
}

export function openTool(page: Page, title: string): Promise<void> {
  return chooseFromMenu(page, "Tools", new RegExp(`^${title}`));
}

export async function openPopover(page: Page, name: "Parameters" | "Run details"): Promise<Locator> {
  await openTool(page, name);
  const popover = page.getByRole("dialog", { name });
  await expect(popover).toBeVisible();
  return popover;
}

export async function closePopover(popover: Locator): Promise<void> {
  await popover.page().keyboard.press("Escape");
  await expect(popover).toHaveCount(0);
}

/** Lets the run go on to a virtual second and pause there. */
export async function runUntil(page: Page, seconds: string): Promise<void> {
  const details = await openPopover(page, "Run details");
  await details.getByRole("textbox", { name: "Run until" }).fill(seconds);
  await page.keyboard.press("Enter");
  await closePopover(details);
}

/** Runs the command that Search finds first for its name. */
export async function chooseFromSearch(page: Page, name: string): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
  await page.getByRole("combobox", { name: "Command" }).fill(name);
  await page.locator(".palette-line", { hasText: name }).first().click();
}

/**
 * Opens the TypeScript and Python editor beside the open run. The way through the Playground would start its example, and
 * typing would fetch Search's index.
 */
export async function openCodeEditor(page: Page): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
  await page.locator(".palette-line", { hasText: "Edit code in TypeScript" }).click();
}

/** Opens Teach on its quiz. */
export async function openQuiz(page: Page): Promise<void> {
  await page.keyboard.press("e");
  await page.getByRole("tab", { name: "Quiz" }).click();
}

/** Finds a sentence in the narration on the Events page, and returns to the page that was open. */
export async function expectNarrated(page: Page, text: string | RegExp): Promise<void> {
  const pages = page.getByRole("navigation", { name: "Pages" });
  const name = await pages.locator("[aria-current=page]").innerText();
  await chooseFromSearch(page, "Narration");
  await expect(page.getByRole("list", { name: /^Narration so far/ })).toContainText(text);
  await pages.getByRole("button", { name, exact: true }).click();
}
