/** The sequence diagram of a console entry, and the Telemetry rows of an Elixir program. */

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { test } from "./test.ts";
import { openPaused } from "./virtual-time.ts";

test("an entry's diagram folds, exports, and rewinds without losing later entries", async ({ page }) => {
  await openPaused(page, "#/playground");
  const diagram = page.getByRole("figure", { name: "Sequence diagram" });
  const tree = page.locator(".playground-pictures > :first-child");
  const prompt = page.getByRole("textbox", { name: /^Elixir entry/ });
  await expect(diagram).toContainText("state: 0 → 1");
  await prompt.fill('for _ <- 1..9, do: Chat.Room.say("lobby", "<b>")');
  await prompt.press("Enter");
  await diagram.getByRole("button", { name: "22 more steps" }).click();
  await expect(diagram).toContainText("state: 5 → 6");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save this diagram" }).click();
  await page.getByRole("menuitem", { name: /^SVG/ }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("state: 9 → 10");

  await page.getByRole("button", { name: /"hi".*3 messages/ }).click();
  await diagram.getByRole("button", { name: /cast .*"hi"/ }).press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(tree).not.toContainText("state: 1");
  await expect(diagram.locator("[data-later]")).toHaveCount(2);
  const later = page.getByRole("button", { name: /27 messages/ });
  await expect(later).toBeVisible();
  expect(await axeFindings(page, ".playground")).toEqual([]);

  await page.reload();
  await page.getByRole("button", { name: "Back to now" }).click();
  await expect(page.locator(".playground-entry[data-later=true]")).toHaveCount(0);
  await later.click();
  await diagram.getByRole("button", { name: /reply 10/ }).click();
  await expect(tree).toContainText("state: 10");

  await page.getByRole("navigation", { name: "Pages" }).getByRole("button", { name: "Telemetry" }).click();
  await expect(page.getByRole("figure", { name: "chat.stored.bytes" })).toContainText("max 3 B");
  await expect(page.locator(".board-plot svg")).toHaveCount(2);
  expect(await axeFindings(page, ".playground")).toEqual([]);
});
