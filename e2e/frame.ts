/** The menus and popovers of the frame, used as a person uses them. */

import { expect, type Locator, type Page } from "playwright/test";

/** Presses an entry of a menu in the top bar. */
export async function chooseFromMenu(
  page: Page,
  menu: "Analyse" | "Learn" | "Share",
  entry: string | RegExp,
): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: menu, exact: true }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

export async function openPopover(page: Page, name: "Parameters" | "Run details"): Promise<Locator> {
  await page.getByRole("button", { name, exact: true }).click();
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
